package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestL11ThresholdTakesTwo: one administrator makes the threshold stricter, and goes back to
// the floor; only two together go below it, or have minors found by their faces (L18).
func TestL11ThresholdTakesTwo(t *testing.T) {
	o := newOne(t)
	for _, u := range []watchlist.User{
		{ID: "u1", Login: "awa", Role: watchlist.RoleAdministrator, PasswordHash: "$argon2id$x"},
		{ID: "u2", Login: "binta", Role: watchlist.RoleAdministrator, PasswordHash: "$argon2id$x"},
		{ID: "u3", Login: "cheikh", Role: watchlist.RoleSupervisor, PasswordHash: "$argon2id$x"},
	} {
		o.want(command.OK, command.UserPut{User: u, Create: true})
	}
	as := func(who string, want command.Code, body command.Body) command.Result {
		t.Helper()
		r := o.node.apply(o.addAs(who, "", nil, body))[0]
		if r.Code != want {
			t.Fatalf("%s %+v: %s %v, want %s", who, body, r.Code, r.Fields, want)
		}
		return r
	}
	propose := func(target, minors float64) command.Body {
		return command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: target, MinorsFPIR: minors}, Reason: "few lanes, a second look at each"}
	}
	inForce := func(target, minors float64) {
		t.Helper()
		list, err := registry.RuleChanges.List(o.reg)
		if want := (watchlist.SearchRules{TargetFPIR: target, MinorsFPIR: minors}); err != nil || watchlist.RulesInForce(list) != want {
			t.Errorf("%+v %v, want %+v", list, err, want)
		}
	}
	inForce(watchlist.FloorTargetFPIR, 0)
	as("admin", command.PeopleOnly, propose(0.001, 0)) // behind a key there may be anybody
	as("u3", command.PeopleOnly, propose(0.001, 0))
	as("u1", command.Invalid, propose(0.6, 0))
	as("u1", command.Invalid, propose(0.01, 0.002))
	as("u1", command.Invalid, command.RulesPropose{Rules: watchlist.SearchRules{TargetFPIR: 0.02}, Reason: "so"})
	as("u1", command.Exists, propose(watchlist.FloorTargetFPIR, 0))
	as("u1", command.OK, propose(0.001, 0))
	inForce(0.001, 0)
	as("u1", command.OK, propose(0.01, 0))
	inForce(0.01, 0)

	n := as("u1", command.OK, propose(0.05, 0.001)).Change
	inForce(0.01, 0)
	as("u2", command.Exists, propose(0.04, 0)) // one after the other
	review := command.RulesReview{Number: n, Accept: true, Reason: "agreed after the trial"}
	as("u1", command.SamePerson, review)
	as("u3", command.PeopleOnly, review)
	as("u2", command.NotFound, command.RulesReview{Number: n + 1, Accept: true, Reason: review.Reason})
	as("u2", command.Invalid, command.RulesReview{Number: n, Accept: true})
	inForce(0.01, 0)
	as("u2", command.OK, review)
	inForce(0.05, 0.001)
	as("u2", command.BadTransition, review)
	// Half way back takes one, and who proposed may take it back alone.
	as("u2", command.OK, propose(0.04, 0))
	inForce(0.04, 0)
	n = as("u2", command.OK, propose(0.04, 0.0001)).Change
	as("u2", command.OK, command.RulesReview{Number: n, Reason: "proposed by mistake"})
	inForce(0.04, 0)
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
