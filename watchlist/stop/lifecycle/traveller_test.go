package lifecycle

import (
	"testing"

	"vigie/watchlist"
)

func TestPapersOutlastAnEndingUntilTheTravellerHasLeft(t *testing.T) {
	const hour int64 = 3600 * 1000
	for name, c := range map[string]struct {
		verdict       watchlist.Verdict
		measure       watchlist.Measure
		endedAt, want int64
	}{
		"taken to have left after an hour": {watchlist.VerdictPossible, "", 2 * hour, 3 * hour},
		"no longer than one who waits":     {watchlist.VerdictPossible, "", 72*hour - 1, 72 * hour},
		"released":                         {watchlist.VerdictPossible, watchlist.MeasureReleased, 2 * hour, 2*hour + hour/6},
		"dismissed":                        {watchlist.VerdictInconclusive, "", 2 * hour, 0},
	} {
		a := &watchlist.Adjudication{
			Status: watchlist.VerdictInconclusive, Action: watchlist.ActionArrest, Steps: []watchlist.VerdictStep{{Verdict: c.verdict}},
			Ended: watchlist.EndingWithdrawn, EndKind: watchlist.EndLifted, EndedAt: c.endedAt,
			Stop: watchlist.StopFacts{ID: "stop", Measure: c.measure},
		}
		if c.measure != "" {
			a.FollowUps = []watchlist.FollowUp{{Measure: c.measure, At: c.endedAt}}
		}
		if got := KeepAttachmentUntil(a); got != c.want {
			t.Errorf("%s: kept until %d, want %d", name, got, c.want)
		}
	}
}
