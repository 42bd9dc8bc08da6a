package lifecycle

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestWhichLeadsExtendToAnotherWarrant(t *testing.T) {
	const person watchlist.EntryID = "SEN-018f0000-0000-7000-8000-000000000001"
	compared := &watchlist.Entry{ID: person, Names: []watchlist.Name{{Full: "First NAME"}}}
	for name, c := range map[string]struct {
		record   watchlist.Adjudication
		listedAs string
		want     bool
	}{
		"a hit, to an alias":    {watchlist.Adjudication{Status: watchlist.VerdictConfirmed}, "Other ALIAS", true},
		"ruled out":             {watchlist.Adjudication{Status: watchlist.VerdictNotSamePerson}, "First NAME", false},
		"void":                  {watchlist.Adjudication{Status: watchlist.VerdictPossible, VoidedAt: 1}, "Other ALIAS", false},
		"mistaken, to an alias": {watchlist.Adjudication{EndKind: watchlist.EndMistaken}, "Other ALIAS", false},
		"mistaken and relisted": {watchlist.Adjudication{EndKind: watchlist.EndMistaken}, "First NAME", true},
	} {
		c.record.Encounter.Entry, c.record.Compared = person, compared
		other := &watchlist.Entry{ID: DeriveRelistedID(person), Person: person, Names: []watchlist.Name{{Full: c.listedAs}}}
		pursued := Stop{{Record: &c.record}}.ListPursued()
		if got := slices.ContainsFunc(pursued, func(l *Lead) bool { return l.ExtendsTo(other) }); got != c.want {
			t.Errorf("%s: extends is %t", name, got)
		}
	}
}
