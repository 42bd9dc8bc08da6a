package lifecycle

import (
	"fmt"
	"testing"

	"vigie/watchlist"
)

// cutOff is a post that works on its own copy of a story, and keeps its findings for the home.
type cutOff struct {
	story
	outbox []watchlist.Finding
}

func (s *story) cutOff() *cutOff {
	post := &cutOff{story: *s}
	post.alert.Entry = s.alert.Entry.Clone()
	return post
}

func (p *cutOff) keepVerdict(role watchlist.Role, verdict watchlist.Verdict) {
	p.now++
	step := &watchlist.VerdictStep{ID: fmt.Sprint(p.now), Verdict: verdict, By: "post/" + string(role), Role: role, At: p.now, Kept: true}
	f := watchlist.Finding{Encounter: p.record.Encounter, Step: step}
	f.Encounter.Revision = p.alert.Entry.Revision
	if refusal := PrepareKeptVerdict(p.record, p.alert, &f); refusal != "" {
		p.t.Fatal(refusal)
	}
	f.Basis.Compared = Extract(p.alert.Entry)
	takeKept(&p.record, p.alert, &f, p.now)
	p.outbox = append(p.outbox, f)
}

func (p *cutOff) keepHit(m watchlist.Measure) {
	p.keepVerdict(watchlist.RoleSupervisor, watchlist.VerdictConfirmed)
	p.keepVerdict(watchlist.RoleOfficer, watchlist.VerdictConfirmed)
	f := watchlist.Finding{Measure: &watchlist.FollowUp{ID: "m", Measure: m, At: p.now}, Basis: NewBasis(&p.record, p.alert)}
	p.outbox = append(p.outbox, f)
}

func (s *story) receive(p *cutOff) {
	s.now += 1000
	refresh(&s.record, s.alert, s.now)
	for i := range p.outbox {
		takeKept(&s.record, s.alert, &p.outbox[i], s.now)
	}
}

func TestArrestAtACutOffPost(t *testing.T) {
	dismiss := func(s *story) { s.give(watchlist.RoleSupervisor, watchlist.VerdictNotSamePerson, 1) }
	for name, x := range map[string]struct {
		meanwhile func(*story)
		order     Order
		conflict  watchlist.Conflict
	}{
		"nothing":             {func(*story) {}, OrderAct, ""},
		"an addition":         {func(s *story) { s.alert.Entry.Revision++ }, OrderAct, ""},
		"the same decision":   {func(s *story) { s.give(watchlist.RoleSupervisor, watchlist.VerdictConfirmed, 1) }, OrderAct, ""},
		"lifted":              {func(s *story) { s.end(watchlist.EndLifted) }, OrderRelease, watchlist.ConflictEnded},
		"executed":            {func(s *story) { s.end(watchlist.EndExecuted) }, OrderCallOwner, watchlist.ConflictEnded},
		"another identity":    {(*story).rename, OrderCompareAgain, watchlist.ConflictChanged},
		"another action":      {func(s *story) { s.alert.Entry.Action = watchlist.ActionLocate }, OrderCallOwner, watchlist.ConflictChanged},
		"dismissed":           {dismiss, OrderCompareAgain, watchlist.ConflictDecided},
		"dismissed and ended": {func(s *story) { dismiss(s); s.end("") }, OrderCallOwner, watchlist.ConflictDecided},
	} {
		t.Run(name, func(t *testing.T) {
			home := newReferral(t)
			post := home.cutOff()
			post.keepHit(watchlist.MeasureArrested)
			x.meanwhile(home)
			home.receive(post)
			home.expect(x.order)
			if a := home.record; a.Conflict != x.conflict || len(a.FollowUps) != 1 || a.AttachmentUntil() == 0 {
				t.Errorf("%+v", a)
			}
		})
	}
}

func TestRefusalOnALiftedAlertCallsForAttention(t *testing.T) {
	home := newReferral(t)
	home.alert.Entry.Action = watchlist.ActionRefuse
	post := home.cutOff()
	post.keepHit(watchlist.MeasureRefused)
	home.end(watchlist.EndLifted)
	home.receive(post)
	if got := FindAttention(&home.record, home.now); got != watchlist.AttentionConflict {
		t.Errorf("attention: %q", got)
	}
}

func TestPostWithAnOlderListResumesNothing(t *testing.T) {
	s := newArrest(t)
	older := s.alert
	s.end("")
	s.expect(OrderCallOwner)
	s.record.Local.IsCopy, s.alert = true, older
	s.expect(OrderCallOwner)
}

func TestHitKeepsWhatThePostCompared(t *testing.T) {
	home := newArrest(t)
	home.rename()
	home.expect(OrderCompareAgain)
	post := home.cutOff()
	post.keepHit(watchlist.MeasureHandedOver)
	home.end(watchlist.EndExpired)
	home.receive(post)
	if a := home.record; a.Status != watchlist.VerdictConfirmed || a.Compared.Revision != 2 {
		t.Errorf("%s on revision %d", a.Status, a.Compared.Revision)
	}
}
