//go:build e2e

package e2e

import (
	"slices"
	"testing"

	"vigie/api/client"
)

// TestE2EComparisonEndsOnTheExtract corrects a prisoner's entry, which its owner closes between the two new confirmations.
func TestE2EComparisonEndsOnTheExtract(t *testing.T) {
	t.Parallel()
	w := newLifeWorld(t)
	for _, people := range [][2]string{{"supervisor", "officer"}, {"officer", "supervisor"}} {
		a := &modelAlert{action: "arrest"}
		a.name, a.birth = w.drawIdentity()
		s := &lifeStory{lifeWorld: w, owner: w.partner, passport: "K20457731", plate: "DK-1000-AB"}
		s.alerts = []*modelAlert{a}
		s.enrol(a)
		s.stopTraveller(a)
		c := s.cases[0]
		path := "/v1/adjudications/" + c.id
		confirm := func(who string, isOnFirstLead bool) {
			in := object{"verdict": "confirmed", "grounds": []string{"interview"}}
			if who == "supervisor" {
				if isOnFirstLead {
					in["revision"] = 1
				}
				s.expect(s.send(who, "POST", path+"/verdicts", in), nil)
				return
			}
			in["entry_id"], in["receipt"] = a.id, c.receipt
			if !isOnFirstLead {
				in["receipt"] = s.findReferral(c).Receipt
			}
			s.expect(s.send(who, "POST", "/v1/adjudications", in), nil)
		}
		expectOrder := func(want client.Order) {
			t.Helper()
			var record client.Adjudication
			s.expect(s.send("supervisor", "GET", path, nil), &record)
			if got := record.Instruction.Order; got != want {
				t.Fatalf("the %s confirms last: the order is %s, want %s", people[1], got, want)
			}
		}

		confirm("supervisor", true)
		confirm("officer", true)
		s.expect(s.send("supervisor", "POST", path+"/follow-ups", object{"measure": "arrested"}), nil)
		s.correctIdentity(a)
		confirm(people[0], false)
		a.ending = "executed"
		ending := mustJSON(t, object{"reason": "arrested at Rosso", "kind": a.ending})
		s.expect(call(t, s.owner, 0, "POST", "/v1/entries/"+a.id+"/withdraw", ending), nil)
		s.awaitCopy(a)

		confirm(people[1], true)
		expectOrder(client.OrderCallOwner)
		confirm(people[1], false)
		// The owner has meant this arrest only if he had heard of it, and not yet of the void confirmations.
		var record client.Adjudication
		s.expect(s.send("supervisor", "GET", path, nil), &record)
		if record.Status != client.VerdictConfirmed || !slices.Contains(record.Instruction.Measures, client.MeasureHandedOver) {
			t.Fatalf("the %s confirms last: the record is %s, and takes %v", people[1], record.Status, record.Instruction.Measures)
		}
	}
}
