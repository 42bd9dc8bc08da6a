package list

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/internal/testkit"
)

func TestAnEditionSendsOnlyItsChanges(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	today := time.Now()
	makeCommand := func(issued, review time.Time, flags ...string) []string {
		command := append(o.makeEdition("mbour"), flags...)
		o.WriteFile("list", fmt.Sprintf("Prénoms et nom;Date de naissance;Dossier;issued;review_by\nOmar XOL;1982-11-05;PV 4;%s;%s\n",
			issued.Format(time.DateOnly), review.Format(time.DateOnly)))
		return command
	}
	countSent := func() (count int) {
		events, err := client.Answer[client.AuditPage](o.node.API.ListAudit(t.Context(), &client.ListAuditParams{Limit: 500}))
		testkit.Must(t, err)
		for _, e := range events.Items {
			if e.Operation == "importEntries" {
				count++
			}
		}
		return count
	}
	plan := func(command []string) []planStep {
		var report struct{ Plan struct{ Steps []planStep } }
		testkit.Must(t, json.Unmarshal([]byte(o.OK(command...)), &report))
		return report.Plan.Steps
	}
	issued, review := today.AddDate(0, -2, 0), today.AddDate(0, 6, 0)
	o.OK(makeCommand(issued, review)...)
	unsent := plan(makeCommand(issued, review, "--dry-run", "--json"))
	o.Has(o.OK(makeCommand(issued, review)...), "0 updated, 1 unchanged")
	if sent := countSent(); sent != 1 {
		t.Errorf("lines were sent %d times, want only for the first import", sent)
	}
	o.Has(o.OK(makeCommand(issued.AddDate(0, 1, 0), review, "--dry-run")...), "1 updated")
	o.Has(o.OK(makeCommand(issued, review.AddDate(0, -1, 0), "--dry-run")...), "1 updated")

	// An entry with a history is left to the node, which must say the same of it.
	o.OK("entry", "edit", o.findActive("Omar XOL"), "--set", "contact=DPAF")
	before := countSent()
	if judged := plan(makeCommand(issued, review, "--dry-run", "--json")); countSent() == before || !reflect.DeepEqual(judged, unsent) {
		t.Errorf("the node's plan is %+v, and the command's own %+v", judged, unsent)
	}
}
