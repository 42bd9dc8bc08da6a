package listing

import (
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

func TestSampleHasWhatTheSharingRulesRead(t *testing.T) {
	e := entrytest.MakeFull(t)
	for _, caveats := range [][]string{nil, {"police use"}, {"a", "b"}} {
		e.Caveats = caveats
		sample := NewRow(e).Kind.Value().MakeSample()
		isSame := sample.Origin == e.Origin && sample.Status == e.Status && sample.Category == e.Category
		isSame = isSame && len(e.ReleasableTo) > 0 && slices.Equal(sample.ReleasableTo, e.ReleasableTo)
		if !isSame || !slices.Equal(sample.Caveats, caveats) || len(sample.Objects) == 0 {
			t.Errorf("with the caveats %q: %+v", caveats, sample)
		}
	}
}

func TestNamesAreSortedWithoutCaseAndAccents(t *testing.T) {
	named := func(name string) *Row { return NewRow(&watchlist.Entry{Names: []watchlist.Name{{Full: name}}}) }
	if !slices.IsSortedFunc([]*Row{named("awa"), named("Émile"), named("FATOU")}, ByName.Compare) {
		t.Error("the names are out of order")
	}
}

func TestLinkedRowsFollowTheFirstOfTheirPerson(t *testing.T) {
	rows := []*Row{{ID: "b", Person: "a"}, {ID: "c"}, {ID: "hidden", Person: "a"}, {ID: "a"}, {ID: "d", Person: "gone"}}
	var got [][]watchlist.EntryID
	for _, person := range GroupByPerson(rows, func(r *Row) bool { return r.ID != "hidden" }) {
		var ids []watchlist.EntryID
		for _, r := range person {
			ids = append(ids, r.ID)
		}
		got = append(got, ids)
	}
	want := [][]watchlist.EntryID{{"b", "a"}, {"c"}, {"hidden"}, {"d"}}
	if !slices.EqualFunc(got, want, slices.Equal) || rows[1].ID != "c" {
		t.Errorf("got %v, want %v", got, want)
	}
}
