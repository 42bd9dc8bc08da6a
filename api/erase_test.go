package api

import (
	"context"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// eraserFake erases from a world.
type eraserFake struct{ w *world }

func (f eraserFake) EraseEnded(context.Context, string, string) (int, error) { return 7, nil }

func (f eraserFake) Erasures(after string, limit int) ([]watchlist.Erasure, string, error) {
	if after != "" {
		return nil, "", nil
	}
	return f.w.erased, "x", nil
}

func (w *world) erase(c command.Erase) command.Result {
	r := command.Result{Code: command.OK}
	for _, id := range c.Entries {
		it := command.Result{Entry: id, Code: command.NotFound}
		if e := w.entries[id]; e != nil {
			if it.Code = command.BadTransition; e.Status == watchlist.StatusWithdrawn {
				it.Code = command.OK
				delete(w.entries, id)
				w.erased = append(w.erased, watchlist.Erasure{Record: string(id), At: 5, Index: w.index, By: "a", Reason: c.Reason, Revision: e.Revision})
			}
		}
		r.Items = append(r.Items, it)
	}
	return r
}

func TestErase(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	erase := func(body any) ask { return ask{method: "POST", path: "/v1/erasures", role: admin, body: body} }
	for name, bad := range map[string]client.ErasureInput{
		"nothing": {Reason: "court"}, "both": {Reason: "court", Ended: true, Records: []client.EntryId{id}},
	} {
		if p := r.problem("invalid", erase(bad)); len(p.Errors) != 1 {
			t.Errorf("%s: %+v", name, p)
		}
	}
	one := erase(client.ErasureInput{Reason: "court order", Records: []client.EntryId{id}})
	if out := decode[client.ErasureReport](t, r.want(200, one)); out.Erased != 0 || len(out.Refused) != 1 || out.Refused[0].Record != id || out.Refused[0].Code != "bad_transition" {
		t.Errorf("an entry that counts: %+v", out)
	}
	r.want(200, ask{method: "POST", path: "/v1/entries/" + id + "/withdraw", role: admin, body: client.ReasonInput{Reason: "lifted"}})
	if out := decode[client.ErasureReport](t, r.want(200, one)); out.Erased != 1 || len(out.Refused) != 0 {
		t.Errorf("%+v", out)
	}
	if e := r.lastEvent(); e.Operation != "eraseRecords" || e.Reason != "court order" || len(e.Entries) != 1 {
		t.Errorf("%+v", e)
	}
	all := erase(client.ErasureInput{Reason: "looked at", Ended: true})
	if p := r.problem("invalid", all); len(p.Errors) != 1 || p.Errors[0].Pointer != "/ended" {
		t.Errorf("where what has ended is kept for ever: %+v", p)
	}
	r.w.settings.Ended = 720 * time.Hour
	if out := decode[client.ErasureReport](t, r.want(200, all)); out.Erased != 7 {
		t.Errorf("%+v", out)
	}
	r.w.others[0].Horizon = 1
	list := decode[client.ErasureList](t, r.want(200, ask{method: "GET", path: "/v1/erasures", role: watchlist.RoleAuditor}))
	if len(list.Items) != 1 || list.Items[0].Record != id || len(list.Items[0].TracesOn) == 0 || list.Next == "" {
		t.Errorf("%+v", list)
	}
}
