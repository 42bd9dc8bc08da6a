package lifecycle

import (
	"testing"

	"vigie/watchlist"
)

// TestDeskSeesSupervisorsSearch: a supervisor has searched and confirmed, and an officer of the post asks.
func TestDeskSeesSupervisorsSearch(t *testing.T) {
	type record = watchlist.Adjudication
	born, err := watchlist.ParsePartialDate("2020-01-01")
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		change func(*record)
		want   bool
	}{
		"confirmed":           {func(*record) {}, true},
		"not confirmed":       {func(a *record) { a.Steps[0].Verdict = watchlist.VerdictPossible }, false},
		"another post":        {func(a *record) { a.Encounter.Post = "Diama" }, false},
		"discreet check":      {func(a *record) { a.Action = watchlist.ActionDiscreetCheck }, false},
		"investigation":       {func(a *record) { a.Encounter.Restricted = true }, false},
		"ended investigation": {func(a *record) { a.Encounter.Restricted, a.Ended = true, watchlist.EndingRemoved }, false},
		"purpose unknown":     {func(a *record) { a.Stop.ID = "" }, false},
		"minor":               {func(a *record) { a.Compared = &watchlist.Entry{Births: []watchlist.Birth{{From: born, To: born}}} }, false},
	} {
		a := record{
			Encounter: watchlist.Encounter{By: "supervisor", Post: "Rosso", At: 1_800_000_000_000}, Stop: watchlist.StopFacts{ID: "q"},
			Steps: []watchlist.VerdictStep{{By: "supervisor", Role: watchlist.RoleSupervisor, Verdict: watchlist.VerdictConfirmed}},
		}
		c.change(&a)
		if got := ConcernsDesk(&a, &watchlist.ReferralQuery{By: "officer", Post: "ROSSO", IsPerson: true}, false); got != c.want {
			t.Errorf("%s: shown is %t", name, got)
		}
	}
}
