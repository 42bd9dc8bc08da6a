package lifecycle

import (
	"os"
	"strings"
	"testing"

	"vigie/watchlist"
)

// TestEverySequenceKeepsTheRules covers the common sequences. These tests cover the rest.

// story is a record on a partner's entry, which has no history.
type story struct {
	t      *testing.T
	record watchlist.Adjudication
	alert  Alert
	now    int64
}

func newReferral(t *testing.T) *story {
	e := newEntry()
	s := &story{t: t, alert: AlertOf(e, 0), record: watchlist.Adjudication{
		Encounter: watchlist.Encounter{Entry: e.ID, Revision: 1}, Action: e.Action, Status: watchlist.VerdictPossible,
	}}
	s.give(watchlist.RoleOfficer, watchlist.VerdictPossible, 1)
	return s
}

func newArrest(t *testing.T) *story {
	s := newReferral(t)
	s.give(watchlist.RoleSupervisor, watchlist.VerdictConfirmed, 1)
	s.give(watchlist.RoleOfficer, watchlist.VerdictConfirmed, 1)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureArrested}, "")
	return s
}

func (s *story) give(role watchlist.Role, verdict watchlist.Verdict, revision uint64) {
	s.t.Helper()
	s.now++
	v := watchlist.VerdictStep{Verdict: verdict, By: string(role), Role: role, Revision: revision, At: s.now}
	if refusal := takeVerdict(&s.record, s.alert, v, s.now); refusal != "" {
		s.t.Fatal(refusal)
	}
}

func (s *story) take(f watchlist.FollowUp, want Refusal) {
	s.t.Helper()
	s.now++
	f.At = s.now
	if got := CheckMeasure(&s.record, s.alert, f); got != want {
		s.t.Fatalf("%s is refused with %q, want %q", f.Measure, got, want)
	} else if got == "" {
		s.readStop().TakeMeasure(f)
	}
}

func (s *story) readStop() Stop { return Stop{{Record: &s.record, Alert: s.alert, asRead: s.record}} }

func (s *story) rename() {
	s.alert.Entry.Revision++
	s.alert.Entry.Names[0].Full = "Landing SAMBOU"
}

func (s *story) end(kind watchlist.EndKind) {
	s.alert = Alert{ID: s.alert.ID, Ended: watchlist.EndingRemoved, End: watchlist.AlertEnd{Kind: kind}}
}

func (s *story) expect(want Order) {
	s.t.Helper()
	s.now++
	refresh(&s.record, s.alert, s.now)
	again := s.readStop()[0]
	refresh(&s.record, s.alert, s.now+1)
	if again.HasChanged() {
		s.t.Fatal("the record never settles, so the leader would write it again and again")
	}
	if got := Instruct(&s.record, s.alert).Order; got != want {
		s.t.Fatalf("the order is %s, want %s", got, want)
	}
}

func TestOwnersWordSettlesACase(t *testing.T) {
	s := newArrest(t)
	s.end("")
	s.expect(OrderCallOwner)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver}, EntryEnded)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureArrested, OwnerAgreed: true}, EntryEnded)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver, OwnerAgreed: true}, "")
	s.expect(OrderNone)
	s.end(watchlist.EndMistaken)
	s.expect(OrderRelease)
}

func TestPrisonerOfAnEntryThatAsksForLess(t *testing.T) {
	s := newArrest(t)
	s.alert.Entry.Action = watchlist.ActionLocate
	s.expect(OrderCallOwner)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver}, NotAllowed)
	s.end(watchlist.EndExecuted)
	s.expect(OrderCallOwner)
}

func TestOnlyTheSecondLineFreesAPrisoner(t *testing.T) {
	s := newArrest(t)
	s.rename()
	s.expect(OrderCompareAgain)
	s.give(watchlist.RoleOfficer, watchlist.VerdictNotSamePerson, 2)
	s.expect(OrderCompareAgain)
	s.give(watchlist.RoleSupervisor, watchlist.VerdictNotSamePerson, 2)
	s.expect(OrderRelease)
}

func TestNoHandoverOnAnOutdatedExtract(t *testing.T) {
	s := newArrest(t)
	s.rename()
	s.expect(OrderCompareAgain)
	s.end(watchlist.EndExecuted)
	s.give(watchlist.RoleSupervisor, watchlist.VerdictConfirmed, 1)
	s.give(watchlist.RoleOfficer, watchlist.VerdictConfirmed, 1)
	s.expect(OrderCallOwner)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver, OwnerAgreed: true}, "")
}

func TestHandoverOnACorrectedExtract(t *testing.T) {
	s := newArrest(t)
	s.rename()
	s.give(watchlist.RoleSupervisor, watchlist.VerdictConfirmed, 2)
	s.end(watchlist.EndExecuted)
	s.give(watchlist.RoleOfficer, watchlist.VerdictConfirmed, 2)
	s.expect(OrderHandOver)
}

func TestFormerIdentityIsNotConfirmedAfterTheEntryHasLeft(t *testing.T) {
	s := newArrest(t)
	s.rename()
	s.give(watchlist.RoleSupervisor, watchlist.VerdictConfirmed, 2)
	s.end(watchlist.EndExecuted)
	s.give(watchlist.RoleOfficer, watchlist.VerdictConfirmed, 1)
	s.expect(OrderCallOwner)
	s.give(watchlist.RoleOfficer, watchlist.VerdictConfirmed, 2)
	s.expect(OrderHandOver)
}

func TestDismissalOfAnotherIdentityLetsNobodyGo(t *testing.T) {
	s := newReferral(t)
	s.rename()
	s.give(watchlist.RoleSupervisor, watchlist.VerdictNotSamePerson, 1)
	s.expect(OrderCompareAgain)
}

func TestMergeIntoAnEntryThatIsNotHere(t *testing.T) {
	s := newReferral(t)
	s.end(watchlist.EndMerged)
	s.expect(OrderCallOwner)
	into := newEntry()
	into.ID, into.Revision = "SEN-2", 2
	s.alert = AlertOf(into, s.now)
	s.expect(OrderDecide)
	if s.record.EntryID() != into.ID {
		t.Error("the record does not follow")
	}
}

func TestOldHitStaysOnRecordAndOrdersNothing(t *testing.T) {
	s := newArrest(t)
	s.now += watchlist.WatchHit
	s.rename()
	s.expect(OrderNone)
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver}, NotAllowed)
}

func TestSkippedLeadOrdersNoRelease(t *testing.T) {
	s := newReferral(t)
	s.record.Steps = nil
	s.end(watchlist.EndExecuted)
	s.expect(OrderNone)
}

func TestOfficerHearsOfADismissedPrisonerAsTheSecondLineDoes(t *testing.T) {
	s := newArrest(t)
	s.rename()
	s.give(watchlist.RoleSupervisor, watchlist.VerdictNotSamePerson, 2)
	s.record.OtherLead = true
	s.end(watchlist.EndLifted)
	s.expect(OrderOtherLead)
	r, _ := MakeReferral(&s.record)
	if got := InstructReferral(&r, nil, s.alert, s.now).Order; got != OrderOtherLead || r.State.Compared == nil {
		t.Errorf("the order is %s, on %+v", got, r.State.Compared)
	}
}

func TestManualShowsEveryState(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/lifecycle.md")
	if err != nil {
		t.Fatal(err)
	}
	for state, order := range orders {
		if row := "| `" + string(state) + "` | `" + string(order) + "` |"; !strings.Contains(string(page), row) {
			t.Errorf("the manual lacks the row %s", row)
		}
	}
}

func TestRelistingDoesNotKeepThePrisonerWhoWasRuledOut(t *testing.T) {
	s, again := newArrest(t), newEntry()
	again.ID = DeriveRelistedID(s.alert.ID)
	s.end(watchlist.EndExecuted)
	if !s.readStop().LacksLead(again) {
		t.Error("a confirmed prisoner gets no lead on the new entry")
	}
	s.give(watchlist.RoleSupervisor, watchlist.VerdictNotSamePerson, 1)
	if s.readStop().LacksLead(again) {
		t.Error("the man who was ruled out gets one")
	}
}

func TestOnlyAnOlderEntryReachesSomebodyWhoWasHandedOver(t *testing.T) {
	s, other := newArrest(t), newEntry()
	other.ID = "SEN-other"
	s.record.Stop.ID = "stop"
	s.take(watchlist.FollowUp{Measure: watchlist.MeasureHandedOver, MeasureDetails: watchlist.MeasureDetails{Recipient: "court"}}, "")
	s.end(watchlist.EndLifted)
	s.readStop().Take(&watchlist.Finding{Search: &watchlist.ReleaseSearch{At: 100}}, 100)
	for _, x := range []struct {
		name                     string
		revision                 uint64
		issued, created, updated int64
		want                     bool
	}{
		{"listed before the search", 1, 50, 99, 99, true},
		{"listed after it", 1, 50, 101, 101, false},
		{"listed after it, and changed", 2, 50, 101, 102, false},
		{"a changed copy of an older warrant", 2, 50, 102, 102, true},
		{"a changed copy of a newer warrant", 2, 101, 102, 102, false},
	} {
		other.Revision, other.Issued, other.CreatedAt, other.UpdatedAt = x.revision, x.issued, x.created, x.updated
		if s.readStop().LacksLead(other) != x.want {
			t.Errorf("%s: a new lead is %t", x.name, !x.want)
		}
	}
}

func TestCorrectedTraveller(t *testing.T) {
	was := watchlist.Traveller{Names: []string{"Cheikh Gningue"}, Birth: "1980"}
	for _, x := range []struct {
		name, birth string
		isAnother   bool
	}{
		{"GNINGUE Cheikh Ahmadou", "1980-02-03", false},
		{"Fode Ndiaye", "1972-05-06", false}, // His papers were false.
		{"Landing Sambou", "1980", true},
		{"Cheikh Gningue", "1990", true},
	} {
		corrected := watchlist.Traveller{Names: []string{x.name}, Birth: x.birth}
		if newArrest(t).readStop().IsAnotherTraveller(&corrected, &was) != x.isAnother {
			t.Errorf("%+v", x)
		}
	}
}

func TestSkippedAndDiscreetLeadsOfAPrisoner(t *testing.T) {
	for action, want := range map[watchlist.Action]State{watchlist.ActionArrest: Superseded, watchlist.ActionDiscreetCheck: Ended} {
		s, e := newArrest(t), newEntry()
		e.ID, e.Action = "SEN-2", action
		other := watchlist.Adjudication{
			ID: "other", Encounter: watchlist.Encounter{Entry: e.ID}, Action: action, Status: watchlist.VerdictPossible,
		}
		s.record.Encounter.Query = "q"
		s.end(watchlist.EndLifted)
		alerts := map[watchlist.EntryID]Alert{s.alert.ID: s.alert, e.ID: AlertOf(e, 0)}
		stop, _ := ReadStop(&s.record, Source{
			Record: func(watchlist.AdjudicationID) (watchlist.Adjudication, error) { return other, nil },
			Alert:  func(a *watchlist.Adjudication, _ int64) (Alert, error) { return alerts[a.EntryID()], nil },
		}, s.now, other.ID)
		stop.Unite()
		stop.Refresh(s.now)
		if got := StateOf(&s.record); got != want || (len(stop) == 1) != (want == Ended) {
			t.Errorf("%s: the state is %s, in a stop of %d leads", action, got, len(stop))
		}
	}
}
