package search

import (
	"testing"

	"vigie/watchlist"
)

// Every state that the matcher gives is one of the specification's and says what to
// do.
func TestPopulationStates(t *testing.T) {
	t.Parallel()
	for _, state := range []watchlist.PopulationState{
		watchlist.PopulationNone, watchlist.PopulationUnreadable,
		watchlist.PopulationOtherModel, watchlist.PopulationNoFace, watchlist.PopulationReplayed,
	} {
		out := populationOut(&watchlist.PopulationImpact{Population: watchlist.Population{State: state}}, 1000)
		if !out.State.Valid() || out.Detail == "" || out.Groups == nil {
			t.Errorf("%s: %+v", state, out)
		}
	}
}
