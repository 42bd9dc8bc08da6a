package staff_test

import (
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/account/staff"
	"vigie/watchlist/command"
)

// country is a home with one account, and two posts with their copies of it.
type country struct {
	now    int64
	user   watchlist.User
	posts  []watchlist.EdgePost
	copies [2]watchlist.User
	heard  [2]int64
}

const kidira, rosso = 0, 1

func newCountry() *country {
	c := &country{now: 1000, posts: []watchlist.EdgePost{{Name: "kidira", JoinedAt: 1}, {Name: "rosso", JoinedAt: 1}}}
	c.change(func(u *watchlist.User) {
		*u = watchlist.User{
			ID: "u1", Login: "chief", Role: watchlist.RoleSupervisor, Post: "Kidira", PasswordHash: "once",
			MustChange: true,
		}
	})
	c.link()
	return c
}

func (c *country) change(edit func(*watchlist.User)) {
	c.now++
	old := c.user
	edit(&c.user)
	staff.Assign(&c.user, staff.Change{Old: old, Posts: c.posts, Now: c.now})
	for i := range c.posts {
		staff.Track(&c.posts[i], &old, &c.user, c.now, command.Level)
	}
}

// link lets each post report, fetch its staff, and acknowledge them.
func (c *country) link() {
	for _, i := range []int{kidira, rosso, kidira, rosso} {
		p, old := &c.posts[i], c.user
		c.now++
		staff.Acknowledge(p, c.heard[i])
		for _, held := range staff.ListHeld(c.copies[i:i+1], nil, nil) {
			staff.TakeReport(p, &c.user, held, c.now, command.Level)
		}
		staff.Track(p, &old, &c.user, c.now, command.Level)
		if len(p.Accounts) > 0 {
			c.copies[i] = staff.MergeCopy(c.copies[i], staff.MakeCopy(&c.user, p.Name))
		}
		c.heard[i] = max(p.AccountsVersion, 1)
	}
}

func (c *country) choose() {
	c.copies[kidira].PasswordHash, c.copies[kidira].MustChange = "chosen", false
}

func (c *country) backUp() (restore func()) {
	user, posts := c.user, slices.Clone(c.posts)
	for i := range posts {
		posts[i].Accounts = slices.Clone(posts[i].Accounts)
	}
	return func() { c.user, c.posts = user, posts }
}

func TestWhichPasswordOpensWhichMachine(t *testing.T) {
	for name, tc := range map[string]struct {
		events []string
		// want has the password that works at home, at Kidira and at Rosso.
		want [3]string
	}{
		"a new account":                      {nil, [3]string{"once", "once", ""}},
		"a password chosen at the post":      {[]string{"choose"}, [3]string{"", "chosen", ""}},
		"a move with a chosen password":      {[]string{"choose", "link", "move"}, [3]string{}},
		"a move that overtakes the choice":   {[]string{"choose", "move"}, [3]string{"once", "", "once"}},
		"a move and a renewal":               {[]string{"choose", "link", "move", "renew"}, [3]string{"new", "", "new"}},
		"a renewal during an outage":         {[]string{"renew", "choose"}, [3]string{"new", "new", ""}},
		"another change during an outage":    {[]string{"choose", "rename"}, [3]string{"", "chosen", ""}},
		"a promotion":                        {[]string{"promote"}, [3]string{}},
		"a promotion after a move":           {[]string{"move", "promote"}, [3]string{}},
		"a promotion and a renewal":          {[]string{"promote", "renew"}, [3]string{"new", "", ""}},
		"a dismissal":                        {[]string{"choose", "disable"}, [3]string{}},
		"a dismissal that is taken back":     {[]string{"choose", "disable", "link", "enable"}, [3]string{"", "chosen", ""}},
		"a dismissal by radio":               {[]string{"radio", "rename"}, [3]string{}},
		"a dismissal after an appointment":   {[]string{"demote", "link", "appoint", "radio"}, [3]string{}},
		"a dismissal before an appointment":  {[]string{"demote", "link", "radio", "appoint"}, [3]string{}},
		"a dismissal after an opening":       {[]string{"disable", "enable", "radio"}, [3]string{}},
		"an opening after a dismissal":       {[]string{"radio", "disable", "enable"}, [3]string{"once", "once", ""}},
		"a replaced post":                    {[]string{"choose", "link", "replace"}, [3]string{"", "chosen", ""}},
		"a restore after a dismissal":        {[]string{"disable", "link", "restore", "rename"}, [3]string{}},
		"a restore, and an explicit opening": {[]string{"disable", "link", "restore", "link", "enable"}, [3]string{"once", "once", ""}},
		"a restore after a renewal":          {[]string{"renew", "link", "choose", "restore"}, [3]string{"", "chosen", ""}},
		"a restored post":                    {[]string{"choose", "link", "restore post"}, [3]string{"", "chosen", ""}},
		"a restored post after a dismissal":  {[]string{"disable", "link", "restore post"}, [3]string{}},
	} {
		c := newCountry()
		copies, heard := c.copies, c.heard
		edit := func(change func(*watchlist.User)) func() { return func() { c.change(change) } }
		events := map[string]func(){
			"choose": c.choose, "link": c.link, "restore": c.backUp(),
			"move":         edit(func(u *watchlist.User) { u.Post = "Rosso" }),
			"renew":        edit(func(u *watchlist.User) { u.PasswordHash, u.MustChange = "new", true }),
			"rename":       edit(func(u *watchlist.User) { u.FullName = "Agent SPECIMEN" }),
			"promote":      edit(func(u *watchlist.User) { u.Role = watchlist.RoleAdministrator }),
			"disable":      edit(func(u *watchlist.User) { u.Disabled = true }),
			"enable":       edit(func(u *watchlist.User) { u.Disabled = false }),
			"demote":       edit(func(u *watchlist.User) { u.Role = watchlist.RoleOfficer }),
			"appoint":      edit(func(u *watchlist.User) { u.Role = watchlist.RoleSupervisor }),
			"radio":        func() { c.copies[kidira].Disabled, c.copies[kidira].DisabledAt = true, c.now+1 },
			"replace":      func() { c.copies[kidira], c.heard[kidira] = watchlist.User{}, 0 },
			"restore post": func() { c.copies, c.heard = copies, heard },
		}
		for _, event := range append(tc.events, "link") {
			events[event]()
		}
		got := [3]string{c.user.PasswordHash, c.copies[kidira].PasswordHash, c.copies[rosso].PasswordHash}
		if c.user.Disabled {
			got[0] = ""
		}
		if got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func TestAnOlderAccountStaysAtHomeUntilSomebodySendsIt(t *testing.T) {
	old := watchlist.User{ID: "u1", Role: watchlist.RoleOfficer, Post: "kidira", PasswordHash: "old"}
	for name, tc := range map[string]struct {
		edit            func(*watchlist.User)
		byOwner, isSent bool
	}{
		"a new name":      {func(u *watchlist.User) { u.FullName = "Agent SPECIMEN" }, false, false},
		"an own password": {func(u *watchlist.User) { u.PasswordHash = "new" }, true, false},
		"a renewal":       {func(u *watchlist.User) { u.PasswordHash = "new" }, false, true},
		"a stated post":   {func(u *watchlist.User) { u.Posting.Add(u.Post) }, false, true},
	} {
		u := old
		tc.edit(&u)
		staff.Assign(&u, staff.Change{Old: old, ByOwner: tc.byOwner, Now: 5})
		if isSent := staff.MakeCopy(&u, "kidira").PasswordHash != ""; isSent != tc.isSent {
			t.Errorf("%s: sent %t", name, isSent)
		}
	}
}

func TestAReportGivesNoRights(t *testing.T) {
	c := newCountry()
	c.change(func(u *watchlist.User) { u.Role = watchlist.RoleOfficer })
	c.link()
	before := c.user
	claim := watchlist.HeldAccount{Account: watchlist.PostAccount{ID: "u1", Staff: true, Role: watchlist.RoleSupervisor, Decides: true}}
	staff.TakeReport(&c.posts[kidira], &c.user, claim, c.now, command.Level)
	claim.PasswordHash, claim.IssuedAt, claim.Account.Disabled = "planted", c.now, true
	staff.TakeReport(&c.posts[rosso], &c.user, claim, c.now, command.Level)
	if c.user != before || c.posts[kidira].Accounts[0].Decides || len(c.posts[rosso].Accounts) > 0 {
		t.Errorf("the reports have changed %+v at %+v", c.user, c.posts)
	}
}

func TestVerdictsOutliveAMoveButNotADismissal(t *testing.T) {
	c := newCountry()
	p := &c.posts[kidira]
	c.change(func(u *watchlist.User) { u.Post = "Rosso" })
	if a := p.Accounts[0]; !a.MayHaveDecided() || !p.HasNotHeard(a) || len(staff.ListOrders(p.Accounts)) > 0 {
		t.Errorf("after the move: %+v", a)
	}
	c.link()
	c.change(func(u *watchlist.User) { u.Disabled = true })
	if a := p.Accounts[0]; a.MayHaveDecided() || p.HasNotHeard(a) {
		t.Errorf("after the dismissal: %+v", a)
	}
}

func TestADismissalReachesThePostOfALostTransfer(t *testing.T) {
	c := newCountry()
	restore := c.backUp()
	c.change(func(u *watchlist.User) { u.Post = "Rosso" })
	c.link()
	restore()
	c.change(func(u *watchlist.User) { u.Disabled = true })
	c.link()
	if held := c.copies[rosso]; !held.Disabled || held.PasswordHash != "" {
		t.Fatalf("Rosso holds %+v", held)
	}
	c.change(func(u *watchlist.User) { u.Disabled, u.Post = false, "Rosso" })
	c.link()
	if held := c.copies[rosso]; held.Disabled || held.PasswordHash == "" {
		t.Errorf("after another transfer, Rosso holds %+v", held)
	}
}

func TestAProvidersAccountAtAPostStaysLocal(t *testing.T) {
	u := watchlist.User{ID: "u1", Login: "chief", Role: watchlist.RoleSupervisor, Post: "kidira", Provider: "https://id.example"}
	local := watchlist.PostAccount{ID: "u1", Login: "chief", Role: u.Role, Decides: true}
	p := watchlist.EdgePost{Name: "kidira", Accounts: []watchlist.PostAccount{local}}
	if staff.Track(&p, &u, &u, 5, command.Level) || p.Accounts[0] != local {
		t.Errorf("the home's account has changed the post's: %+v", p.Accounts)
	}
}
