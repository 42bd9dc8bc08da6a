package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestPasskeys: a passkey opens sessions of its account alone, and no copy of its
// authenticator does.
func TestPasskeys(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, command.UserPut{User: user("u1", "awa"), Create: true})
	o.want(command.OK, command.UserPut{User: user("u2", "binta"), Create: true})
	key := func(id string, counter uint32) watchlist.Passkey {
		return watchlist.Passkey{ID: []byte(id), PublicKey: []byte("cose"), Name: "tablette", Counter: counter}
	}
	use := func(user watchlist.UserID, id string, counter uint32, token string) command.Body {
		return command.PasskeyUse{ID: []byte(id), Counter: counter, Session: watchlist.Session{TokenHash: token, User: user, ExpiresAt: o.now + 1000}}
	}
	o.want(command.NotFound, command.PasskeyPut{User: "u3", Passkey: key("a", 0)})
	o.want(command.Invalid, command.PasskeyPut{User: "u1", Passkey: watchlist.Passkey{ID: []byte("a")}})
	o.want(command.OK, command.PasskeyPut{User: "u1", Passkey: key("a", 3)})
	o.want(command.Exists, command.PasskeyPut{User: "u1", Passkey: key("a", 3)})
	o.want(command.OK, command.PasskeyPut{User: "u1", Passkey: key("b", 0)})

	o.want(command.NotFound, use("u2", "a", 9, "s0"))
	o.want(command.Exists, use("u1", "a", 3, "s0"))
	o.want(command.OK, use("u1", "a", 5, "s1"))
	o.want(command.Exists, use("u1", "a", 4, "s2")) // the copy
	o.want(command.OK, use("u1", "b", 0, "s3"))     // one that does not count
	o.want(command.OK, use("u1", "b", 0, "s4"))
	for token, there := range map[string]bool{"s0": false, "s1": true, "s2": false, "s3": true} {
		if _, err := o.reg.Session(token); (err == nil) != there {
			t.Errorf("session %s: %v", token, err)
		}
	}
	list, err := o.reg.Passkeys("u1")
	if err != nil || len(list) != 2 || list[0].Counter != 5 || list[0].UsedAt == 0 || list[1].CreatedAt == 0 {
		t.Fatalf("%+v %v", list, err)
	}

	o.want(command.OK, command.PasskeyDrop{User: "u1", ID: []byte("a")})
	o.want(command.NotFound, command.PasskeyDrop{User: "u1", ID: []byte("a")})
	o.want(command.NotFound, use("u1", "a", 9, "s5"))
	o.want(command.OK, command.PasskeyDrop{User: "u1", ID: []byte("b")})
	for i := range watchlist.MaxPasskeys {
		o.want(command.OK, command.PasskeyPut{User: "u1", Passkey: key(string(rune('a'+i)), 0)})
	}
	o.want(command.Invalid, command.PasskeyPut{User: "u1", Passkey: key("z", 0)})
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestProviderAccounts: an account has a password or comes from a provider, never both.
func TestProviderAccounts(t *testing.T) {
	o := newOne(t)
	u := user("u1", "awa")
	u.Provider = "https://id.example"
	o.want(command.Invalid, command.UserPut{User: u, Create: true})
	u.PasswordHash = ""
	o.want(command.OK, command.UserPut{User: u, Create: true})
	u.Provider = ""
	o.want(command.Invalid, command.UserPut{User: u})
}
