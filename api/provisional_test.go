package api

import (
	"context"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// provisionalFake keeps provisional entries, and photos that no other node has.
type provisionalFake struct {
	list   []watchlist.ProvisionalEntry
	photos [][]byte
	err    error
}

func (f *provisionalFake) All() []watchlist.ProvisionalEntry { return f.list }

func (f *provisionalFake) Add(p watchlist.ProvisionalEntry) error {
	if f.err == nil {
		f.list = append(f.list, p)
	}
	return f.err
}

func (f *provisionalFake) Remove(id watchlist.EntryID) error {
	n := len(f.list)
	f.list = slices.DeleteFunc(f.list, func(p watchlist.ProvisionalEntry) bool { return p.Entry.ID == id })
	if len(f.list) == n {
		return watchlist.ErrNotFound
	}
	return nil
}

func (f *provisionalFake) KeepPhoto(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	f.photos = append(f.photos, photo)
	return "", nil
}

func TestProvisional(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	add := ask{method: "POST", path: "/v1/provisional", role: watchlist.RoleSupervisor, body: entryInput()}
	r.problem("still_connected", add)

	r.w.cutOff = true
	made := decode[client.ProvisionalEntry](t, r.want(201, add))
	if !made.Matches || made.EndsAt.Sub(made.WrittenAt) != watchlist.ProvisionalLife || len(r.w.entries) != 0 {
		t.Errorf("%+v, %d in the list", made, len(r.w.entries))
	}
	list := decode[client.ProvisionalList](t, r.want(200, ask{method: "GET", path: "/v1/provisional", role: watchlist.RoleSupervisor}))
	if len(list.Items) != 1 || list.Items[0].Entry.Id != made.Entry.Id {
		t.Errorf("%+v", list)
	}
	r.w.provisional.err = watchlist.ErrProvisionalFull
	r.problem("provisional_full", add)
	r.w.provisional.err = nil

	accept := ask{method: "POST", path: "/v1/provisional/" + made.Entry.Id + "/accept", role: admin}
	r.w.leaderErr = watchlist.ErrNoLeader
	r.problem("no_leader", accept)
	if len(r.w.provisional.list) != 1 {
		t.Fatal("it is gone though nobody has it")
	}
	r.w.leaderErr, r.w.cutOff = nil, false
	r.w.twin = true
	r.problem("duplicate_person", accept)
	r.w.twin = false // somebody has seen to it
	held := slices.Clone(r.w.provisional.list)
	for _, replayed := range []bool{false, true} {
		w := decode[client.EntryWritten](t, r.want(201, accept))
		e := r.w.entries[watchlist.EntryID(made.Entry.Id)]
		if w.Replayed != replayed || w.Id != made.Entry.Id || e == nil || len(r.w.provisional.list) != 0 {
			t.Errorf("%+v, list %v, here %d", w, r.w.entries, len(r.w.provisional.list))
		}
		r.w.provisional.list = held // as if the node had stopped before it dropped it
	}
	r.w.provisional.list = nil
	r.problem("not_found", accept)
}

func TestProvisionalDiscard(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.w.cutOff = true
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
