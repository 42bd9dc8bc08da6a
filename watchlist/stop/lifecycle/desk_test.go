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
		"purpose unknown":     {func(a *record) { a.Encounter.ForDesk = false }, false},
		"minor":               {func(a *record) { a.Compared = &watchlist.Entry{Births: []watchlist.Birth{{From: born, To: born}}} }, false},
	} {
		a := record{
			Encounter: watchlist.Encounter{By: "supervisor", Post: "Rosso", At: 1_800_000_000_000, ForDesk: true},
			Stop:      watchlist.StopFacts{ID: "q"},
			Steps:     []watchlist.VerdictStep{{By: "supervisor", Role: watchlist.RoleSupervisor, Verdict: watchlist.VerdictConfirmed}},
		}
		c.change(&a)
		if got := ConcernsDesk(&a, &watchlist.ReferralQuery{By: "officer", Post: "ROSSO", IsPerson: true}, false); got != c.want {
			t.Errorf("%s: shown is %t", name, got)
		}
	}
}

// TestUpgradeShowsNoInvestigation: a supervisor's hit from before feature level 11 gains a stop, and may still be of an investigation.
func TestUpgradeShowsNoInvestigation(t *testing.T) {
	a := watchlist.Adjudication{
		Encounter: watchlist.Encounter{Query: "q", By: "supervisor", Post: "Rosso"},
		Status:    watchlist.VerdictConfirmed,
		Steps:     []watchlist.VerdictStep{{By: "supervisor", Role: watchlist.RoleSupervisor, Verdict: watchlist.VerdictConfirmed}},
	}
	Stop{{Record: &a}}.Unite()
	for _, isOpen := range []bool{false, true} {
		if ConcernsDesk(&a, &watchlist.ReferralQuery{By: "officer", Post: "Rosso", IsPerson: true, Open: isOpen}, false) {
			t.Errorf("an officer is shown the hit; among the open referrals: %t", isOpen)
		}
	}
}
