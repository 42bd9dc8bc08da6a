package upkeep

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/member/pki"
)

func TestTextLine(t *testing.T) {
	for want, in := range map[string]client.TextIndex{
		"Text index: ready, 5 entries as of index 7, 2 behind":                        {State: "ready", Entries: 5, AppliedIndex: 7, Lag: 2},
		"Text index: building, 256 of 1000 entries read":                              {State: "building", Done: 256, Total: 1000},
		"Text index: refreshing, 3 of 9 entries read, 1 FAILURES; see the node's log": {State: "refreshing", Done: 3, Total: 9, Failures: 1},
	} {
		if got := textLine(in); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestGalleryLine(t *testing.T) {
	g := client.Gallery{Kernel: "avx2", Templates: 50, Rows: 52, Segments: 2, HotBytes: 3_400_000, OldestIndex: 17, AppliedIndex: 42}
	want := "Gallery: 50 templates (52 rows with the history) in 2 segments, kernel avx2, 3.4 MB hot, replays from index 17 to 42"
	if got := galleryLine(g); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	g.Skipped, g.Files = 3, client.GalleryFiles{Index: 40, Saves: 2, Failures: 1}
	want += ", 3 TEMPLATES OF ANOTHER MODEL can't be found, files as of index 40, 1 FAILED WRITES of files"
	if got := galleryLine(g); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestStatusTellsOfAWrongClock: whoever asks a node whose clock is wrong is told so, with what to do.
func TestStatusTellsOfAWrongClock(t *testing.T) {
	const what = "it is 200 days ahead of the home's, which counts meanwhile: set it right"
	var b strings.Builder
	WriteStatus(&b, &client.ClusterStatus{Clock: what})
	if !strings.Contains(b.String(), "\nTHIS NODE'S CLOCK: "+what+".\n") {
		t.Errorf("a wrong clock:\n%s", b.String())
	}
	b.Reset()
	if WriteStatus(&b, &client.ClusterStatus{}); strings.Contains(b.String(), "CLOCK") {
		t.Errorf("a clock that nothing is known against:\n%s", b.String())
	}
}

// TestNoRecoveryWhereItIsNotAdvised: a node that the others refuse sees no leader either, and its
// operator is not sent to 'vigie recover'.
func TestNoRecoveryWhereItIsNotAdvised(t *testing.T) {
	status := func(advice string) string {
		var b strings.Builder
		WriteStatus(&b, &client.ClusterStatus{Quorum: client.Quorum{Advice: advice}})
		return b.String()
	}
	if out := status("the other nodes refuse this one"); !strings.Contains(out, "NO LEADER") || strings.Contains(out, "recover") {
		t.Errorf("a node that is out:\n%s", out)
	}
	if out := status(""); !strings.Contains(out, "vigie recover") {
		t.Errorf("no leader, and nothing is known of why:\n%s", out)
	}
}

// TestStatusTellsWhenTheAuthorityEnds: a year before it, with what to do, and not earlier.
func TestStatusTellsWhenTheAuthorityEnds(t *testing.T) {
	now := time.Now()
	authority, err := pki.NewAuthority("c", now)
	if err != nil {
		t.Fatal(err)
	}
	var st client.DataKeys
	st.Authority.Step, st.Authority.Certificates = client.DataKeysAuthorityStepSettled, string(pki.EncodePEM(authority.Certificate()))
	if line := authorityLine(&st, now); line != "" {
		t.Errorf("a new authority: %s", line)
	}
	if line := authorityLine(&st, now.Add(pki.AuthorityLife-300*24*time.Hour)); !strings.Contains(line,
		"ENDS on "+authority.Certificate().NotAfter.UTC().Format(time.DateOnly)) {
		t.Errorf("300 days before its end: %q", line)
	}
}

// A node whose clock is a year ahead dates its leader and its snapshot in the reader's future.
func TestStatusGivesNoAgeThatItDoesNotKnow(t *testing.T) {
	ahead := time.Now().AddDate(1, 0, 0)
	var out strings.Builder
	WriteStatus(&out, &client.ClusterStatus{
		Replication: client.Replication{Applied: 1, LeaderSince: ahead, LastSnapshot: client.Snapshot{At: ahead}},
		Partners:    []client.PartnerList{{Origin: "MLI", AgeMs: (100 * 365 * 24 * time.Hour).Milliseconds()}},
	})
	for _, want := range []string{"leader known for an unknown time", "an unknown time ago", "documents, age unknown,"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, &out)
		}
	}
}
