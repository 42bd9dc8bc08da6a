package matcher

import (
	"testing"

	"vigie/watchlist"
)

func TestEveryWarrantComesUp(t *testing.T) {
	w := newWorld()
	found, sparse, discreet, ended := w.add(1, 0.99), w.add(2, -1), w.add(3, -1), w.add(4, -1)
	sparse.Person, discreet.Person, ended.Person = found.ID, found.ID, found.ID
	discreet.Action, ended.Status = watchlist.ActionDiscreetCheck, watchlist.StatusWithdrawn
	conf := w.config()
	conf.ListWarrants = func(watchlist.EntryID) []watchlist.EntryID {
		return []watchlist.EntryID{found.ID, sparse.ID, discreet.ID, ended.ID}
	}
	m, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	m.compare = w.comparators()
	p := withFace(probe())
	p.FirstLine, p.Limit = true, 1
	lead, err := m.Match(t.Context(), p)
	if err != nil || len(lead.Candidates) != 2 || len(lead.Withheld) != 1 {
		t.Fatalf("%+v, %v", lead, err)
	}
	if c := lead.Candidates[1]; c.Entry.ID != sparse.ID || !c.AboveThreshold || c.Rank != 2 || len(c.Links.Entries) != 1 {
		t.Errorf("%+v", c)
	}
	found.Action = watchlist.ActionDiscreetCheck
	if lead, err = m.Match(t.Context(), p); err != nil || len(lead.Candidates) != 0 {
		t.Errorf("a discreet check shows through its link: %+v, %v", lead, err)
	}
}
