package api

import (
	"net/http"
	"testing"

	"vigie/api/client"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// TestEntryHolders: what a partner has not confirmed it may still hold, also when the entry is
// erased here; a service that is shown nothing of an entry is not told who is.
func TestEntryHolders(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	e, erased := keptEntry(r.w, "b", watchlist.ActionArrest), watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789ac")
	r.w.partners.holders = map[watchlist.EntryID][]region.EntryHolder{
		e.ID:   {{Partner: "GMB", Revision: 2, ToldAt: 1, Confirmed: true}, {Partner: "MLI", Revision: 3, ToldAt: 2}},
		erased: {{Partner: "GMB", Revision: 4, Gone: true, ToldAt: 3, Confirmed: true, SignedAt: 4}, {Partner: "MLI", Revision: 4, Gone: true, ToldAt: 3}},
	}
	look := func(id watchlist.EntryID) []client.EntryHolder {
		return decode[client.EntryHolderList](t, r.want(http.StatusOK, ask{
			path: "/v1/entries/" + string(id) + "/holders", role: admin,
		})).Items
	}
	if l := look(e.ID); len(l) != 2 || l[0].State != "holds" || l[1].State != "may_hold" || !l[0].SignedAt.IsZero() {
		t.Errorf("%+v", l)
	}
	if l := look(erased); len(l) != 2 || l[0].State != "deleted" || l[0].SignedAt.UnixMilli() != 4 || l[1].State != "may_hold" {
		t.Errorf("erased: %+v", l)
	}
	r.problem("not_found", ask{path: "/v1/entries/SEN-0192f0c1-3333-7abc-8def-0123456789ad/holders", role: admin})
	r.w.partners.policy = sharing.Policy{Format: sharing.Format, Owner: testOwner, Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Authority, Authority: "Douanes"}}}}
	r.problem("not_shared", ask{path: "/v1/entries/" + string(e.ID) + "/holders", token: r.of("Douanes", admin)})
}
