package casefile

import (
	"fmt"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	now  int64 = 1_800_000_000_000
	hour int64 = 3_600_000

	warrant watchlist.EntryID = "SEN-0192f0c1-0000-7000-8000-000000000001"
)

func makeAlert(action watchlist.Action) lifecycle.Alert {
	entry := &watchlist.Entry{ID: warrant, Status: watchlist.StatusActive, UpdatedAt: now - 100*hour}
	entry.Action, entry.ExpiresAt = action, now+1000*hour
	return lifecycle.Alert{ID: warrant, Entry: entry}
}

// makeReport returns a partner's report on a traveller who was stopped an hour ago for an arrest.
func makeReport(number int, ticket string, verdict watchlist.Verdict, measure watchlist.Measure) watchlist.HitReport {
	return watchlist.HitReport{
		ID: watchlist.AdjudicationID(fmt.Sprintf("MLI-0192f0c1-0000-8000-8000-%012d", number)), Entry: warrant, Post: "Diboli",
		Verdict: verdict, Measure: measure, At: now - hour + int64(number), CreatedAt: now - hour + int64(number),
		Stop: watchlist.ReportedStop{Ticket: ticket, Since: now - hour, Action: watchlist.ActionArrest},
	}
}

func assemble(t *testing.T, alert lifecycle.Alert, facts Facts) *File {
	t.Helper()
	facts.FindAlert = func(watchlist.EntryID) lifecycle.Alert { return alert }
	cases := Assemble(&facts, now)
	if len(cases) != 1 {
		t.Fatalf("one person has %d cases", len(cases))
	}
	return cases[0]
}

func listKinds(c *File) (kinds []TaskKind) {
	for _, task := range c.Tasks {
		kinds = append(kinds, task.Kind)
	}
	return kinds
}

func TestEachOutcomeFollowsFromTheReport(t *testing.T) {
	for want, change := range map[Outcome]func(*watchlist.HitReport){
		Waiting:          func(r *watchlist.HitReport) { r.Verdict = watchlist.VerdictPossible },
		Seen:             func(r *watchlist.HitReport) { r.Stop.Action = watchlist.ActionLocate },
		TurnedBack:       func(r *watchlist.HitReport) { r.Measure = watchlist.MeasureRefused },
		Held:             func(*watchlist.HitReport) {},
		HandedOver:       func(r *watchlist.HitReport) { r.Measure, r.Stop.HadCustody = watchlist.MeasureHandedOver, true },
		HandedOverBefore: func(r *watchlist.HitReport) { r.Measure = watchlist.MeasureHandedOver },
		Freed:            func(r *watchlist.HitReport) { r.Measure, r.Stop.FreedAt = watchlist.MeasureHandedOver, now },
		ObjectSeen: func(r *watchlist.HitReport) {
			r.Verdict, r.Stop.Object = watchlist.VerdictInconclusive, watchlist.ObjectBoat
		},
		Released:      func(r *watchlist.HitReport) { r.Measure = watchlist.MeasureReleased },
		Escaped:       func(r *watchlist.HitReport) { r.Measure, r.Stop.Escaped = watchlist.MeasureReleased, true },
		RuledOut:      func(r *watchlist.HitReport) { r.Verdict = watchlist.VerdictNotSamePerson },
		NotIdentified: func(r *watchlist.HitReport) { r.Verdict = watchlist.VerdictInconclusive },
		DidNotCome:    func(r *watchlist.HitReport) { r.Verdict, r.Stop.DidNotCome = watchlist.VerdictInconclusive, true },
	} {
		report := makeReport(1, "AAAA", watchlist.VerdictConfirmed, "")
		change(&report)
		stop := DescribeReport(&report, makeAlert(watchlist.ActionArrest), nil, now)
		words := stop.Describe()
		if stop.Outcome != want || words.French == "" || words.English == "" || words.Portuguese == "" {
			t.Errorf("%s is read as %s: %+v", want, stop.Outcome, words)
		}
	}
}

func TestATravellerWhoWasSearchedTwiceIsOnePrisoner(t *testing.T) {
	waiting := makeReport(1, "AAAA", watchlist.VerdictPossible, "")
	waiting.Stop.Results[0] = watchlist.ResultDifferent
	arrested := makeReport(2, "AAAA", watchlist.VerdictConfirmed, watchlist.MeasureArrested)
	arrested.Stop.Results[0] = watchlist.ResultSame
	arrest := watchlist.Arrest{Entry: warrant, Record: arrested.ID, Measure: arrested.Measure, At: arrested.At}
	for _, reports := range [][]watchlist.HitReport{{waiting, arrested}, {arrested, waiting, arrested}} {
		c := assemble(t, makeAlert(watchlist.ActionArrest), Facts{Reports: reports, Arrests: []watchlist.Arrest{arrest}})
		if len(c.Stops) != 1 || c.Stops[0].ID != arrested.ID || !slices.Equal(listKinds(c), []TaskKind{TaskEndOrKeep}) {
			t.Fatalf("the case has %d stops, and the tasks %v", len(c.Stops), listKinds(c))
		}
		if c.Stops[0].Results[0] != watchlist.ResultDifferent {
			t.Error("a face that agreed hides the one that differed")
		}
	}
}

func TestTwoHeldAsOneComeFirstUntilOneIsRuledOut(t *testing.T) {
	first := makeReport(1, "AAAA", watchlist.VerdictConfirmed, watchlist.MeasureArrested)
	second := makeReport(2, "BBBB", watchlist.VerdictConfirmed, "")
	alert := makeAlert(watchlist.ActionArrest)
	c := assemble(t, alert, Facts{Reports: []watchlist.HitReport{first, second}})
	if want := []TaskKind{TaskHeldTwice, TaskHeldTwice, TaskEndOrKeep}; !slices.Equal(listKinds(c), want) || len(c.ListTravellers()) != 2 {
		t.Errorf("the tasks are %v", listKinds(c))
	}
	second.Verdict = watchlist.VerdictNotSamePerson
	c = assemble(t, alert, Facts{Reports: []watchlist.HitReport{first, second}})
	if !slices.Equal(listKinds(c), []TaskKind{TaskEndOrKeep}) {
		t.Errorf("after the namesake was ruled out, the tasks are %v", listKinds(c))
	}
}

func TestAnArrestOutlastsItsReport(t *testing.T) {
	arrest := watchlist.Arrest{Entry: warrant, Record: makeReport(1, "", "", "").ID, Measure: watchlist.MeasureHandedOver, At: now - hour}
	c := assemble(t, makeAlert(watchlist.ActionArrest), Facts{Arrests: []watchlist.Arrest{arrest}})
	if stop := c.Stops[0]; stop.Outcome != HandedOver || !stop.IsAbroad() || !slices.Equal(listKinds(c), []TaskKind{TaskEndOrKeep}) {
		t.Errorf("the stop is %+v, and the tasks are %v", stop, listKinds(c))
	}
}

func TestAnEscapeIsATaskUntilTheOwnerTouchesTheEntry(t *testing.T) {
	report := makeReport(1, "AAAA", watchlist.VerdictConfirmed, watchlist.MeasureReleased)
	report.Stop.Escaped = true
	alert, facts := makeAlert(watchlist.ActionArrest), Facts{Reports: []watchlist.HitReport{report}}
	if kinds := listKinds(assemble(t, alert, facts)); !slices.Equal(kinds, []TaskKind{TaskEscaped}) {
		t.Errorf("the tasks are %v", kinds)
	}
	alert.Entry.UpdatedAt = now
	if kinds := listKinds(assemble(t, alert, facts)); len(kinds) > 0 {
		t.Errorf("after an edit, the tasks are %v", kinds)
	}
}
