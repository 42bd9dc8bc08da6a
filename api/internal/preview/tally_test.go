package preview

import (
	"testing"

	"vigie/api/internal/access"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

func TestOnlyThePartnerThatLosesAnEntryIsAffected(t *testing.T) {
	after := registry.Outline{Partners: []watchlist.Country{"MLI", "GMB", "GIN"}}
	sum := &itemComparison{comparison: &comparison{tally: newTally(0), set: &registry.ChangeSet{After: after}}}
	ids, whole := []watchlist.EntryID{"SEN-1"}, sharing.View{Groups: sharing.Whole}
	sum.compareViews(ids, sharing.Recipient{Kind: sharing.Partner, Country: "MLI"}, whole, sharing.View{})
	sum.compareViews(ids, sharing.Recipient{Kind: sharing.Partner, Country: "GMB"}, whole, sharing.View{Groups: sharing.Core})
	sum.compareViews(ids, sharing.Recipient{Kind: sharing.Partner, Country: "GIN"}, sharing.View{}, whole)
	for partner, want := range map[string]bool{"MLI": true, "GMB": false, "GIN": false, "": false} {
		if sum.affects(access.StopPlace{Entry: "SEN-1", Partner: partner}) != want {
			t.Errorf("the stop in %q is affected: %v", partner, !want)
		}
	}
	if got := sum.listEffects(); len(got) != 2 || got[0].Kind != narrowed || got[1].Kind != unshared {
		t.Errorf("effects: %+v", got)
	}
}
