package feed

import (
	"testing"

	"vigie/node/feed/region"
	"vigie/watchlist"
)

func TestNoTwoPostsShareTheirStaff(t *testing.T) {
	posts := []region.EdgePostStatus{
		{EdgePost: watchlist.EdgePost{Name: "keur-ayib"}}, {EdgePost: watchlist.EdgePost{Name: "rosso", RemovedAt: 1}},
	}
	for name, isRefused := range map[string]bool{"Keur_Ayib": true, "keur-ayib": false, "keur-ayib-2": false, "Rosso": false} {
		if err := refuseLookAlike(posts, name); (err != nil) != isRefused {
			t.Errorf("%s: %v", name, err)
		}
	}
}
