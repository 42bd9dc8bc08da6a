package watchlist

import (
	"testing"
	"time"
)

// TestL29SmallNumbersGiveNobodyAway: counts are published in steps of five, and times only
// of more than a few.
func TestL29SmallNumbersGiveNobodyAway(t *testing.T) {
	for n, want := range []uint64{0, 0, 0, 5, 5, 5, 5, 5, 10} {
		if got := RoundCount(uint64(n)); got != want {
			t.Errorf("%d is shown as %d, want %d", n, got, want)
		}
	}
	sum := Tally{Month: "2026-12", Post: "Rosso"}
	for i := range 9 {
		a := Adjudication{Status: VerdictNotSamePerson, Encounter: Encounter{At: 1000}, DecidedAt: 1000 + int64(i)*60_000}
		one, _ := TallyVerdict(&a)
		if sum.Add(one); sum.Decided() <= FewPeople && sum.DecidedWithin(0.5) != 0 {
			t.Errorf("%d people are enough for a time", sum.Decided())
		}
	}
	if half, most := sum.DecidedWithin(0.5), sum.DecidedWithin(0.9); half != 5*time.Minute || most != 10*time.Minute {
		t.Errorf("half within %s, nine tenths within %s", half, most)
	}
}

// TestDiscreetAlertsAreNotCounted: who was to be checked discreetly does not show in what is
// published.
func TestDiscreetAlertsAreNotCounted(t *testing.T) {
	alert := Finding{Encounter: Encounter{Entry: "SEN-1", Discreet: true}}
	e := AuditEvent{Kind: AuditSearch, Operation: "match", Outcome: "ok", Findings: []Finding{alert}}
	if got, ok := TallySearch(&e); !ok || got.Searches != 1 || got.Leads != 0 {
		t.Errorf("the search: %+v", got)
	}
	if got, ok := TallyVerdict(&Adjudication{Status: VerdictConfirmed, Encounter: alert.Encounter}); ok {
		t.Errorf("its record: %+v", got)
	}
}

// Decided counts the candidates that are decided on.
func (t *Tally) Decided() uint64 { return t.Confirmed + t.NotSamePerson + t.Inconclusive }
