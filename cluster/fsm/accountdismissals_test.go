package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// addAdministrator makes an account, a key with its role, and with that key one for a register and one for a gate.
func (h *restoredHome) addAdministrator(login string) {
	u := watchlist.User{ID: watchlist.UserID(login), Login: login, Role: watchlist.RoleAdministrator, PasswordHash: "hash"}
	h.want(command.OK, command.UserPut{User: u, Create: true})
	addKey := func(by, name string, role watchlist.Role) {
		key := watchlist.APIKey{ID: watchlist.KeyID(login + name), SecretHash: "hash", Role: role}
		h.node.apply(h.addAs(by, "", nil, command.APIKeyPut{Key: key}))
	}
	addKey(login, "-script", watchlist.RoleAdministrator)
	addKey(login+"-script", "-register", watchlist.RoleKeeper)
	addKey(login+"-script", "-gate", watchlist.RoleOfficer)
}

func (h *restoredHome) setDisabled(id watchlist.UserID, isDisabled bool) {
	u, _ := h.reg.User(id)
	u.Disabled = isDisabled
	h.want(command.OK, command.UserPut{User: u})
}

// TestKeysEndWithTheirMaker: an old log replays as it was, and the upgrade catches up with its dismissals.
func TestKeysEndWithTheirMaker(t *testing.T) {
	h := newHomeWithPosts(t)
	expectEnded := func(when, login string, want bool) {
		t.Helper()
		for name, ends := range map[string]bool{"-script": want, "-register": want, "-gate": false} {
			if key, err := h.reg.APIKey(watchlist.KeyID(login + name)); err != nil || key.Revoked != ends {
				t.Errorf("%s, %s is revoked: %t %v", when, login+name, key.Revoked, err)
			}
		}
	}
	for _, login := range []string{"early", "late", "stayer"} {
		h.addAdministrator(login)
	}
	h.setDisabled("early", true)
	expectEnded("before the upgrade", "early", false)
	h.want(command.OK, command.LevelPut{Version: command.DismissalsLevel})
	expectEnded("after the upgrade", "early", true)
	expectEnded("after the upgrade", "late", false)
	h.setDisabled("late", true)
	h.setDisabled("late", false)
	expectEnded("after a dismissal that was taken back", "late", true)
	expectEnded("after another's dismissal", "stayer", false)
}

func TestWhoAPostSaysWasShutOutGoesOnWaiting(t *testing.T) {
	h := newHomeWithPosts(t)
	h.want(command.OK, command.LevelPut{Version: command.DismissalsLevel})
	h.addAdministrator("chief")
	h.now += 100
	h.lostAt = h.now - 90
	h.want(command.OK, command.StateRestored{From: h.lostAt, HoldsAccess: true})
	h.takeReturn("kidira", nil,
		watchlist.Decision{Topic: watchlist.TopicAccount, Subject: "s2", Revokes: true},
		watchlist.Decision{Topic: watchlist.TopicKey, Subject: "chief-register", Revokes: true})
	h.want(command.Invalid, command.RestoreConfirm{Access: true, Post: "kidira"})
	h.want(command.OK, command.RestoreConfirm{Access: true})
	for id, waits := range map[watchlist.UserID]bool{"s1": false, "s2": true} {
		if u, err := h.reg.User(id); err != nil || u.Unconfirmed != waits {
			t.Errorf("%s waits: %t %v", id, u.Unconfirmed, err)
		}
	}
	for id, waits := range map[watchlist.KeyID]bool{"chief-gate": false, "chief-register": true} {
		if key, err := h.reg.APIKey(id); err != nil || key.Unconfirmed != waits {
			t.Errorf("%s waits: %t %v", id, key.Unconfirmed, err)
		}
	}
	if restoration, _ := registry.LastRestoration.Get(h.reg); restoration.Confirmed {
		t.Error("letting people in has ended the warnings on leads")
	}
}

// TestASnapshotLeavesAWayIn: the provider's administrators wait only if another can have his password reset. An old log replays as it was.
func TestASnapshotLeavesAWayIn(t *testing.T) {
	for _, c := range []struct {
		level           uint16
		hasLocal, waits bool
	}{{command.RestoresLevel, true, false}, {command.DismissalsLevel, true, true}, {command.DismissalsLevel, false, false}} {
		h := newHomeWithPosts(t)
		if c.level > command.RestoresLevel {
			h.want(command.OK, command.LevelPut{Version: c.level})
		}
		if c.hasLocal {
			h.addAdministrator("chief")
		}
		provided := watchlist.User{ID: "head", Login: "head", Role: watchlist.RoleAdministrator, Provider: "https://id.example"}
		h.want(command.OK, command.UserPut{User: provided, Create: true})
		h.want(command.OK, command.StateRestored{Rollback: &command.Rollback{Feed: postFeeds["kidira"], IfEpoch: 1, Epoch: 1}})
		for id, waits := range map[watchlist.UserID]bool{"head": c.waits, "s1": false} {
			if u, err := h.reg.User(id); err != nil || u.Unconfirmed != waits {
				t.Errorf("%+v: %s waits: %t %v", c, id, u.Unconfirmed, err)
			}
		}
	}
}
