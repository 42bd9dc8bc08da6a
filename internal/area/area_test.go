package area

import (
	"testing"

	"vigie/watchlist"
)

func TestAreaOfAnEntry(t *testing.T) {
	public := watchlist.Source{Format: "un"}
	for want, e := range map[Area]*watchlist.Entry{
		Unknown: {},
		Local:   {Nationalities: []watchlist.Country{"MLI", "FRA"}, Source: public},
		Near:    {Nationalities: []watchlist.Country{"NGA"}},
		Far:     {Source: public},
	} {
		if got := Of(FindNationality(e)); got != want {
			t.Errorf("area %d, want %d", got, want)
		}
	}
}

func TestOnlyRareDistantNationalitiesAreGrouped(t *testing.T) {
	got := [...]watchlist.Country{GroupRare("PER", 1), GroupRare("PER", LeastNationals), GroupRare("GMB", 1), GroupRare("", 0)}
	if got != [...]watchlist.Country{Unspecified, "PER", "GMB", ""} {
		t.Error(got)
	}
}
