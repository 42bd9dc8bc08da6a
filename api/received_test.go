package api

import (
	"context"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

// feedsFake knows Mali, and refuses files that say "bad".
type feedsFake struct{ w *world }

func (f feedsFake) ImportFeed(_ context.Context, origin watchlist.Country, _ string, file []byte) error {
	switch {
	case origin != "MLI":
		return watchlist.ErrNotFound
	case string(file) == "bad":
		return &watchlist.FeedError{Reason: "rollback", Detail: "the file is older than what is here"}
	}
	return nil
}

func (f feedsFake) PartnerLists() []watchlist.PartnerList {
	return []watchlist.PartnerList{{PartnerAge: watchlist.PartnerAge{Origin: "MLI", AgeMillis: 5000}, Entries: 3, VerifiedAt: 1}}
}

// TestPartnerFile: a courier's file is taken over, or refused with its reason.
func TestPartnerFile(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	post := func(country, file string) ask {
		return ask{method: "POST", path: "/v1/partners/" + country + "/files", role: admin, body: client.PartnerFile{File: []byte(file)}}
	}
	if l := decode[client.PartnerList](t, r.want(200, post("MLI", "good"))); l.Entries != 3 || l.Origin != "MLI" {
		t.Errorf("held: %+v", l)
	}
	if p := r.problem("feed_refused", post("MLI", "bad")); len(p.Errors) != 1 || p.Errors[0].Code != "rollback" {
		t.Errorf("refusal: %+v", p)
	}
	r.problem("not_found", post("GMB", "good"))
}

// TestPartnerEntriesAreReadOnly: what another country owns can be read here, and
// nothing changes it, whatever else is wrong with the request.
func TestPartnerEntriesAreReadOnly(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := watchlist.EntryID("MLI-0192f0c1-3333-7abc-8def-0123456789ab")
	r.w.entries[id] = &watchlist.Entry{
		ID: id, Origin: watchlist.Origin{Country: "MLI", Authority: "DPAF"}, Category: watchlist.CategorySmuggler, Action: watchlist.ActionLocate,
		Status: watchlist.StatusActive, Revision: 1, Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Specimen Un"}}, ExpiresAt: testNow.UnixMilli() + 1e9,
	}
	path := "/v1/entries/" + string(id)
	if e := decode[client.Entry](t, r.want(200, ask{method: "GET", path: path, role: admin})); e.Origin.Country != "MLI" {
		t.Errorf("read: %+v", e)
	}
	match := map[string]string{"If-Match": `"1"`}
	for _, a := range []ask{
		{method: "PUT", path: path, body: entryInput(), header: match},
		{method: "PATCH", path: path, body: `{"offence":"x"}`, kind: mediaPatch, header: match},
		{method: "POST", path: path + "/withdraw", body: `{"reason":"not ours"}`},
	} {
		a.role = admin
		r.problem("foreign_origin", a)
	}
}
