package webhook

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

// mixedList has a record between two partners' reports, and a report that this country has sent.
type mixedList struct {
	List
	applied uint64
}

func (l *mixedList) Position() (index, term uint64, stateHash string) { return l.applied, 1, "" }

func (*mixedList) Adjudications(watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error) {
	return []watchlist.Adjudication{{ID: "SEN-a", Status: "possible", Index: 5, Place: 2}}, nil
}

func (*mixedList) HitReports() ([]watchlist.HitReport, error) {
	return []watchlist.HitReport{
		{ID: "GMB-b", Verdict: "inconclusive", Index: 7, Place: 1},
		{ID: "MLI-c", Verdict: "confirmed", Index: 5, Place: 1},
		{ID: "SEN-d", Verdict: "confirmed"},
	}, nil
}

func TestReportsAndRecordsShareOneOrder(t *testing.T) {
	list := &mixedList{applied: 6}
	r := changeReader{list: list}
	expect := func(from place, limit int, want ...string) {
		t.Helper()
		changes, err := r.readAfter(from, limit)
		var got []string
		for _, c := range changes {
			got = append(got, c.message.Type)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("after %v: %q, %v; want %q", from, got, err, want)
		}
	}
	expect(place{}, 1, "hit_report.confirmed")
	expect(place{}, 9, "hit_report.confirmed", "adjudication.possible")
	list.applied = 7
	expect(place{Index: 5, Place: 1}, 9, "adjudication.possible", "hit_report.inconclusive")
}

func TestAMessageNamesTheMeasureAndEveryStep(t *testing.T) {
	a := watchlist.Adjudication{
		ID: "SEN-a", Action: watchlist.ActionArrest, Status: watchlist.VerdictConfirmed, DecidedAt: 2,
		Steps: []watchlist.VerdictStep{{Verdict: watchlist.VerdictConfirmed, At: 1}, {Verdict: watchlist.VerdictConfirmed, At: 2}},
	}
	for i, measure := range []watchlist.Measure{watchlist.MeasureArrested, watchlist.MeasureReleased} {
		a.FollowUps = append(a.FollowUps, watchlist.FollowUp{Measure: measure, At: int64(3 + i)})
		m := describeRecord(&a).message
		if m.Type != "adjudication."+string(measure) || m.Data.Measure != measure {
			t.Errorf("after %s: %+v", measure, m)
		}
	}
	a.Round, a.DecidedAt = 2, 6
	a.Steps = append(a.Steps, watchlist.VerdictStep{Verdict: "possible", At: 5}, watchlist.VerdictStep{Verdict: "confirmed", At: 6})
	m := describeRecord(&a).message
	var steps []string
	for _, s := range m.Data.Steps {
		steps = append(steps, string(s.Verdict)+string(s.Measure))
	}
	want := []string{"confirmed", "confirmed", "arrested", "released", "possible", "confirmed"}
	if m.Type != "adjudication.confirmed" || !slices.Equal(steps, want) {
		t.Errorf("confirmed anew: %+v", m)
	}
}
