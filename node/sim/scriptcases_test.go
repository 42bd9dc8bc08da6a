package sim

import (
	"fmt"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// playArrest has a traveller with two warrants referred, confirmed and arrested. He is released once both warrants have ended.
func playArrest(s *script) {
	t := newTraveller(s, 2)
	first, second := t.leads[0], t.leads[1]
	other := t.newVerdict(second, t.officer, watchlist.VerdictPossible)
	other.IsOtherLead = true
	referral := command.Adjudicate{Findings: []watchlist.Finding{t.newVerdict(first, t.officer, watchlist.VerdictPossible), other}}
	s.send(t.officer, referral, t.hasOrder(lifecycle.OrderDecide), first.hasVerdicts(), second.hasVerdicts())
	t.judge(first, t.officer, watchlist.VerdictConfirmed, lifecycle.OrderConfirm)
	t.judge(first, t.supervisor, watchlist.VerdictConfirmed, lifecycle.OrderAct)
	t.judge(second, t.officer, watchlist.VerdictConfirmed, lifecycle.OrderAct)
	t.judge(second, t.supervisor, watchlist.VerdictConfirmed, lifecycle.OrderAct)
	t.takeMeasure(watchlist.MeasureArrested, lifecycle.OrderAct)

	t.endAlert(first, watchlist.EndLifted, lifecycle.OrderAct)
	t.endAlert(second, watchlist.EndExecuted, lifecycle.OrderHandOver)
	t.endAlert(second, watchlist.EndMistaken, lifecycle.OrderCheckValidity) // The owner corrects the ending.
	search := watchlist.Finding{Encounter: first.encounter, Search: &watchlist.ReleaseSearch{At: s.now()}}
	t.sendFromOutbox(search, t.hasOrder(lifecycle.OrderRelease))
	t.takeMeasure(watchlist.MeasureReleased, lifecycle.OrderNone)
}

// playDismissal has a hit reopened and its traveller cleared as another person. The officer's account is disabled on the way.
func playDismissal(s *script) {
	t := newTraveller(s, 1)
	l := t.leads[0]
	t.sendFromOutbox(watchlist.Finding{Encounter: l.encounter}, l.hasVerdicts())
	gate := watchlist.APIKey{ID: "gate", SecretHash: "hash", Role: watchlist.RoleOfficer}
	hasRole := newFact("role", registry.APIKeys.Get, gate.ID, gate.Role, func(k watchlist.APIKey) any { return k.Role })
	s.send(admin, command.APIKeyPut{Key: gate}, hasRole)
	t.judge(l, string(gate.ID), watchlist.VerdictPossible, lifecycle.OrderDecide)
	t.judge(l, t.officer, watchlist.VerdictConfirmed, lifecycle.OrderConfirm)
	t.judge(l, t.supervisor, watchlist.VerdictConfirmed, lifecycle.OrderAct)

	correction := t.newVerdict(l, t.supervisor, watchlist.VerdictPossible)
	correction.Step.Corrected = true
	s.send(t.supervisor, adjudicate(correction), t.hasOrder(lifecycle.OrderCompareAgain), l.hasVerdicts())
	note := command.Recheck{Records: []watchlist.AdjudicationID{l.record}, CorrectedAt: s.now()}
	s.send(admin, note, l.has("correction", note.CorrectedAt, func(a watchlist.Adjudication) any { return a.CorrectedAt }))

	s.disableUser(t.officer)
	unrecorded := t.newVerdict(&lead{encounter: l.encounter}, t.officer, watchlist.VerdictConfirmed)
	s.sendFor(command.PeopleOnly, t.officer, adjudicate(unrecorded), l.hasVerdicts())
	release := command.FollowUpAdd{Adjudication: l.record, Measure: watchlist.MeasureReleased}
	s.sendFor(command.PeopleOnly, t.officer, release, l.hasMeasures(nil))

	t.judge(l, t.supervisor, watchlist.VerdictNotSamePerson, lifecycle.OrderNone)
	salt := make([]byte, watchlist.ClearanceSalt)
	clearance := watchlist.Clearance{
		Adjudication: l.record, Salt: salt, Marks: [][]byte{watchlist.MarkDocument(salt, l.encounter.Entry, "B7654321")},
		Reason: "another person", Until: s.now() + watchlist.MaxClearance/2,
	}
	s.send(t.supervisor, command.Clear{Clearance: clearance}, fact{"clearances", 1, func(v *registry.View) (any, error) {
		all, err := registry.Clearances.Select(v, l.encounter.Entry)
		return len(all), err
	}})
}

// traveller is one stop, with the people who decide on it.
type traveller struct {
	*script
	officer, supervisor string
	leads               []*lead
	measures            []watchlist.Measure
}

// lead is one record of a stop, with the ids of the verdicts that were given on it.
type lead struct {
	encounter watchlist.Encounter
	record    watchlist.AdjudicationID
	verdicts  []string
}

func newTraveller(s *script, leads int) *traveller {
	t := &traveller{script: s, officer: s.addUser(watchlist.RoleOfficer, ""), supervisor: s.addUser(watchlist.RoleSupervisor, "")}
	query := watchlist.QueryID(fmt.Sprint("query", s.i))
	for i := range leads {
		e := s.newEntry(i)
		s.send(admin, command.EntryPut{Op: command.OpCreate, Entry: e}, hasStatus(e.ID, watchlist.StatusActive))
		t.leads = append(t.leads, &lead{
			record: watchlist.NewAdjudicationID(origin.Country, query, e.ID),
			encounter: watchlist.Encounter{
				Query: query, Entry: e.ID, Revision: 1, Band: watchlist.BandStrong,
				At: s.now(), Node: s.c.members[0].id, Post: "Rosso", By: t.officer,
			},
		})
	}
	return t
}

func adjudicate(f watchlist.Finding) command.Adjudicate {
	return command.Adjudicate{Findings: []watchlist.Finding{f}}
}

// newVerdict returns a finding, and notes in the lead that its record must have it.
func (t *traveller) newVerdict(l *lead, by string, verdict watchlist.Verdict) watchlist.Finding {
	step := watchlist.VerdictStep{ID: fmt.Sprint("v", t.n), Verdict: verdict, Grounds: []watchlist.Ground{watchlist.GroundFace}, By: by}
	l.verdicts = append(l.verdicts, step.ID)
	return watchlist.Finding{Encounter: l.encounter, Step: &step}
}

// judge gives a verdict that must lead to an order. Half of the officer's verdicts come from the outbox of a node that was cut off.
func (t *traveller) judge(l *lead, by string, verdict watchlist.Verdict, order lifecycle.Order) {
	f := t.newVerdict(l, by, verdict)
	if by != t.officer || t.rng.IntN(2) == 0 {
		t.send(by, adjudicate(f), l.hasVerdicts(), t.hasOrder(order))
		return
	}
	f.Step.Kept, f.Step.Role, f.Step.At = true, watchlist.RoleOfficer, t.now()
	f.Basis = &watchlist.Basis{InForce: true, Action: watchlist.ActionArrest}
	t.sendFromOutbox(f, l.hasVerdicts(), t.hasOrder(order))
}

func (t *traveller) sendFromOutbox(f watchlist.Finding, facts ...fact) {
	body := adjudicate(f)
	body.Node = f.Encounter.Node
	t.send(string(body.Node), body, facts...)
}

// takeMeasure records a measure on the first lead, and expects it on all. Half of the arrests come from an outbox.
func (t *traveller) takeMeasure(measure watchlist.Measure, order lifecycle.Order) {
	t.measures = append(t.measures, measure)
	var facts []fact
	for _, l := range t.leads {
		facts = append(facts, l.hasMeasures(t.measures))
	}
	facts = append(facts, t.hasOrder(order))
	if measure != watchlist.MeasureArrested || t.rng.IntN(2) == 0 {
		t.send(t.officer, command.FollowUpAdd{Adjudication: t.leads[0].record, Measure: measure}, facts...)
		return
	}
	t.sendFromOutbox(watchlist.Finding{
		Encounter: t.leads[0].encounter,
		Measure:   &watchlist.FollowUp{ID: "arrest", Measure: measure, By: t.supervisor, At: t.now()},
		Basis:     &watchlist.Basis{InForce: true, Action: watchlist.ActionArrest},
	}, facts...)
}

// endAlert withdraws a lead's entry. The order must change at once, and whoever leads must then mark the record.
func (t *traveller) endAlert(l *lead, kind watchlist.EndKind, order lifecycle.Order) {
	e := t.fetchEntry(l.encounter.Entry)
	e.Status, e.WithdrawnReason, e.End.Kind = watchlist.StatusWithdrawn, "ended", kind
	withdrawal := command.EntryPut{Op: command.OpWithdraw, IfRevision: e.Revision, Entry: e}
	t.send(admin, withdrawal, hasStatus(e.ID, watchlist.StatusWithdrawn), t.hasOrder(order))
	t.await(l.has("ending", kind, func(a watchlist.Adjudication) any { return a.EndKind }))
}

// hasOrder says that the stop has one order, from whichever of its records it is read.
func (t *traveller) hasOrder(want lifecycle.Order) fact {
	return fact{"orders of the stop", []lifecycle.Order{want}, func(v *registry.View) (any, error) {
		var orders []lifecycle.Order
		for _, l := range t.leads {
			order, err := readOrder(v, l.record, t.now())
			if err != nil {
				return nil, err
			}
			orders = append(orders, order)
		}
		return slices.Compact(orders), nil
	}}
}

func readOrder(v *registry.View, id watchlist.AdjudicationID, now int64) (lifecycle.Order, error) {
	a, err := v.Adjudication(id)
	if err != nil {
		return "", err
	}
	stop, err := lifecycle.ReadStop(&a, lifecycle.Source{Record: v.Adjudication, Alert: v.Alert}, now)
	if err != nil {
		return "", err
	}
	stop.Refresh(now)
	_, next := lifecycle.ChooseOrder(stop, func(l *lifecycle.Lead) lifecycle.Instruction { return lifecycle.Instruct(l.Record, l.Alert) })
	return next.Order, nil
}

func (l *lead) has(name string, want any, pick func(watchlist.Adjudication) any) fact {
	return newFact(name, (*registry.View).Adjudication, l.record, want, pick)
}

func (l *lead) hasVerdicts() fact {
	return l.has("verdicts", l.verdicts, func(a watchlist.Adjudication) any {
		var ids []string
		for _, step := range a.Steps {
			ids = append(ids, step.ID)
		}
		return ids
	})
}

func (l *lead) hasMeasures(want []watchlist.Measure) fact {
	return l.has("measures", want, func(a watchlist.Adjudication) any {
		var measures []watchlist.Measure
		for _, f := range a.FollowUps {
			measures = append(measures, f.Measure)
		}
		return measures
	})
}
