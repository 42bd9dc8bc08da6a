package api

import (
	"testing"

	"github.com/google/uuid"

	"vigie/api/client"
	"vigie/watchlist"
)

func TestProvisional(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	add := ask{method: "POST", path: "/v1/provisional", role: watchlist.RoleSupervisor, body: entryInput(withPassport)}
	r.problem("still_connected", add)

	r.tap.cut(true)
	made := decode[client.ProvisionalEntry](t, r.want(201, add))
	if !made.Matches || made.EndsAt.Sub(made.WrittenAt) != watchlist.ProvisionalLife || r.node.Registry.Count() != 0 {
		t.Errorf("%+v, %d in the list", made, r.node.Registry.Count())
	}
	list := decode[client.ProvisionalList](t, r.want(200, ask{method: "GET", path: "/v1/provisional", role: watchlist.RoleSupervisor}))
	if len(list.Items) != 1 || list.Items[0].Entry.Id != made.Entry.Id {
		t.Errorf("%+v", list)
	}
	journal := r.node.Provisional
	held := journal.All()[0]
	accept := ask{method: "POST", path: "/v1/provisional/" + made.Entry.Id + "/accept", role: admin}
	r.problem("no_leader", accept)
	if len(journal.All()) != 1 {
		t.Fatal("it is gone though nobody has it")
	}
	r.tap.cut(false)
	twin := r.enrolled(withPassport)
	r.problem("duplicate_person", accept)
	r.want(200, ask{method: "POST", path: "/v1/entries/" + twin + "/withdraw", role: admin, body: `{"reason":"listed twice"}`})
	for _, replayed := range []bool{false, true} {
		if replayed {
			r.must(journal.Add(held)) // as if the node had stopped before it dropped it
		}
		w := decode[client.EntryWritten](t, r.want(201, accept))
		if w.Replayed != replayed || r.entry(w.Id).ID != held.Entry.ID || len(journal.All()) != 0 {
			t.Errorf("%+v, %d are here", w, len(journal.All()))
		}
	}
	r.problem("not_found", accept)

	r.tap.cut(true)
	for range watchlist.MaxProvisional {
		held.Entry = held.Entry.Clone()
		held.Entry.ID = watchlist.NewEntryID(testOwner, uuid.NewString())
		r.must(journal.Add(held))
	}
	r.problem("provisional_full", add)
}

func TestProvisionalDiscard(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.cut(true)
	made := decode[client.ProvisionalEntry](t, r.want(201, ask{method: "POST", path: "/v1/provisional", role: admin, body: entryInput()}))
	drop := ask{method: "POST", path: "/v1/provisional/" + made.Entry.Id + "/discard", role: watchlist.RoleSupervisor, body: client.ReasonInput{Reason: "found"}}
	r.problem("forbidden", drop) // an administrator looks out for that person
	drop.role = admin
	r.want(204, drop)
	if e := r.lastEvent(); e.Operation != "discardProvisional" || e.Reason != "found" || len(e.Entries) != 1 {
		t.Errorf("%+v", e)
	}
	r.problem("not_found", drop)
}
