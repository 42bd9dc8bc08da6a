package watchlist

import "testing"

// TestReferralsVersionIsTheReleasedOne: with another digest than its home's, an edge post would ask without ever waiting.
func TestReferralsVersionIsTheReleasedOne(t *testing.T) {
	r := Referral{ID: "a", Entry: "b", Status: VerdictPossible, Awaits: true, SearchedAt: 1, ChangedAt: 2}
	r.Details.Query = "q"
	if got := ReferralsVersion([]Referral{r, r}); got != "f6342e33722763fb" {
		t.Error(got)
	}
}
