package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestAKeyOnlyRefers(t *testing.T) {
	o := newPost(t)
	for _, id := range []watchlist.KeyID{"gate", "other", "revoked"} {
		key := watchlist.APIKey{ID: id, SecretHash: "aa", Role: watchlist.RoleSupervisor, Revoked: id == "revoked"}
		o.want(command.OK, command.APIKeyPut{Key: key})
	}
	expect := func(want command.Code, by string, v watchlist.Verdict) {
		t.Helper()
		if got := o.verdict(1, by, v).Code; got != want {
			t.Errorf("%s by %s: %s, want %s", v, by, got, want)
		}
	}
	expect(command.PeopleOnly, "gate", watchlist.VerdictPossible)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	expect(command.PeopleOnly, "revoked", watchlist.VerdictPossible)
	expect(command.PeopleOnly, "gate", watchlist.VerdictConfirmed)
	expect(command.OK, "gate", watchlist.VerdictPossible)
	expect(command.OK, "s1", watchlist.VerdictNotSamePerson)
	expect(command.BadTransition, "other", watchlist.VerdictPossible)
}

func TestSignInsAndUsesOnlyMoveForward(t *testing.T) {
	o := newPost(t)
	signIn := func(hash string, at, want int64) {
		t.Helper()
		o.want(command.OK, command.SessionPut{Session: watchlist.Session{TokenHash: hash, User: "o1", CreatedAt: at, ExpiresAt: 2 * start}})
		if u, err := o.reg.User("o1"); err != nil || u.LastSignInAt != want {
			t.Errorf("after %s the last sign-in is %d, want %d: %v", hash, u.LastSignInAt, want, err)
		}
	}
	signIn("before the upgrade", start, 0)
	o.want(command.OK, command.LevelPut{Version: command.StopsLevel})
	signIn("now", start, start)
	signIn("of a cut-off node", start-5, start)

	o.want(command.OK, command.SessionTouch{TokenHash: "now", At: start})
	o.want(command.OK, command.SessionTouch{TokenHash: "now", At: start - 5})
	if s, err := o.reg.Session("now"); err != nil || s.Terms.ActiveAt != start {
		t.Errorf("last used at %d: %v", s.Terms.ActiveAt, err)
	}
	o.want(command.OK, command.SessionDrop{TokenHash: "now"})
	o.want(command.NotFound, command.SessionTouch{TokenHash: "now", At: start})
}
