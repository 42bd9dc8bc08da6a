package api

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestEntryHolders: what a partner has not confirmed it may still hold, also when the entry is
// erased here; a service that is shown nothing of an entry is not told who is.
func TestEntryHolders(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.certifyCountry()
	r.pair("GMB")
	r.pair("MLI")
	grants := []any{map[string]any{"partner": "GMB", "groups": []string{"identity"}}, map[string]any{"partner": "MLI", "groups": []string{"identity"}}}
	r.want(200, ask{method: "PUT", path: "/v1/sharing-policy", role: admin, body: map[string]any{"revision": 0, "grants": grants, "caveats": []any{}}})
	shared := map[string]any{"releasable_to": []string{"GMB", "MLI"}}
	e, erased := r.entry(r.enrolled(shared)), watchlist.EntryID(r.enrolled(shared))
	r.want(200, ask{method: "POST", path: "/v1/entries/" + string(erased) + "/withdraw", role: admin, body: `{"reason":"lifted"}`})
	r.propose(command.Erase{Entries: []watchlist.EntryID{erased}, Reason: "court order"})
	readFeed := func() registry.Feed {
		feeds := mustRead(registry.Feeds.List(r.node.Registry))
		return feeds[slices.IndexFunc(feeds, func(f registry.Feed) bool { return f.Country == "GMB" })]
	}
	toGambia := readFeed()
	r.propose(command.FeedCosigned{Feed: string(toGambia.ID), Size: toGambia.Size}) // The Gambia has signed that it has all this.
	signedAt := readFeed().Cosigned.At
	look := func(id watchlist.EntryID) []client.EntryHolder {
		holders := decode[client.EntryHolderList](t, r.want(http.StatusOK, ask{
			path: "/v1/entries/" + string(id) + "/holders", role: admin,
		})).Items
		slices.SortFunc(holders, func(a, b client.EntryHolder) int { return strings.Compare(a.Partner, b.Partner) })
		return holders
	}
	if l := look(e.ID); len(l) != 2 || l[0].State != "holds" || l[1].State != "may_hold" || !l[1].SignedAt.IsZero() {
		t.Errorf("%+v", l)
	}
	if l := look(erased); len(l) != 2 || l[0].State != "deleted" || l[0].SignedAt.UnixMilli() != signedAt || l[1].State != "may_hold" {
		t.Errorf("erased: %+v", l)
	}
	r.problem("not_found", ask{path: "/v1/entries/SEN-0192f0c1-3333-7abc-8def-0123456789ad/holders", role: admin})
	r.limitCustoms("", 0)
	r.problem("not_shared", ask{path: "/v1/entries/" + string(e.ID) + "/holders", token: r.of("Douanes", admin)})
}
