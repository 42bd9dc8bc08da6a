package api

import (
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

type warrantsFake struct{ w *world }

func (f warrantsFake) ListWarrants(person watchlist.EntryID) (ids []watchlist.EntryID) {
	for id, e := range f.w.entries {
		if e.PersonID() == person {
			ids = append(ids, id)
		}
	}
	return ids
}

func TestALinkRevealsNoHiddenEntry(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	hidden, own := keptEntry(r.w, "b", watchlist.ActionDiscreetCheck), keptEntry(r.w, "c", watchlist.ActionArrest)
	own.Origin.Authority, own.Person = "Douanes", hidden.ID
	r.deps.Warrants = warrantsFake{r.w}
	r.restart()
	customs := r.of("Douanes", admin)
	read := ask{path: "/v1/entries/" + string(own.ID), token: customs}
	if body := r.want(200, read).Body.String(); !strings.Contains(body, string(hidden.ID)) {
		t.Errorf("without rules: %s", body)
	}
	nothing := sharing.Grant{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}}
	r.w.partners.policy = sharing.Policy{Format: sharing.Format, Owner: testOwner, Grants: []sharing.Grant{nothing}}
	if body := r.want(200, read).Body.String(); strings.Contains(body, string(hidden.ID)) || strings.Contains(body, "other_warrants") {
		t.Errorf("with rules: %s", body)
	}
	link := ask{method: "POST", path: "/v1/entries", token: customs, body: entryInput(map[string]any{"same_person_as": hidden.ID})}
	if body := r.do(link).Body.String(); !strings.Contains(body, "not_linkable") {
		t.Errorf("a link with the hidden entry: %s", body)
	}
}
