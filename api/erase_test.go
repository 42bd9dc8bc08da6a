package api

import (
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func TestErase(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.Retention.Ended = 0 })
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
	r.addSilentMember("b")
	list := decode[client.ErasureList](t, r.want(200, ask{method: "GET", path: "/v1/erasures", role: watchlist.RoleAuditor}))
	if len(list.Items) != 1 || list.Items[0].Record != id || !slices.Contains(list.Items[0].TracesOn, "b") {
		t.Errorf("%+v", list)
	}

	r = newRig(t)
	for range 2 {
		r.alter(r.enrolled(), func(e *watchlist.Entry) {
			e.ExpiresAt = testNow.AddDate(0, -2, 0).UnixMilli()
			e.UpdatedAt = e.ExpiresAt
		})
	}
	r.enrolled()
	if out := decode[client.ErasureReport](t, r.want(200, all)); out.Erased != 2 {
		t.Errorf("%+v", out)
	}
	if list = decode[client.ErasureList](t, r.want(200, ask{path: "/v1/erasures?limit=1", role: auditor})); list.Next == "" {
		t.Errorf("%+v", list)
	}
}
