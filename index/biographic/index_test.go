package biographic

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

func birth(t *testing.T, from, to string) watchlist.Birth {
	t.Helper()
	a, errA := watchlist.ParsePartialDate(from)
	b, errB := watchlist.ParsePartialDate(to)
	if err := errors.Join(errA, errB); err != nil {
		t.Fatal(err)
	}
	return watchlist.Birth{From: a, To: b}
}

func put(t *testing.T, x *Index, id watchlist.EntryID, full string, born watchlist.Birth, nationality watchlist.Country) *watchlist.Entry {
	t.Helper()
	e := &watchlist.Entry{
		ID: id, Status: watchlist.StatusActive, Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: full}},
		Births: []watchlist.Birth{born}, Nationalities: []watchlist.Country{nationality},
	}
	if err := x.Apply([]watchlist.Change{{ID: id, Entry: e}}, x.Applied()+1); err != nil {
		t.Fatal(err)
	}
	return e
}

func TestBornAlike(t *testing.T) {
	x := New()
	put(t, x, "day", "Ibrahima TANDIAN", birth(t, "1982-06-07", ""), "SEN")
	put(t, x, "range", "Ibrahima TANDIAN", birth(t, "1980", "1984"), "SEN")
	put(t, x, "default", "Moussa DIOP", birth(t, "1982-01-01", ""), "SEN")
	put(t, x, "rare", "Tunde AKINWOLE", birth(t, "1982", ""), "NGA")
	for i := range mostHoldersOfRare {
		put(t, x, watchlist.EntryID(fmt.Sprint("older", i)), "Ibrahima Diop TANDIAN", birth(t, "1950", ""), "SEN")
	}
	for _, c := range []struct {
		name, date string
		want       []watchlist.EntryID
	}{
		{"Papa Ebrima Khalil Tandian", "1982-06-07", []watchlist.EntryID{"day", "range"}},
		{"Awa Tandian", "1982-06-07", []watchlist.EntryID{"day"}},
		{"Awa Tandian", "1982-07-06", []watchlist.EntryID{"day"}},
		{"Awa Tandian", "1982-06-08", nil},
		{"Awa Seck", "1982-06-07", nil},
		{"Papa Ibrahima Tandian", "1984", []watchlist.EntryID{"range"}},
		{"Papa Ibrahima Tandian", "1985", nil},
		{"Papa Ibrahima Tandian", "", nil},
		{"Awa Diop", "1982-01-01", nil},
		{"Ibrahina Tanduan", "1982-06-07", []watchlist.EntryID{"day", "range"}},
		{"Mpussa Dipo", "1982-01-01", []watchlist.EntryID{"default"}},
		{"Babatunde Akinwole", "1982-08-17", []watchlist.EntryID{"rare"}},
	} {
		if got := x.BornAlike([]watchlist.Name{{Full: c.name}}, birth(t, c.date, "")); !slices.Equal(got, c.want) {
			t.Errorf("%s, %s: %v, want %v", c.name, c.date, got, c.want)
		}
	}
}

func TestCountsFollowTheList(t *testing.T) {
	x := New()
	year := birth(t, "1982", "")
	entries := []*watchlist.Entry{
		put(t, x, "a", "Mamadou DIALLO", year, "GIN"),
		put(t, x, "b", "Awa JALLOW", year, "GMB"),
		put(t, x, "c", "Diallo Ousmane DIALLO", year, "GIN"),
	}
	diallo := names.Split(watchlist.Name{Full: "Djaló"})[0]
	if got := x.Count(diallo); got != (watchlist.Proportion{Count: 3, Total: 3}) {
		t.Errorf("holders of Diallo in any spelling: %v", got)
	}
	if got := x.CountAmong(diallo, "GIN").National; got != (watchlist.Proportion{}) {
		t.Errorf("holders of Diallo among too few compatriots: %v", got)
	}
	before := x.Makeup()
	if before != x.Makeup() || len(before.Sample) != 3 || x.Nationals("GIN") != (watchlist.Proportion{Count: 2, Total: 3}) {
		t.Errorf("make-up %+v", before)
	}
	for i, e := range entries {
		suspended := e.Clone()
		suspended.Status = watchlist.StatusSuspended
		if err := x.Apply([]watchlist.Change{{ID: e.ID, Entry: suspended}}, x.Applied()+1); err != nil {
			t.Fatal(err)
		}
		if left := 2 - i; x.Count(diallo).Count != left || x.Makeup().Entries != left {
			t.Errorf("with %d left: %v, %d entries", left, x.Count(diallo), x.Makeup().Entries)
		}
	}
	l := x.list
	kept := len(l.spellings) + len(l.words) + len(l.slips) + len(l.postings) + len(l.nationalWords)
	if kept != 0 || x.Nationals("GIN") != (watchlist.Proportion{}) {
		t.Errorf("an empty list still holds %d spellings, %d words, %d postings", len(l.spellings), len(l.words), len(l.postings))
	}
}

func TestEntryIsNotItsOwnCompatriot(t *testing.T) {
	x := New()
	for i := range watchlist.LeastNationals {
		put(t, x, watchlist.EntryID(fmt.Sprint(i)), []string{"Abebe BEKELE", "Girma DESTA"}[i%2], birth(t, "1982", ""), "ETH")
	}
	got := x.CountAmong(names.Split(watchlist.Name{Full: "Bekele"})[0], "ETH").National
	if got != (watchlist.Proportion{Count: watchlist.LeastNationals/2 - 1, Total: watchlist.LeastNationals - 1}) {
		t.Errorf("holders among an entry's compatriots: %v", got)
	}
}

func TestFailedRebuildChangesNothing(t *testing.T) {
	x := New()
	put(t, x, "a", "Mamadou DIALLO", birth(t, "1982", ""), "GIN")
	broken := errors.New("broken")
	err := x.Rebuild(func(yield func(*watchlist.Entry, error) bool) { yield(nil, broken) }, 9)
	if !errors.Is(err, broken) || x.Applied() != 1 || x.Makeup().Entries != 1 {
		t.Errorf("error %v, applied %d, %d entries", err, x.Applied(), x.Makeup().Entries)
	}
}
