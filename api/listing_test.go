package api

import (
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

func TestFilteredListReadsOnlyItsEntries(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var want []string
	for i := range 12 {
		if i%4 == 0 {
			want = append(want, r.enrolled(map[string]any{"status": "draft"}))
		} else {
			// The index is not told of this change, so only a list that reads every entry finds a draft here.
			e := r.entry(r.enrolled(map[string]any{"status": "active"}))
			e.Status = watchlist.StatusDraft
			plantEach(r, (*registry.Tx).PutEntry, e)
		}
	}
	slices.Sort(want)
	var got []string
	for cursor, more := "", true; more; {
		page := decode[client.EntryList](t, r.want(200, ask{method: "GET", path: "/v1/entries?status=draft&limit=2" + cursor, role: admin}))
		for _, e := range page.Items {
			got = append(got, e.Id)
		}
		cursor, more = "&cursor="+page.Next, page.Next != ""
	}
	if !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestTheOrderOfAListGivesNoHiddenValueAway(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var ids []string
	for _, name := range []string{"B", "C", "A"} {
		id := r.enrolled(map[string]any{"case_reference": name, "names": []any{map[string]any{"kind": "primary", "full": name + "a Specimen"}}})
		r.alter(id, func(e *watchlist.Entry) { e.Origin.Authority = "CENTIF" })
		ids = append(ids, id)
	}
	r.limitCustoms("CENTIF", sharing.Core|sharing.Documents)
	list := func(service, sort string) (found []string) {
		page := r.want(200, ask{method: "GET", path: "/v1/entries?sort=" + sort, token: r.of(service, admin)})
		for _, e := range decode[client.EntryList](t, page).Items {
			found = append(found, e.Id)
		}
		return found
	}
	for _, sort := range []string{"-name", "-case_reference"} {
		if got := list("CENTIF", sort); !slices.Equal(got, []string{ids[1], ids[0], ids[2]}) {
			t.Errorf("for the owner, by %s: %v", sort, got)
		}
		if got := list("Douanes", sort); len(got) != 3 || !slices.IsSorted(got) {
			t.Errorf("for another service, by %s: %v", sort, got)
		}
	}
}
