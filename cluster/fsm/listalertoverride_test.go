package fsm_test

import (
	"slices"
	"strings"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
)

// staff is a cluster at the newest feature level with one entry, the administrators u1 and u2,
// the supervisor u3, and u4, an administrator of another service.
type staff struct {
	one
	t  *testing.T
	id watchlist.EntryID
}

func newStaff(t *testing.T) *staff {
	e := feedtest.Person("SEN", 1)
	s := &staff{newOne(t), t, e.ID}
	s.want(command.OK, command.LevelPut{Version: command.Level})
	for _, u := range []watchlist.User{
		{ID: "u1", Role: watchlist.RoleAdministrator},
		{ID: "u2", Role: watchlist.RoleAdministrator},
		{ID: "u3", Role: watchlist.RoleSupervisor},
		{ID: "u4", Role: watchlist.RoleAdministrator, Authority: "Douanes"},
	} {
		u.Login, u.PasswordHash = string(u.ID), "$argon2id$x"
		s.want(command.OK, command.UserPut{User: u, Create: true})
	}
	setup, err := registry.Cluster.Get(s.reg)
	must(t, err)
	e.Origin = setup.Origin
	s.as("u1", command.OK, command.EntryPut{Op: command.OpCreate, Entry: *e})
	return s
}

func (s *staff) as(who string, want command.Code, body command.Body) command.Result {
	s.t.Helper()
	r := s.node.apply(s.addAs(who, "", nil, body))[0]
	if r.Code != want {
		s.t.Fatalf("%T by %s: %s %v, want %s", body, who, r.Code, r.Fields, want)
	}
	return r
}

func (s *staff) listed() *watchlist.Entry {
	s.t.Helper()
	e, err := s.reg.Entry(s.id)
	must(s.t, err)
	return e.Clone()
}

func (s *staff) step(step watchlist.OverrideStep) command.AlertOverridePut {
	return command.AlertOverridePut{Entry: s.id, IfRevision: s.listed().Revision, Step: step, Reason: "expected this week", NameAlerts: 2.5}
}

func (s *staff) edit(change func(*watchlist.Entry)) command.EntryPut {
	e := s.listed()
	change(e)
	return command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: e.Revision}
}

func (s *staff) alerts(want bool, when string) {
	s.t.Helper()
	if s.listed().AlertsAnyway() != want {
		s.t.Fatalf("%s the entry alerts anyway: %v", when, !want)
	}
}

// TestAlertOverrideTakesTwo: an entry alerts anyway by two administrators of its owner, in person,
// who saw the same entry.
func TestAlertOverrideTakesTwo(t *testing.T) {
	s := newStaff(t)
	propose, approve, withdraw := watchlist.OverridePropose, watchlist.OverrideApprove, watchlist.OverrideWithdraw
	s.as("u2", command.BadTransition, s.step(approve))
	s.as("u2", command.BadTransition, s.step(withdraw))
	s.as("u1", command.Invalid, command.AlertOverridePut{Entry: s.id, IfRevision: 1, Step: propose, Reason: "so"})
	for _, step := range []watchlist.OverrideStep{propose, approve} {
		s.as("a-key", command.PeopleOnly, s.step(step))
		s.as("u3", command.PeopleOnly, s.step(step))
		s.as("u4", command.ForeignOrigin, s.step(step))
	}
	s.as("u1", command.OK, s.step(propose))
	s.alerts(false, "after the proposal")
	s.as("u2", command.Exists, s.step(propose))
	s.as("u1", command.SamePerson, s.step(approve))
	stale := s.step(approve)
	s.as("u1", command.OK, s.edit(func(e *watchlist.Entry) { e.Births = nil }))
	s.as("u2", command.Conflict, stale)
	s.as("u2", command.OK, s.step(approve))
	if o := s.listed().AlertOverride; o.ProposedBy != "u1" || o.ApprovedBy != "u2" || o.NameAlerts != 2.5 {
		t.Errorf("%+v", o)
	}
	s.alerts(true, "after the approval")
	s.as("u2", command.Exists, s.step(approve))
	s.as("u1", command.OK, s.step(withdraw))
	s.alerts(false, "after the withdrawal")

	changes, err := s.reg.EntryChanges(s.id)
	var history []string
	for _, c := range changes {
		history = append(history, c.Op+" "+c.By)
	}
	want := []string{"create u1", "alert_propose u1", "replace u1", "alert_approve u2", "alert_withdraw u1"}
	if err != nil || !slices.Equal(history, want) {
		t.Errorf("history %q, %v", history, err)
	}
}

// TestAlertOverrideFollowsTheNames: no write of an entry sets or clears its override. Other names
// end it, and undoing the import that brought them does not bring it back.
func TestAlertOverrideFollowsTheNames(t *testing.T) {
	s := newStaff(t)
	forged := func(e *watchlist.Entry) { e.AlertOverride = &watchlist.AlertOverride{ApprovedAt: 1} }
	s.as("u1", command.OK, s.edit(forged))
	s.as("u1", command.OK, command.EntryBatch{Batch: "b1", Items: []command.EntryPut{s.edit(forged)}})
	s.alerts(false, "by writes")
	s.as("u1", command.OK, s.step(watchlist.OverridePropose))
	s.as("u2", command.OK, s.step(watchlist.OverrideApprove))
	s.as("u1", command.OK, s.edit(func(e *watchlist.Entry) { e.Facts, e.AlertOverride = "seen again", nil }))
	s.alerts(true, "after an ordinary change")
	names := s.listed().Names
	renamed := s.edit(func(e *watchlist.Entry) { e.Names[0].Full = "Specimen Autre" })
	s.as("u1", command.OK, command.EntryBatch{Batch: "b2", Items: []command.EntryPut{renamed}})
	s.alerts(false, "with other names")
	s.as("u1", command.OK, command.BatchUndo{Batch: "b2", Reason: "the wrong file"})
	if e := s.listed(); e.AlertOverride != nil || !slices.Equal(e.Names, names) {
		t.Errorf("after the undo: %+v", e.AlertOverride)
	}
}

// TestStopLift: nobody lifts their own stop, also not by a key that they made, and a change of the
// account neither fails for a lift nor loses it.
func TestStopLift(t *testing.T) {
	s := newStaff(t)
	before, err := s.reg.User("u1")
	must(t, err)
	key := watchlist.APIKey{ID: "k1", Label: "script", Role: watchlist.RoleAdministrator, SecretHash: strings.Repeat("a", 64), By: "u1"}
	s.as("u1", command.OK, command.APIKeyPut{Key: key})
	s.as("u1", command.SamePerson, command.StopLift{User: "u1"})
	s.as("k1", command.SamePerson, command.StopLift{User: "u1"})
	s.as("u2", command.NotFound, command.StopLift{User: "u9"})
	s.as("u2", command.OK, command.StopLift{User: "u1"})
	before.Post = "rosso"
	s.as("u2", command.OK, command.UserPut{User: before})
	if u, err := s.reg.User("u1"); err != nil || u.StopLiftedAt == 0 || u.Post != "rosso" {
		t.Errorf("lifted at %d, post %q, %v", u.StopLiftedAt, u.Post, err)
	}
}
