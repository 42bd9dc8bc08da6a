package fsm_test

import (
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

func (o one) endAs(t *testing.T, kind watchlist.EndKind, reason string, want command.Code) {
	t.Helper()
	stored, err := o.reg.Entry(entryID(1))
	must(t, err)
	e := stored.Clone()
	e.Status, e.End.Kind, e.WithdrawnReason = watchlist.StatusWithdrawn, kind, reason
	o.want(want, command.EntryPut{Op: command.OpWithdraw, Entry: *e, IfRevision: e.Revision})
}

func TestEndingIsCorrectedFromLevel11(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.LifecycleLevel})
	o.endAs(t, "", "first", command.OK)
	o.endAs(t, watchlist.EndExecuted, "first", command.BadTransition)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	o.endAs(t, watchlist.EndExecuted, "first", command.OK)
	o.endAs(t, watchlist.EndExecuted, "first", command.BadTransition)
	o.endAs(t, "", "second", command.BadTransition)
	o.endAs(t, watchlist.EndMerged, "second", command.BadTransition)
	o.endAs(t, watchlist.EndMistaken, "second", command.OK)
	history, err := o.reg.EntryChanges(entryID(1))
	if err != nil || history[len(history)-1].Before.End.Kind != watchlist.EndExecuted {
		t.Errorf("the history lacks the earlier ending: %+v, %v", history, err)
	}
}

func TestWrongPrisonerGivesATask(t *testing.T) {
	for story, want := range map[string]int{
		"arrest executed":                         0,
		"arrest reopened wrong":                   0,
		"arrest executed wrong":                   1,
		"arrest reopened wrong executed":          1,
		"refer executed wrong":                    1,
		"refer wrong executed":                    0,
		"arrest another executed wrong":           0,
		"arrest executed wrong lifted":            0,
		"arrest lifted wrong executed":            1,
		"arrest executed wrong restated":          0,
		"arrest executed wrong restated released": 0,
		"arrest executed wrong relisted":          0,
		"arrest executed relisted wrong":          0,
		"arrest executed wrong retyped":           0,
		"arrest executed wrong stranger":          1,
		"arrest executed erased wrong":            1,
	} {
		t.Run(story, func(t *testing.T) {
			o := newPost(t)
			o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
			var record watchlist.AdjudicationID
			measure := func(m watchlist.Measure) {
				if r := o.node.apply(o.addAs("s1", "", nil, command.FollowUpAdd{Adjudication: record, Measure: m}))[0]; r.Code != command.OK {
					t.Fatalf("%s: %+v", m, r)
				}
			}
			arrest := func(search watchlist.QueryID) {
				for _, by := range []string{"o1", "s1"} {
					f := seen(1, by, watchlist.VerdictConfirmed)
					f.Encounter.Query = search
					record = o.node.apply(o.addAs(by, "", nil, command.Adjudicate{Findings: []watchlist.Finding{f}}))[0].Adjudication
				}
				measure(watchlist.MeasureArrested)
			}
			listAs := func(id watchlist.EntryID) {
				put := create(1)
				put.Entry.ID = id
				o.want(command.OK, put)
			}
			events := map[string]func(){
				"refer":    func() { o.verdict(1, "o1", watchlist.VerdictPossible) },
				"arrest":   func() { arrest("q1") },
				"another":  func() { arrest("q2") },
				"reopened": func() { o.verdict(1, "s2", watchlist.VerdictPossible) },
				"wrong":    func() { o.verdict(1, "s2", watchlist.VerdictNotSamePerson) },
				"released": func() { measure(watchlist.MeasureReleased) },
				"executed": func() { o.endAs(t, watchlist.EndExecuted, "the post has phoned", command.OK) },
				"restated": func() { o.endAs(t, watchlist.EndExecuted, "arrested in town", command.OK) },
				"lifted":   func() { o.endAs(t, watchlist.EndLifted, "the court has written", command.OK) },
				"relisted": func() { listAs(lifecycle.DeriveRelistedID(entryID(1))) },
				"retyped":  func() { listAs(entryID(3)) },
				"stranger": func() { o.want(command.OK, create(2)) },
				"erased":   func() { o.want(command.OK, command.Erase{Entries: []watchlist.EntryID{entryID(1)}, Reason: "ended"}) },
			}
			for event := range strings.FieldsSeq(story) {
				events[event]()
			}
			now, err := o.reg.Clock()
			must(t, err)
			if tasks, err := o.reg.Relistings(now); err != nil || len(tasks) != want {
				t.Errorf("%+v, %v; want %d tasks", tasks, err, want)
			}
		})
	}
}
