//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// testE2ERecords goes through what the law asks of a record, by the commands that owners
// have: notices before the end, extensions (L14), and no person twice (L27).
func testE2ERecords(t *testing.T, c *clustertest.Cluster) {
	v := newCLI(t, c)
	dir, now := t.TempDir(), time.Now().UTC()
	day := func(days int) string { return now.AddDate(0, 0, days).Format(time.DateOnly) }
	add := func(name, number string, change ...string) (file string) {
		file = filepath.Join(dir, name+".json")
		text := strings.NewReplacer(append([]string{"Mamadou", name, "O00012345", number}, change...)...).Replace(exampleEntry(t))
		must(t, os.WriteFile(file, []byte(text), 0o600))
		return file
	}
	written := func(out string) (w client.EntryWritten) {
		t.Helper()
		must(t, json.Unmarshal([]byte(out), &w))
		return w
	}
	ending := add("Yoro", "RX1029384", now.AddDate(1, 0, 0).Format(time.DateOnly), day(5), now.AddDate(2, 0, 0).Format(time.DateOnly), day(9))
	w := written(v.ok("entry", "add", ending, "--json"))
	if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
		t.Fatal(err)
	}
	v.has(v.ok("entry", "list", "--ending-within", "15"), w.Id, day(9))
	// A slow count is not repeated at once: the entry may be in the next.
	until(t, 2*time.Minute, "the status tells of entries that end soon", func() bool {
		out := v.ok("status")
		return strings.Contains(out, "OF THEM WITHIN 30 DAYS") && strings.Contains(out, "vigie entry list --ending-within 122") &&
			!strings.Contains(out, " 0 within 30 days")
	})
	v.fails(exitFailure, "say in 20 characters or more why this entry is still needed", "entry", "edit", w.Id, "--set", "expires_at="+day(400)+"T00:00:00Z")
	v.fails(exitUsage, "--assessment", "entry", "extend", w.Id, "--until", day(400))
	v.ok("entry", "extend", w.Id, "--until", day(400), "--review", day(200), "--assessment", "warrant renewed by the court in May")
	v.has(v.ok("entry", "get", w.Id), "revision 2", "extended", "warrant renewed by the court in May", day(9))
	v.ok("entry", "edit", w.Id, "--set", "offence=document fraud")
	v.has(v.ok("entry", "history", w.Id), "offence", "smuggling of migrants", "document fraud", "expires_at", day(9), day(400), "create")
	v.has(v.ok("entry", "list", "--ending-within", "401", "--limit", "500"), "(extended 1×)")
	if out := v.ok("entry", "list", "--ending-within", "15"); strings.Contains(out, w.Id) {
		t.Errorf("an extended entry still ends soon:\n%s", out)
	}

	// The same passport again: by hand, and in a file.
	again := add("Yero", "rx 1029384")
	v.fails(exitFailure, w.Id, "entry", "add", again)
	v.ok("entry", "edit", w.Id, "--set", "case_reference=c") // A line of another case would be another warrant.
	list := filepath.Join(dir, "list.jsonl")
	line := func(name, more string) string {
		return fmt.Sprintf(`{"category":"smuggler","action":"locate","legal_basis":"b","offence":"o","case_reference":"c","issued":%q,"expires_at":%q,"names":[{"full":%q}],"documents":[{"type":"passport","number":"RX1029384"}]%s}`+"\n",
			day(0), day(900), name, more)
	}
	must(t,
		os.WriteFile(list,
			[]byte(line("Samba Ka", "")+line("Demba Ka",
				fmt.Sprintf(`,"distinct_from":[{"entry":%q,"reason":"his brother, who lent it to him"}]`, w.Id))), 0o600))
	code, out, errs := v.run(t.Context(), "", "import", "jsonl", list, "--json")
	if r := importResult(t, out); code != exitFailure || r.Written != 1 || len(r.Problems) != 1 || r.Problems[0].Line != 1 || !strings.Contains(r.Problems[0].Detail, w.Id) {
		t.Errorf("exit %d %s\n%s", code, errs, out)
	}
}

// testE2ESearchRules: one administrator alone makes face search stricter, and two make it
// freer (L11); leads go by what was decided, on every node. Minors are found for the second
// line alone (L18).
func testE2ESearchRules(t *testing.T, c *clustertest.Cluster) {
	key, awa, binta := newCLI(t, c), newAdministrator(t, c, "rules.awa", 0), newAdministrator(t, c, "rules.binta", 1)
	propose := func(target string) []string {
		return []string{"search-rules", "propose", "--target-fpir", target, "--reason", "second look at each traveller"}
	}
	target := func(want float64) {
		t.Helper()
		leader, err := c.Leader(t.Context())
		must(t, err)
		st, err := c.Status(t.Context(), leader)
		must(t, err)
		if _, err := c.Converge(t.Context(), st.Stamp.AppliedIndex); err != nil {
			t.Fatal(err)
		}
		probe := mustJSON(t, client.MatchRequest{Purpose: "test", Reason: "end-to-end test", Templates: []client.TemplateInput{madeUpTemplate(t, 99)}})
		for node := range c.Len() {
			r := call(t, c, node, "POST", "/v1/match", probe)
			var lead client.Lead
			r.decode(t, &lead)
			if lead.OperatingPoint.TargetFpir != want {
				t.Errorf("node %d searches at %g, want %g: %s", node, lead.OperatingPoint.TargetFpir, want, r.body)
			}
		}
	}
	key.fails(exitFailure, "403", propose("0.001")...)
	awa.has(awa.ok(propose("0.001")...), "accepted")
	target(0.001)
	awa.ok(propose("0.01")...)
	awa.has(awa.ok(propose("0.02")...), "proposed", "another administrator: vigie search-rules review 3 --accept")
	awa.fails(exitFailure, "403", "search-rules", "review", "3", "--accept", "--reason", "I agree with myself")
	target(0.01)
	binta.has(binta.ok("search-rules", "review", "3", "--accept", "--reason", "agreed for the trial"), "accepted", "agreed for the trial")
	target(0.01) // the nodes' own setting
	awa.has(awa.ok("search-rules", "show"), "0.02 at most; this node searches at 0.01", "not found by their faces", "second look at each traveller")

	e := demo.SpecimenEntries(1, time.Now())[0]
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: "Xanadou Mbirqa"}}
	e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: time.Now().Year() - 15}}}
	r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, list.EntryInput(&e)), "Idempotency-Key", "e2e-minor")
	r.expect(t, 201)
	var w client.EntryWritten
	r.decode(t, &w)
	officer := newAccount(t, c, "rules.officer", "officer", 0)
	match := []string{"match", "name", "Xanadou", "Mbirqa", "--purpose", "test", "--reason", "end-to-end", "--min-index", fmt.Sprint(w.Index), "--json"}
	if out := officer.ok(match...); strings.Contains(out, w.Id) {
		t.Errorf("the first line is shown a minor: %s", out)
	}
	awa.has(awa.ok(match...), w.Id)
	for deadline := time.Now().Add(patience); !strings.Contains(awa.ok("hit", "list"), w.Id); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the second line is not told")
		}
	}
}
