package sim

import (
	"cmp"
	"fmt"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// playPosts has a home admit two edge posts, whose feeds share a log, part and meet again while the other clients write entries.
// One post's machine is then replaced, and the other one's is stolen.
func playPosts(s *script, awaitStops func()) {
	kidira, diama := newPost("kidira", 1), newPost("diama", 2)
	s.admitPost(command.EdgePostPut{Post: kidira, Border: &watchlist.Border{TLSCert: []byte("certificate")}})
	s.setBodies(command.FeedBodies{Feed: kidira.Feed, Version: feed.BodiesV4, IsNew: true})
	s.admitPost(command.EdgePostPut{Post: diama})
	s.setBodies(command.FeedBodies{Feed: diama.Feed, Version: feed.BodiesV5})
	s.setBodies(command.FeedBodies{Feed: kidira.Feed, Version: feed.BodiesV5})
	contacts := []watchlist.PostContact{{Feed: kidira.Feed, At: 1000}}
	hasContact := postHas("contact", kidira, 1000, func(p watchlist.EdgePost) any { return p.Contact.At })
	s.send(admin, command.FeedTick{Contacts: &contacts}, hasContact)
	s.uniteLogs()
	s.send(admin, command.FeedTrim{Feed: kidira.Feed}, isTrimNoted(kidira.Feed, true))
	awaitStops()
	s.send(admin, command.StateRestored{}, hasLogs(2), isWithheld(kidira.Feed, true))
	owesCopies := newFact("debt", readFeed, kidira.Feed, false, func(f *registry.Feed) any { return f.OwesSince != 0 })
	s.send(admin, command.PostReturn{Feed: kidira.Feed, IsLast: true}, owesCopies)
	delete(s.facts, owesCopies.name) // The feed ends later.
	s.send(admin, command.RestoreConfirm{Post: kidira.Name}, isWithheld(kidira.Feed, false))

	phone := command.EdgePostUpdate{Name: diama.Name, Phone: "+221 33 000 00 00"}
	s.send(admin, phone, postHas("phone", diama, phone.Phone, func(p watchlist.EdgePost) any { return p.Phone }))
	s.admitPost(command.EdgePostPut{Post: newPost(diama.Name, 3), Replace: true})
	user := s.staffPost(kidira)
	lacksPassword := userHas("password", user, "", func(u watchlist.User) any { return u.PasswordHash })
	s.send(admin, command.TheftReport{Machine: kidira.Name, IsPost: true}, lacksPassword)
	isRemoved := postHas("removal", diama, true, func(p watchlist.EdgePost) any { return p.RemovedAt > 0 })
	s.send(admin, command.EdgePostDrop{Name: diama.Name}, isRemoved)
	s.send(admin, command.FeedTick{}, hasLogs(0), hasBodies(kidira.Feed, absent), hasBodies(diama.Feed, absent),
		isTrimNoted(kidira.Feed, absent), isWithheld(kidira.Feed, absent))
}

func nameFeed(post string, machine int) string {
	return fmt.Sprintf("%s/post/%s/%016x", origin.Country, post, machine)
}

func newPost(name string, machine int) watchlist.EdgePost {
	return watchlist.EdgePost{Name: name, Feed: nameFeed(name, machine), SPKI: fmt.Sprintf("%064x", machine), EndsAt: never}
}

// newFeedKeys returns the keys with which a feed begins.
func newFeedKeys(id string) command.FeedKeys {
	secret := make([]byte, feed.SecretSize)
	return command.FeedKeys{Feed: id, Epoch: 1, Generation: 1, Content: secret, Salts: secret, Wrapped: []byte(id)}
}

func (s *script) admitPost(invitation command.EdgePostPut) {
	post := invitation.Post
	awaitsMachine := func(p watchlist.EdgePost) any { return p.JoinedAt == 0 || p.Successor != nil }
	s.send(admin, invitation, postHas("invitation", post, true, awaitsMachine))
	join := command.EdgePostJoin{
		Name: post.Name, Invited: post.SPKI, SPKI: post.SPKI,
		Recipient: []byte("key"), Keys: newFeedKeys(post.Feed),
	}
	hasFeed := postHas("feed", post, post.Feed, func(p watchlist.EdgePost) any { return p.Feed })
	s.send(admin, join, postHas("invitation", post, false, awaitsMachine), hasFeed)
}

func (s *script) setBodies(c command.FeedBodies) { s.send(admin, c, hasBodies(c.Feed, c.Version)) }

// uniteLogs moves one of two feeds to the log of the other. The move is refused if a feed is unfinished or has grown meanwhile.
func (s *script) uniteLogs() {
	s.expect(command.FeedBodies{}, hasLogs(2))
	for {
		feeds := fetch(s, func(v *registry.View) ([]registry.Feed, error) { return registry.Feeds.List(v) })
		if s.ctx.Err() != nil {
			s.fail("no feed could be moved to the common log")
			return
		}
		moving := feeds[0]
		if registry.FindCommonLog(feeds, 0).ID == moving.ID {
			moving = feeds[1]
		}
		move := command.FeedRekey{Keys: newFeedKeys(string(moving.ID)), MoveAt: moving.Size}
		move.Keys.Epoch, move.Keys.Generation = 2, 2
		if s.deliver(admin, move).Code == command.OK {
			s.expect(move, hasLogs(1))
			s.c.history.countEffect(nameKind(move))
			return
		}
		time.Sleep(unit(s.c.plan.Profile))
		s.deliver(admin, command.FeedTick{})
	}
}

// staffPost disables a local account of a post, and gives the post an account of the home, whose id it returns.
func (s *script) staffPost(post watchlist.EdgePost) string {
	local := watchlist.PostAccount{ID: "local", Login: "local", FullName: "Specimen", Role: watchlist.RoleOfficer}
	findLocal := func(p watchlist.EdgePost) watchlist.PostAccount {
		return watchlist.FindPostAccount(p.Accounts, local.ID)
	}
	s.send(admin, command.PostAccountsReport{Feed: post.Feed, Accounts: []watchlist.PostAccount{local}},
		postHas("local account", post, local.FullName, func(p watchlist.EdgePost) any { return findLocal(p).FullName }))
	s.send(admin, command.PostAccountPut{Post: post.Name, Account: local.ID, Disabled: true},
		postHas("disabled account", post, true, func(p watchlist.EdgePost) any { return findLocal(p).Disabled }))

	user := s.addUser(watchlist.RoleOfficer, post.Name)
	held := watchlist.HeldAccount{Account: watchlist.PostAccount{ID: user, Role: watchlist.RoleOfficer, Staff: true}, LastSignInAt: 1000}
	s.send(admin, command.StaffReport{Feed: post.Feed, Held: []watchlist.HeldAccount{held}},
		userHas("sign-in", user, held.LastSignInAt, func(u watchlist.User) any { return u.LastSignInAt }))
	s.send(admin, command.StopLift{User: watchlist.UserID(user)},
		userHas("lifted limit", user, true, func(u watchlist.User) any { return u.StopLiftedAt > 0 }))
	return user
}

func postHas(part string, post watchlist.EdgePost, want any, pick func(watchlist.EdgePost) any) fact {
	return newFact(part, (*registry.View).EdgePost, post.Name, want, pick)
}

func readFeed(v *registry.View, id string) (*registry.Feed, error) {
	feeds, err := registry.Feeds.List(v)
	for _, f := range feeds {
		if string(f.ID) == id {
			return &f, err
		}
	}
	return nil, cmp.Or(err, watchlist.ErrNotFound)
}

func hasBodies(id string, want any) fact {
	return newFact("bodies", readFeed, id, want, func(f *registry.Feed) any { return f.BodyVersion() })
}

func isWithheld(id string, want any) fact {
	return newFact("withholding", readFeed, id, want, func(f *registry.Feed) any { return f.UnconfirmedAt > 0 })
}

func isTrimNoted(id string, want any) fact {
	return fact{"trim of " + id, want, func(v *registry.View) (any, error) {
		f, err := readFeed(v, id)
		if err != nil {
			return nil, err
		}
		trim, err := v.FeedTrim(f)
		return trim.At > 0, err
	}}
}

// hasLogs counts the logs that the feeds have between them.
func hasLogs(want int) fact {
	return fact{"logs of the feeds", want, func(v *registry.View) (any, error) {
		feeds, err := registry.Feeds.List(v)
		logs := map[uint64]bool{}
		for _, f := range feeds {
			logs[f.LogID()] = true
		}
		return len(logs), err
	}}
}
