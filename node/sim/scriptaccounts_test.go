package sim

import (
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// playAccount has somebody sign in with a password and a passkey. Once the account is disabled, nothing brings a session back.
func playAccount(s *script) {
	user := s.addUser(watchlist.RoleOfficer, "")
	id := watchlist.UserID(user)
	desk, tablet := newSession("desk", id), newSession("tablet", id)
	hasSignedIn := userHas("sign-in", user, true, func(u watchlist.User) any { return u.LastSignInAt > 0 })
	s.send(user, command.SessionPut{Session: desk}, hasLastUse(desk, 0), hasSignedIn)
	s.send(user, command.SessionTouch{TokenHash: desk.TokenHash, At: 1000}, hasLastUse(desk, 1000))
	s.send(user, command.SessionDrop{TokenHash: desk.TokenHash}, hasLastUse(desk, absent))
	s.demandTwoFactors()

	key := watchlist.Passkey{ID: []byte("key"), PublicKey: []byte("public"), Name: "tablet"}
	hasKey := newFact("passkeys", (*registry.View).Passkeys, id, 1, func(keys []watchlist.Passkey) any { return len(keys) })
	s.send(user, command.PasskeyPut{User: id, Passkey: key}, hasKey)
	s.send(user, command.PasskeyUse{ID: key.ID, Counter: 1, Session: tablet}, hasLastUse(tablet, 0))

	s.disableUser(user, hasLastUse(tablet, absent))
	s.sendFor(command.NotFound, user, command.SessionTouch{TokenHash: tablet.TokenHash, At: 2000}, hasLastUse(tablet, absent))
	s.sendFor(command.NotFound, user, command.SessionPut{Session: desk}, hasLastUse(desk, absent))
}

// playStaffCopies makes the cluster an edge post, whose home sends an account, and disables that one and a local one.
func playStaffCopies(s *script) {
	// The post has no TLS key, so it never dials the address.
	home := watchlist.Home{Feed: nameFeed("kidira", 1), Post: "kidira", Addresses: []string{"127.0.0.1:0"}}
	hasVersions := func(announced, heard int64) fact {
		return fact{"versions of the accounts", []int64{announced, heard}, func(v *registry.View) (any, error) {
			h, err := registry.Home.Get(v)
			return []int64{h.AccountsVersion, h.AccountsHeard}, err
		}}
	}
	s.send(admin, command.HomePut{Home: home}, hasVersions(0, 0))
	home.AccountsVersion, home.TwoFactors = 2, []watchlist.Role{watchlist.RoleAdministrator}
	s.send(admin, command.HomePut{Home: home}, hasVersions(2, 0))

	copied := newUser("copied", watchlist.RoleSupervisor, home.Post)
	s.send(admin, command.HomeStaff{Staff: []watchlist.User{copied}, Version: 1}, hasVersions(2, 1), isDisabled(copied.Login, false))
	local := s.addUser(watchlist.RoleOfficer, home.Post)
	ofCopied, ofLocal := newSession("copied", copied.ID), newSession("local", watchlist.UserID(local))
	s.send(copied.Login, command.SessionPut{Session: ofCopied}, hasLastUse(ofCopied, 0))
	s.send(local, command.SessionPut{Session: ofLocal}, hasLastUse(ofLocal, 0))

	dismissals := command.HomeStaff{
		Staff:   []watchlist.User{{ID: copied.ID, Disabled: true}},
		Orders:  []watchlist.PostAccount{{ID: local, Disabled: true}},
		Version: 2,
	}
	s.send(admin, dismissals, hasVersions(2, 2), isDisabled(copied.Login, true), hasLastUse(ofCopied, absent), hasLastUse(ofLocal, absent))
	s.sendFor(command.Invalid, admin, command.UserPut{User: s.fetchUser(local)})
	e := s.newEntry(0)
	s.sendFor(command.AtHome, admin, command.EntryPut{Op: command.OpCreate, Entry: e}, hasStatus(e.ID, absent))
}

// demandTwoFactors speaks for the last member. That is a spare if there is one, and no fault removes a spare.
func (s *script) demandTwoFactors() {
	demand := command.TwoFactorsPut{Node: s.c.members[len(s.c.members)-1].id, Roles: []watchlist.Role{watchlist.RoleSupervisor}}
	read := func(v *registry.View) (any, error) { return v.TwoFactorDemands() }
	s.send(admin, demand, fact{"demands of two factors", []command.TwoFactorsPut{demand}, read})
}

func newUser(id string, role watchlist.Role, post string) watchlist.User {
	return watchlist.User{ID: watchlist.UserID(id), Login: id, FullName: "Specimen", Role: role, Post: post, PasswordHash: "$argon2id$x"}
}

func newSession(token string, user watchlist.UserID) watchlist.Session {
	return watchlist.Session{TokenHash: token, User: user, ExpiresAt: never, Terms: watchlist.SessionTerms{IsScreen: true}}
}

// addUser creates the script's account of a role, and returns its id.
func (s *script) addUser(role watchlist.Role, post string) string {
	id := fmt.Sprint(role, s.i)
	s.send(admin, command.UserPut{User: newUser(id, role, post), Create: true}, isDisabled(id, false))
	return id
}

func (s *script) fetchUser(id string) watchlist.User {
	return fetch(s, func(v *registry.View) (watchlist.User, error) { return registry.Users.Get(v, watchlist.UserID(id)) })
}

func (s *script) disableUser(id string, facts ...fact) {
	u := s.fetchUser(id)
	u.Disabled = true
	s.send(admin, command.UserPut{User: u}, append(facts, isDisabled(id, true))...)
}

func userHas(part, id string, want any, pick func(watchlist.User) any) fact {
	return newFact(part, registry.Users.Get, watchlist.UserID(id), want, pick)
}

func isDisabled(id string, want bool) fact {
	return userHas("disabling", id, want, func(u watchlist.User) any { return u.Disabled })
}

func hasLastUse(session watchlist.Session, want any) fact {
	return newFact("last use", registry.Sessions.Get, session.TokenHash, want, func(s watchlist.Session) any { return s.Terms.ActiveAt })
}
