package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestFollowUps: the second line records what followed a hit, and nothing that it recorded is lost.
func TestFollowUps(t *testing.T) {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.ReferralsLevel})
	id := o.verdict(1, "o1", watchlist.VerdictConfirmed).Adjudication
	add := func(by string, m watchlist.Measure, want command.Code) {
		t.Helper()
		if r := o.node.apply(o.addAs(by, "", nil, command.FollowUpAdd{Adjudication: id, Measure: m}))[0]; r.Code != want {
			t.Errorf("%s records %s: %s, want %s", by, m, r.Code, want)
		}
	}
	add("s1", watchlist.MeasureArrested, command.BadTransition)
	hit := o.verdict(1, "s1", watchlist.VerdictConfirmed)
	add("o1", watchlist.MeasureArrested, command.PeopleOnly)
	add("s1", "fined", command.Invalid)
	for i := range watchlist.MaxFollowUps {
		m := []watchlist.Measure{watchlist.MeasureArrested, watchlist.MeasureHandedOver}[i%2]
		add("s1", m, command.OK)
		add("s2", m, command.OK) // The same again changes nothing.
	}
	add("s1", watchlist.MeasureReleased, command.Invalid)
	atHit := watchlist.AdjudicationPlace{Index: hit.Index, Place: 1}
	changed, err := o.reg.Adjudications(watchlist.AdjudicationQuery{From: atHit, Limit: 9})
	if err != nil || len(changed) != 1 {
		t.Errorf("whoever follows the queue is told %v, %v", changed, err)
	}
	o.verdict(1, "s2", watchlist.VerdictPossible)
	a, err := o.reg.Adjudication(id)
	if err != nil || len(a.FollowUps) != watchlist.MaxFollowUps || a.LastMeasure() != watchlist.MeasureHandedOver ||
		a.FollowUps[1].By != "s1" {
		t.Errorf("after it was opened again: %+v, %v", a.FollowUps, err)
	}
	id = "SEN-0192f0c1-6666-8abc-8def-0123456789ab"
	add("s1", watchlist.MeasureReleased, command.NotFound)
}

// TestDocumentReferral: a verdict on a reported document is taken under either feature level and needs two people. The
// record says that it is about a document only once every member would store that.
func TestDocumentReferral(t *testing.T) {
	for _, reader := range []uint16{command.ReferralsLevel - 1, command.ReferralsLevel} {
		o := newPost(t)
		o.want(command.OK, command.LevelPut{Version: reader})
		o.want(command.OK, one1(reportItem(7, command.OpCreate, 0)))
		if r := o.verdict(7, "s1", watchlist.VerdictConfirmed); !r.Awaits {
			t.Errorf("reader %d, one person: %+v", reader, r)
		}
		a, err := o.reg.Adjudication(o.verdict(7, "o1", watchlist.VerdictConfirmed).Adjudication)
		isNew := reader == command.ReferralsLevel
		if err != nil || a.Status != watchlist.VerdictConfirmed || a.Document != isNew || (a.Action != "") != isNew {
			t.Errorf("reader %d: %+v, %v", reader, a, err)
		}
		if _, counted := watchlist.TallyVerdict(&a); counted == isNew {
			t.Errorf("reader %d: counted as a hit on a person: %v", reader, counted)
		}
	}
}
