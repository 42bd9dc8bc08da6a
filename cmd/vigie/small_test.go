package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/backup"
	"vigie/internal/importer"
	"vigie/internal/specimen"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

func TestMergePatch(t *testing.T) {
	for _, tc := range []struct{ name, before, after, want string }{
		{"changed", `{"a":1,"b":[1,2]}`, `{"a":1,"b":[1]}`, `{"b":[1]}`},
		{"spacing is no change", `{"a": {"x" : 1}, "b":1}`, `{"a":{"x":1},"b":2}`, `{"b":2}`},
		{"removed", `{"a":1,"b":2}`, `{"a":1}`, `{"b":null}`},
		{"added", `{"a":1}`, `{"a":1,"b":"x"}`, `{"b":"x"}`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := mergePatch([]byte(tc.before), []byte(tc.after))
			if err != nil || string(got) != tc.want {
				t.Errorf("got %s %v, want %s", got, err, tc.want)
			}
		})
	}
	if _, err := mergePatch([]byte(`{"a":1}`), []byte(`{ "a": 1 }`)); err == nil {
		t.Error("no change made a patch")
	}
	if _, err := mergePatch([]byte(`{}`), []byte(`{`)); err == nil {
		t.Error("broken JSON made a patch")
	}
}

func TestHalfARangeOfBirths(t *testing.T) {
	f := probeFlags{purpose: "border_check", reason: "primary inspection", birthTo: "1986"}
	if _, err := f.request(); err == nil {
		t.Error("the date that was given is not searched for, and nobody said so")
	}
	f.birth = "1984"
	if r, err := f.request(); err != nil || r.Birth.To != "1986" {
		t.Errorf("birth %+v, %v", r.Birth, err)
	}
}

func TestNextPage(t *testing.T) {
	for _, tc := range []struct{ typed, flag, want string }{
		{"entry list", "cursor", "vigie entry list --cursor c2"},
		{"entry list --cursor c1 --status active --limit=5", "cursor", "vigie entry list --limit 5 --status active --cursor c2"},
		{"hit list --key vigie_secret --token secret", "before", "vigie hit list --before c2"},
		{"hit list --all --before c1", "before", "vigie hit list --all --before c2"},
		{"audit list --newest --entry SEN-1", "cursor", "vigie audit list --entry SEN-1 --newest --cursor c2"},
		{"entry history SEN-1 --context a;b", "cursor", "vigie entry history SEN-1 --context 'a;b' --cursor c2"},
	} {
		cmd, rest, err := (&program{}).root().Find(strings.Fields(tc.typed))
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.ParseFlags(rest); err != nil {
			t.Fatal(err)
		}
		if got := nextPage(cmd, tc.flag, "c2"); got != tc.want {
			t.Errorf("after %q: got %q, want %q", tc.typed, got, tc.want)
		}
	}
}

func TestBackupThatWasNotTried(t *testing.T) {
	if err := untried(fmt.Errorf("restoring: %w", syscall.ENOSPC)); !strings.Contains(hintOf(err), "TMPDIR") {
		t.Errorf("without room: %v", err)
	}
	if err := untried(backup.ErrDamaged); err != nil {
		t.Errorf("damaged: %v", err)
	}
}

func TestEntryEditInTheEditor(t *testing.T) {
	editor := filepath.Join(t.TempDir(), "ed.sh")
	memory := t.TempDir()
	script := "#!/bin/sh\ncp \"$1\" \"$1~\"\nsed -i 's/\"offence\": \"x\"/\"offence\": \"y\"/' \"$1\"\n"
	if err := os.WriteFile(editor, []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	p := &program{in: strings.NewReader(""), out: &strings.Builder{}, err: &strings.Builder{}, getenv: func(k string) string {
		return map[string]string{"EDITOR": editor, "XDG_RUNTIME_DIR": memory}[k]
	}}
	got, err := p.patchByEditor(t.Context(), &client.Entry{Offence: "x", Category: "smuggler"})
	if err != nil || string(got) != `{"offence":"y"}` {
		t.Errorf("%s %v", got, err)
	}
	if left, err := os.ReadDir(memory); err != nil || len(left) > 0 {
		t.Errorf("the record stays behind: %v %v", left, err)
	}
}

// TestLogTellsOfVerdictsAlone: a discreet alert that waits at a post leaves no line there.
func TestLogTellsOfVerdictsAlone(t *testing.T) {
	alert := watchlist.Finding{Encounter: watchlist.Encounter{Discreet: true}}
	if n := given([]watchlist.Finding{alert, alert}); n != 0 {
		t.Errorf("%d lines for discreet alerts", n)
	}
	if n := given([]watchlist.Finding{alert, {Step: &watchlist.VerdictStep{}}}); n != 1 {
		t.Errorf("%d verdicts of 1", n)
	}
}

func TestShellQuote(t *testing.T) {
	for _, s := range []string{"plain/path-1.x", "", "two words", `it's "quoted" $HOME`, "<<<", "ünï"} {
		out, err := exec.Command("sh", "-c", "printf %s "+shellQuote(s)).Output()
		if err != nil || string(out) != s {
			t.Errorf("%q came back as %q %v", s, out, err)
		}
	}
}

func TestPrintableDropsWhatDrivesATerminal(t *testing.T) {
	if got := printable("a\x1b[31mb\u202ec\nd"); got != "a[31mbcd" {
		t.Errorf("%q", got)
	}
}

func TestOneTimePassword(t *testing.T) {
	form := regexp.MustCompile(`^([a-hjkmnp-z2-9]{5}-){3}[a-hjkmnp-z2-9]{5}$`)
	seen := map[string]bool{}
	for range 100 {
		pw, err := oneTimePassword()
		if err != nil || !form.MatchString(pw) || seen[pw] {
			t.Fatalf("%q %v", pw, err)
		}
		seen[pw] = true
	}
}

func TestImportEntryIDs(t *testing.T) {
	j, err := importer.OpenJournal(filepath.Join(t.TempDir(), "j"), importer.Header{Batch: "import-20261123-0a1b2c3d"})
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	s := &sender{journal: j, origin: "SEN"}
	seen := map[string]bool{}
	for line := range 1000 {
		id := s.entryID(line)
		if !watchlist.EntryID(id).Valid() || seen[id] || id != s.entryID(line) {
			t.Fatalf("line %d: %s", line, id)
		}
		seen[id] = true
	}
}

func TestProblemsAreToldWithFieldsAndHints(t *testing.T) {
	err := refusal(&problemError{client.Problem{Status: 422, Title: "A rule is broken", Code: "invalid", Errors: []client.FieldProblem{
		{Pointer: "/names/0/full", Code: "no_letters", Detail: "a name has at least one letter"}, {Parameter: "limit", Code: "out_of_range"},
	}}})
	want := "the node says 422 A rule is broken\n  /names/0/full: a name has at least one letter\n  limit: out_of_range"
	if err.Error() != want {
		t.Errorf("got\n%s\nwant\n%s", err, want)
	}
	if code(err) != "invalid" {
		t.Errorf("code %q", code(err))
	}
	if _, err := answer[struct{}](nil, http.ErrHandlerTimeout); err == nil {
		t.Error("a failed call gave an answer")
	}
}

func TestDemoPassportIsRead(t *testing.T) {
	d, err := mrz.ParseAt(specimen.MRZ(), 2026)
	if err != nil {
		t.Fatal(err)
	}
	if d.Format != mrz.TD3 || len(d.Wrong()) > 0 || len(d.Repairs) > 0 || len(d.Warnings) > 0 || d.Issuer != "UTO" || d.Surname != "KOUROUMA SYLLA" || d.Given != "AISSATOU" {
		t.Errorf("%+v", d)
	}
	known := specimen.Entries(2, time.Now())[specimen.KnownDocument]
	if got, ok := d.TravelDocument(); !ok || got.Number != known.Documents[0].Number || d.Birth.From != known.Births[0].From {
		t.Errorf("the passport is not that of the entry: %+v", d)
	}
}

// TestCertificateFollowsTheClock: one that was issued before the clock was set right is not
// used for the rest of the day, nor one of an authority that was replaced.
func TestCertificateFollowsTheClock(t *testing.T) {
	now, issued, replaced := time.Unix(0, 0), 0, false
	s := &certSource{now: func() time.Time { return now }, issue: func() (tls.Certificate, error) {
		issued++
		return tls.Certificate{Leaf: &x509.Certificate{NotBefore: now.Add(-time.Hour), NotAfter: now.Add(time.Hour)}}, nil
	}, valid: func(*x509.Certificate) bool { return !replaced }}
	for want, clock := range []time.Time{now, now.AddDate(80, 0, 0), now.AddDate(56, 0, 0)} {
		now = clock
		for range 2 {
			if _, err := s.get(nil); err != nil || issued != want+1 {
				t.Errorf("at %s: %d certificates, want %d, %v", now, issued, want+1, err)
			}
		}
	}
	replaced = true
	if _, err := s.get(nil); err != nil || issued != 4 {
		t.Errorf("after the authority was replaced: %d certificates, want 4, %v", issued, err)
	}
}
