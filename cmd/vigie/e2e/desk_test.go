//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EDesk follows the three outcomes of a border check through a running node, and the flag on
// an entry that singles nobody out from its import to its completion.
func TestE2EDesk(t *testing.T) {
	t.Parallel()
	v := newCLI(t, startNodes(t, clustertest.Options{Nodes: 1}))
	dir := t.TempDir()
	mapping := writeFile(t, filepath.Join(dir, "m.yaml"), fmt.Appendf(nil, papersMapping, time.Now().UTC().Format(time.DateOnly)))
	list := writeFile(t, filepath.Join(dir, "list.csv"), []byte("DOSSIER;NOM;NAISSANCE;CNI;PERE;MERE;DANGER;APPELER\n"+
		"D-1;Ibrahima TANDIAN;1982-06-17;;Sékou;Saran KEITA;armed, escape_risk;Brigade 800 00 17\n"+
		"D-2;Abdourahmane Ismaïla BAH;1990-03-04;;;;;\n"+
		"D-3;Mamadou DIALLO;;;;;;\n"))
	if out := v.ok("import", "csv", list, "--mapping", mapping); strings.Count(out, "may raise no lead") != 1 {
		t.Errorf("the import should warn of one entry:\n%s", out)
	}
	args := func(name string, more ...string) []string {
		if !slices.Contains(more, "--purpose") {
			more = append(more, "--purpose", "border_check")
		}
		return append([]string{"match", "name", name, "--reason", "end-to-end"}, more...)
	}
	check := func(name string, more ...string) (lead client.Lead) {
		t.Helper()
		must(t, json.Unmarshal([]byte(v.ok(append(args(name, more...), "--json")...)), &lead))
		return lead
	}

	v.has(v.ok(args("Tandian Papa Ibrahima Khalil", "--birth", "1982-06-17", "--father", "Sekou Tandian")...),
		"REFER", "Ibrahima TANDIAN", "WARNING: ARMED, ESCAPE RISK", "call: Brigade 800 00 17", "father_same")
	v.has(v.ok(args("Ismaïla Bah")...), "NEED MORE", "full date of birth", "Ismaïla BAH", "below the threshold")
	if undated := check("Mamadu Djallo"); len(undated.AskFor) > 0 {
		t.Errorf("asked for what the entry cannot use: %+v", undated.AskFor)
	}
	wide := check("Ismaïla Bah", "--birth", "1965-11-20", "--purpose", "second_line_check")
	if len(wide.Candidates) != 1 || wide.Candidates[0].Threshold != client.CandidateThresholdBelow {
		t.Errorf("the second line's list: %+v", wide.Candidates)
	}
	innocent := check("Ismaïla Bah", "--birth", "1965-11-20")
	if innocent.Outcome != client.LeadOutcomeNone || len(innocent.Candidates) != 0 || innocent.Decision.RuledOut != 1 {
		t.Errorf("a namesake: outcome %s, %d candidates, %+v", innocent.Outcome, len(innocent.Candidates), innocent.Decision)
	}
	var audit client.AuditPage
	must(t, json.Unmarshal([]byte(v.ok("audit", "list", "--newest", "--limit", "1", "--json")), &audit))
	if e := audit.Items[0]; e.Query != innocent.QueryId || e.Decision != innocent.Decision || e.LeadOutcome != innocent.Outcome {
		t.Errorf("audit event %+v, lead's decision %+v", e, innocent.Decision)
	}

	flagged := func() []client.EntrySummary {
		t.Helper()
		var entries client.EntryList
		must(t, json.Unmarshal([]byte(v.ok("entry", "list", "--indistinct", "--json")), &entries))
		return entries.Items
	}
	common := flagged()
	if len(common) != 1 || common[0].Names[0].Full != "Mamadou DIALLO" || !common[0].Indistinct {
		t.Fatalf("flagged entries: %+v", common)
	}
	v.has(v.ok("entry", "impact", common[0].Id, "--reason", "end-to-end"), "SINGLES NOBODY OUT", "date of birth", "false leads a day")
	if lead := check("Mamadou Diallo", "--birth", "1979-08-23"); len(lead.Candidates) != 1 || !lead.Candidates[0].Unsettled {
		t.Errorf("a common name without a date: outcome %s", lead.Outcome)
	}
	v.ok("entry", "edit", common[0].Id, "--set", `births=[{"date":"1979-08-23","place":"Labé"}]`)
	v.has(v.ok(args("Mamadou Diallo", "--birth", "1979-08-23", "--birth-place", "Labe")...), "REFER", "birth_place_same")
	if left := flagged(); len(left) != 0 {
		t.Errorf("still flagged with a date of birth: %+v", left)
	}
}
