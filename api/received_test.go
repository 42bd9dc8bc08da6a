package api

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist/feed/feedtest"
)

// TestPartnerFile: a courier's file is taken over, or refused with its reason.
func TestPartnerFile(t *testing.T) {
	t.Parallel()
	r, mali := newPartnerRig(t)
	mali.Put(feedtest.Person("MLI", 1), feedtest.Shown)
	older := mali.File(0, false)
	mali.Put(feedtest.Person("MLI", 2), feedtest.Shown)
	newer := mali.File(0, false)
	if l := decode[client.PartnerList](t, r.want(200, askToImport("MLI", newer))); l.Entries != 2 || l.Origin != "MLI" {
		t.Errorf("held: %+v", l)
	}
	if p := r.problem("feed_refused", askToImport("MLI", older)); len(p.Errors) != 1 || p.Errors[0].Code != "rollback" {
		t.Errorf("refusal: %+v", p)
	}
	r.problem("not_found", askToImport("GMB", newer))
}

func askToImport(country string, file []byte) ask {
	return ask{method: "POST", path: "/v1/partners/" + country + "/files", role: admin, body: client.PartnerFile{File: file}}
}

// TestPartnerEntriesAreReadOnly: what another country owns can be read here, and
// nothing changes it, whatever else is wrong with the request.
func TestPartnerEntriesAreReadOnly(t *testing.T) {
	t.Parallel()
	r, mali := newPartnerRig(t)
	person := feedtest.Person("MLI", 1)
	mali.Put(person, feedtest.Shown)
	r.want(200, askToImport("MLI", mali.File(0, false)))
	path := "/v1/entries/" + string(person.ID)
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
