package fsm_test

import (
	"slices"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// restoredHome is a home with the posts kidira and diama, whose lost time begins at lostAt.
type restoredHome struct {
	one
	lostAt int64
}

var postFeeds = map[string]string{"kidira": string(toKidira), "diama": "SEN/post/diama/fedcba9876543210"}

func newHomeWithPosts(t *testing.T) *restoredHome {
	o := newPost(t)
	o.want(command.OK, command.LevelPut{Version: command.RestoresLevel})
	kidira, diama := invite("kidira", o.now+1e6), invite("diama", o.now+1e6)
	diama.Post.Feed = postFeeds["diama"]
	kidira.Border = &watchlist.Border{TLSCert: []byte("cert")}
	for _, body := range []command.Body{kidira, joins(kidira), diama, joins(diama)} {
		o.want(command.OK, body)
	}
	return &restoredHome{one: o}
}

func (h *restoredHome) restore() {
	h.now += 10
	h.lostAt = h.now
	h.now += 100
	h.want(command.OK, command.StateRestored{From: h.lostAt})
}

// takeReturn has a post return records, and decisions that s1 took in the lost time.
func (h *restoredHome) takeReturn(post string, records []watchlist.Adjudication, decisions ...watchlist.Decision) {
	part := command.PostReturn{Feed: postFeeds[post], Records: records, IsLast: true}
	for _, d := range decisions {
		d.By, d.At = "s1", h.lostAt+50
		part.Decisions = append(part.Decisions, watchlist.ReturnedDecision{Decision: d})
	}
	h.want(command.OK, part)
}

func (h *restoredHome) listOutcomes() (outcomes []watchlist.ReturnOutcome) {
	all, _ := registry.ReturnedDecisions.List(h.reg)
	for _, r := range all {
		outcomes = append(outcomes, r.Outcome)
	}
	return outcomes
}

// giveVerdicts returns the record of a search at kidira, after a verdict of each account.
func (h *restoredHome) giveVerdicts(verdict watchlist.Verdict, accounts ...string) (a watchlist.Adjudication) {
	for _, by := range accounts {
		f := seen(1, by, verdict)
		f.Encounter.By = "kidira/o1"
		h.now++
		result := h.node.apply(h.addAs(by, "", nil, command.Adjudicate{Findings: []watchlist.Finding{f}}))[0]
		a, _ = h.reg.Adjudication(result.Adjudication)
	}
	return a
}

func (h *restoredHome) readOrder(id watchlist.AdjudicationID) lifecycle.Order {
	a, _ := h.reg.Adjudication(id)
	return lifecycle.Instruct(&a, lifecycle.Alert{}).Order
}

var liftingOfEntry = watchlist.Decision{
	Topic: watchlist.TopicEnding, Subject: string(entryID(1)), Entry: entryID(1), End: watchlist.AlertEnd{Kind: watchlist.EndLifted},
}

func TestReturnedEndingCountsOnceItsPostIsConfirmed(t *testing.T) {
	for name, x := range map[string]struct {
		act     func(*restoredHome)
		status  watchlist.Status
		outcome watchlist.ReturnOutcome
	}{
		"unconfirmed": {func(*restoredHome) {}, watchlist.StatusActive, watchlist.ReturnWaits},
		"another post is confirmed": {
			func(h *restoredHome) { h.want(command.OK, command.RestoreConfirm{Post: "diama"}) }, watchlist.StatusActive,
			watchlist.ReturnWaits,
		},
		"confirmed": {
			func(h *restoredHome) { h.want(command.OK, command.RestoreConfirm{Post: "kidira"}) }, watchlist.StatusWithdrawn,
			watchlist.ReturnApplied,
		},
		"stolen": {
			func(h *restoredHome) { h.want(command.OK, command.TheftReport{Machine: "kidira", IsPost: true}) }, watchlist.StatusActive,
			watchlist.ReturnLeft,
		},
		"written since": {
			func(h *restoredHome) {
				e, _ := h.reg.Entry(entryID(1))
				e = e.Clone()
				e.Contact = "another desk"
				h.want(command.OK, command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: e.Revision})
				h.want(command.OK, command.RestoreConfirm{Post: "kidira"})
			},
			watchlist.StatusActive, watchlist.ReturnOvertaken,
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHomeWithPosts(t)
			h.restore()
			h.takeReturn("kidira", nil, liftingOfEntry)
			x.act(h)
			e, err := h.reg.Entry(entryID(1))
			if err != nil || e.Status != x.status || !slices.Equal(h.listOutcomes(), []watchlist.ReturnOutcome{x.outcome}) {
				t.Errorf("the entry is %s, and the decision %v: %v", e.Status, h.listOutcomes(), err)
			}
		})
	}
}

func TestReturnedWordEnablesNobody(t *testing.T) {
	h := newHomeWithPosts(t)
	leaver, _ := h.reg.User("o1")
	leaver.Disabled = true
	h.want(command.OK, command.UserPut{User: leaver})
	h.restore()
	h.takeReturn("kidira", nil,
		watchlist.Decision{Topic: watchlist.TopicAccount, Subject: "o1"},
		watchlist.Decision{Topic: watchlist.TopicAccount, Subject: "s2", Revokes: true})
	h.want(command.OK, command.RestoreConfirm{Post: "kidira"})
	for _, id := range []watchlist.UserID{"o1", "s2"} {
		if u, err := h.reg.User(id); err != nil || !u.Disabled {
			t.Errorf("%s can sign in: %v", id, err)
		}
	}
}

func TestOnlyItsOwnPostVouchesForAHit(t *testing.T) {
	h := newHomeWithPosts(t)
	hit := h.giveVerdicts(watchlist.VerdictConfirmed, "s1", "s2")
	expect := func(when string, want lifecycle.Order) {
		t.Helper()
		if got := h.readOrder(hit.ID); got != want {
			t.Errorf("%s, the order is %s, not %s", when, got, want)
		}
	}
	expect("before the restore", lifecycle.OrderAct)
	h.restore()
	expect("without a copy", lifecycle.OrderCompareAgain)
	h.takeReturn("diama", []watchlist.Adjudication{hit})
	h.want(command.OK, command.RestoreConfirm{Post: "diama"})
	expect("with another post's copy", lifecycle.OrderCompareAgain)
	h.takeReturn("kidira", []watchlist.Adjudication{hit})
	expect("with the word of its unconfirmed post", lifecycle.OrderCheckValidity)
	h.want(command.OK, command.RestoreConfirm{Post: "kidira"})
	expect("once that post is confirmed", lifecycle.OrderAct)
}

func TestOneActConfirmsTheClearancesThatNoPostDisputes(t *testing.T) {
	for _, isRevoked := range []bool{false, true} {
		h := newHomeWithPosts(t)
		record := h.giveVerdicts(watchlist.VerdictNotSamePerson, "s1")
		salt := make([]byte, watchlist.ClearanceSalt)
		given := watchlist.Clearance{
			Adjudication: record.ID, Salt: salt, Marks: [][]byte{watchlist.MarkDocument(salt, entryID(1), "A123456")}, Reason: "a namesake",
			Until: h.now + 1e6,
		}
		h.node.apply(h.addAs("s1", "", nil, command.Clear{Clearance: given}))
		h.restore()
		isUnconfirmed := func() bool {
			c, err := h.reg.Clearances(entryID(1))
			if err != nil || len(c) != 1 {
				t.Fatalf("%d clearances: %v", len(c), err)
			}
			return c[0].Unconfirmed
		}
		if !isUnconfirmed() {
			t.Error("a restored clearance counts at once")
		}
		if isRevoked {
			h.takeReturn("diama", nil, watchlist.Decision{
				Topic: watchlist.TopicClearance, Subject: string(record.ID), Entry: entryID(1), Revokes: true,
			})
		}
		h.want(command.OK, command.RestoreConfirm{Clearances: true})
		if isUnconfirmed() != isRevoked {
			t.Errorf("a post has returned a revocation: %t; the clearance is unconfirmed: %t", isRevoked, isUnconfirmed())
		}
	}
}
