//go:build e2e

package e2e

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// wide returns n characters of four bytes each, in the Adlam script.
func wide(n int) string { return strings.Repeat("𞤀", n) }

// enrolLargest enrols the largest entry that a cluster accepts, to the byte, and returns its id.
func enrolLargest(t *testing.T, c *clustertest.Cluster) (id string) {
	t.Helper()
	e := plainEntry()
	e.Facts, e.Assessments, e.LegalBasis = wide(4000), wide(4000), wide(4000)
	for range 6 {
		e.Names = append(e.Names, client.Name{Kind: "alias", Full: "Specimen " + wide(150)})
	}
	for fits, tooLarge := 12_000, 15_900; tooLarge-fits > 1; {
		n := (fits + tooLarge) / 2
		e.Offence = wide(n/4) + strings.Repeat("x", n%4)
		r, err := patiently(t, c, 0, "POST", "/v1/entries", mustJSON(t, e))
		must(t, err)
		if r.code() == "entry_too_large" {
			tooLarge = n
			continue
		}
		var w client.EntryWritten
		if r.decode(t, &w); w.Id == "" || n > 15_890 {
			t.Fatalf("an offence of %d bytes: %d %.300s", n, r.status, r.body)
		}
		fits, id = n, w.Id
	}
	return id
}

func readEntry(t *testing.T, c *clustertest.Cluster, id string) (e client.Entry) {
	t.Helper()
	call(t, c, 0, "GET", "/v1/entries/"+id, nil).decode(t, &e)
	return e
}

// endLargeEntry takes an entry through every change of its terms, each with the longest reason, and erases it.
func endLargeEntry(t *testing.T, c *clustertest.Cluster, id string, recipients ...*clustertest.Cluster) {
	t.Helper()
	v, reason := newCLI(t, c), wide(500)
	day := func(months int) string { return time.Now().AddDate(0, months, 0).Format(time.DateOnly) }
	v.ok("entry", "edit", id, "--set", "status=suspended", "--set", "reason="+reason)
	v.ok("entry", "edit", id, "--set", "status=active", "--set", "reason="+reason)
	v.ok("entry", "extend", id, "--until", day(24), "--review", day(12), "--assessment", reason)
	v.ok("entry", "edit-many", "--all", "--add-releasable-to", "GMB", "--reason", reason)
	v.ok("entry", "edit", id, "--set", "expires_at="+day(13), "--set", "reason="+reason)
	v.fails(exitFailure, "shorten its texts", "entry", "edit", id, "--set", "case_reference="+wide(200))
	v.ok("entry", "withdraw", id, "--reason", reason)
	if e := readEntry(t, c, id); e.Status != "withdrawn" || e.WithdrawnReason != reason || e.Facts != wide(4000) || len(e.Names) != 7 ||
		len(e.ReleasableTo) != 2 || len(e.Extensions) != 1 {
		t.Errorf("the withdrawn entry is %s, and has lost a part", e.Status)
	}
	v.ok("entry", "erase", id, "--reason", wide(200))
	v.fails(exitFailure, "404", "entry", "get", id)
}

func TestE2ELargestEntryCanEnd(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	endLargeEntry(t, c, enrolLargest(t, c))
}
