package feedpull_test

import (
	"slices"
	"testing"
	"time"

	"vigie/cluster/feed"
	"vigie/cluster/feed/feedtest"
	"vigie/cluster/registry"
	"vigie/internal/testsize"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

func addDetails(e *watchlist.Entry) {
	e.Parents, e.Contact = watchlist.Parents{Father: "Specimen Père"}, "DPAF, 800 00 00"
	e.Warnings = []watchlist.SafetyWarning{watchlist.WarningArmed}
}

func hasDetails(e *watchlist.Entry) bool {
	var want watchlist.Entry
	addDetails(&want)
	return e.Parents == want.Parents && e.Contact == want.Contact && slices.Equal(e.Warnings, want.Warnings)
}

// pairAt pairs Mali, at the newest reader version, with Senegal at another. Mali lists entry 0
// without details and entry 1 with them; Senegal does not pull yet.
func pairAt(t *testing.T, reader uint16, shown sharing.Groups) *loss {
	t.Helper()
	x := &loss{mali: newCountry(t, "MLI"), sen: newLone(t), now: time.Now().UnixMilli()}
	x.mali.do(command.ReaderPut{Version: command.DetailsReader})
	x.sen.do(command.ReaderPut{Version: reader})
	_, addr := x.mali.serve()
	card := x.mali.border("MLI", addr)
	x.mali.add("MLI", x.sen.border("SEN"))
	grant := sharing.Grant{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: shown}
	x.mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{grant}}})
	x.put(0, 0, nil)
	x.put(1, 0, addDetails)
	x.tick()
	x.sen.add("SEN", card)
	return x
}

func (x *loss) feed() registry.Feed {
	x.mali.t.Helper()
	feeds, err := x.mali.reg.Feeds()
	must(x.mali.t, err)
	return feeds[0]
}

// awaitCopy does the work of Mali's keeper until Senegal has a copy of entry n that ok accepts.
func (x *loss) awaitCopy(what string, n int, ok func(*watchlist.Entry) bool) registry.Received {
	x.sen.t.Helper()
	return x.sen.until(what, func(registry.Received) bool {
		if x.feed().Walk != "" {
			x.tick()
		}
		e, err := x.sen.reg.Entry(feedtest.Person("MLI", n).ID)
		return err == nil && ok(e)
	})
}

// TestDetailsFollowTheRecipient: a partner that can't read parents, warnings and contact gets the
// entry without them, gets them after its upgrade, and has the entry again after going back.
func TestDetailsFollowTheRecipient(t *testing.T) {
	t.Parallel()
	x := pairAt(t, command.DetailsReader-1, feedtest.Shown)
	plain := func(e *watchlist.Entry) bool { return !e.HasDetails() }
	stop := x.sen.pullUntil()
	x.awaitCopy("the entry without details", 1, plain)
	stop()
	beforeUpgrade, size := x.sen.records(), x.feed().Size

	x.sen.do(command.ReaderPut{Version: command.DetailsReader})
	stop = x.sen.pullUntil()
	x.awaitCopy("the details", 1, hasDetails)
	stop()
	if got := x.feed().Size - size; got != 1 {
		t.Errorf("%d new leaves, though one entry has details", got)
	}

	x.sen.restore(beforeUpgrade, false)
	x.put(2, 0, addDetails)
	x.sen.pull()
	x.awaitCopy("a later entry without details", 2, plain)
	if k := x.awaitCopy("the earlier entry", 1, plain); k.Aside != 0 || k.Entries != 3 || k.Quarantine.Reason != "" {
		t.Errorf("after going back: %d entries, %d set aside, %+v", k.Entries, k.Aside, k.Quarantine)
	}
}

// TestDetailsBeforeTheUpgradeAreSetAside: while a member may run an older release, every member
// treats version 2 of the bodies as that release does.
func TestDetailsBeforeTheUpgradeAreSetAside(t *testing.T) {
	t.Parallel()
	sen := newLone(t)
	sen.do(command.ReaderPut{Version: command.DetailsReader - 1})
	s := sen.pair()
	s.Do(func(o *feedtest.Origin) {
		e := feedtest.Person("MLI", 1)
		addDetails(e)
		o.Put(e, feedtest.Shown)
		o.Put(feedtest.Person("MLI", 2), feedtest.Shown)
	})
	sen.pull()
	if k := sen.holds(s, 1); k.Aside != 1 || k.AsideLast.Reason != string(feed.UnfitRecord) {
		t.Errorf("%d set aside: %+v", k.Aside, k.AsideLast)
	}
}

// TestParentsAreDisclosedWithTheIdentity: a disclosure opens the leaf in the version of the bodies
// that the partner holds.
func TestParentsAreDisclosedWithTheIdentity(t *testing.T) {
	t.Parallel()
	for reader, father := range map[uint16]string{command.DetailsReader - 1: "", command.DetailsReader: "Specimen Père"} {
		x := pairAt(t, reader, sharing.Core|sharing.Documents)
		x.sen.pull()
		id := feedtest.Person("MLI", 1).ID
		x.awaitCopy("the core", 1, func(e *watchlist.Entry) bool { return e.Parents.Father == "" && (e.Contact == "") == (father == "") })
		x.mali.do(command.Disclose{To: "SEN", Entry: id, Groups: sharing.Identity, Reason: "hit"})
		x.sen.until("the disclosure", func(k registry.Received) bool { return k.Disclosed > 0 })
		told, err := x.sen.reg.Disclosed(id)
		must(t, err)
		var d feed.Disclosure
		must(t, command.Unmarshal(told.Parts[0].Disclosure, &d))
		part, err := d.Entry()
		must(t, err)
		if len(part.Names) == 0 || part.Parents.Father != father {
			t.Errorf("reader %d was told %+v", reader, part.Parents)
		}
	}
}

// TestDetailsAfterALoss: details come back from a partner that had them, and their removal too. A
// partner that never had them erases none.
func TestDetailsAfterALoss(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
	t.Parallel()
	for reader, carried := range map[uint16]bool{command.DetailsReader - 1: false, command.DetailsReader: true} {
		x := pairAt(t, reader, feedtest.Shown)
		x.sen.pull()
		x.awaitCopy("the list", 1, func(e *watchlist.Entry) bool { return hasDetails(e) == carried })
		x.backup = x.mali.records()
		x.put(0, 1, addDetails)
		x.put(1, 1, nil)
		x.awaitCopy("the changes", 1, func(e *watchlist.Entry) bool { return e.Revision == 2 })
		x.mali.restore(x.backup, true)
		x.handedIn()
		for n, want := range []bool{carried, !carried} {
			e, err := x.mali.reg.Entry(feedtest.Person("MLI", n).ID)
			must(t, err)
			if e.Revision != 2 || hasDetails(e) != want {
				t.Errorf("reader %d, entry %d: revision %d, details %v", reader, n, e.Revision, hasDetails(e))
			}
		}
	}
}
