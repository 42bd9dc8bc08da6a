package listfile

import (
	"slices"
	"testing"

	"vigie/watchlist/roster"
)

func TestDecideGone(t *testing.T) {
	for _, c := range []struct {
		staying, absent int
		want            Withdrawal
	}{
		{0, 2, Withdrawal{2, 2, false}},
		{11, 3, Withdrawal{3, 14, true}},
		{12, 3, Withdrawal{3, 15, false}},
	} {
		list := readEntries(t, makeTable("Dossier", slices.Repeat([]string{"D"}, 20)...), withCase())
		var matches []Match
		for i := range c.staying {
			matches = append(matches, Match{Line: i + 2, Entry: string(makeID(i)), Relation: "edition"})
		}
		list.ApplyMatches(matches)
		if got := list.DecideGone(slices.Repeat([]Departure{{Name: "Awa XO", Reason: GoneAbsent}}, c.absent)); got != c.want {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}

func TestAPersonWhomAFilterLeavesOutIsNotGone(t *testing.T) {
	opt := withCase()
	opt.Only, opt.Columns = []string{"a"}, map[string]roster.Field{"4": "person_id"}
	departures := []Departure{{Name: "Omar XALB", Reason: GoneAbsent}, {Name: "Awa XO", Reason: GoneAbsent}}
	readEntries(t, makeTable("Xyz", "a", "b"), opt).DecideGone(departures)
	if departures[0].Reason != GoneUnsure || departures[1].Reason != GoneAbsent {
		t.Error(departures)
	}
}
