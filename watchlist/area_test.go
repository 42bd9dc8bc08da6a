package watchlist

import (
	"testing"
)

func TestAreaOfAnEntry(t *testing.T) {
	public := Source{Format: "un"}
	for want, e := range map[Area]*Entry{
		AreaUnknown: {},
		AreaLocal:   {Nationalities: []Country{"MLI", "FRA"}, Source: public},
		AreaNear:    {Nationalities: []Country{"NGA"}},
		AreaFar:     {Source: public},
	} {
		if got := FindArea(FindNationality(e)); got != want {
			t.Errorf("area %d, want %d", got, want)
		}
	}
}

func TestOnlyRareDistantNationalitiesAreGrouped(t *testing.T) {
	got := [...]Country{
		GroupRareNationality("PER", 1), GroupRareNationality("PER", LeastNationals), GroupRareNationality("GMB", 1),
		GroupRareNationality("", 0),
	}
	if got != [...]Country{UnspecifiedNationality, "PER", "GMB", ""} {
		t.Error(got)
	}
}
