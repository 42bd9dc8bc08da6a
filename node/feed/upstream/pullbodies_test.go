package upstream_test

import (
	"slices"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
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

// pairWithDetails pairs Mali with Senegal. Mali lists entry 0
// without details and entry 1 with them; Senegal does not pull yet.
func pairWithDetails(t *testing.T, shown sharing.Groups) *loss {
	t.Helper()
	x := &loss{mali: newCountry(t, "MLI"), sen: newLone(t), now: time.Now().UnixMilli()}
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
	feeds, err := registry.Feeds.List(x.mali.reg)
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

// TestDetailsBeforeTheUpgradeAreSetAside: an old log is replayed with the bodies that its release knew.
func TestDetailsBeforeTheUpgradeAreSetAside(t *testing.T) {
	t.Parallel()
	sen := newCountryAt(t, "SEN", command.DetailsLevel-1)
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
	x := pairWithDetails(t, sharing.Core|sharing.Documents)
	x.sen.pull()
	id := feedtest.Person("MLI", 1).ID
	x.awaitCopy("the core", 1, func(e *watchlist.Entry) bool { return e.Parents.Father == "" && e.Contact != "" })
	x.mali.do(command.Disclose{To: "SEN", Entry: id, Groups: sharing.Identity, Reason: "hit"})
	x.sen.until("the disclosure", func(k registry.Received) bool { return k.Disclosed > 0 })
	told, err := registry.DisclosedEntries.Get(x.sen.reg, id)
	must(t, err)
	var d feed.Disclosure
	must(t, command.Unmarshal(told.Parts[0].Disclosure, &d))
	part, err := d.Entry()
	must(t, err)
	if len(part.Names) == 0 || part.Parents.Father != "Specimen Père" {
		t.Errorf("told %+v", part.Parents)
	}
}

// TestDetailsAfterALoss: details come back from a partner that had them, and their removal too.
func TestDetailsAfterALoss(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	x := pairWithDetails(t, feedtest.Shown)
	x.sen.pull()
	x.awaitCopy("the list", 1, hasDetails)
	x.backup = x.mali.records()
	x.put(0, 1, addDetails)
	x.put(1, 1, nil)
	x.awaitCopy("the changes", 1, func(e *watchlist.Entry) bool { return e.Revision == 2 })
	x.mali.restore(x.backup, true)
	x.handedIn()
	for n, want := range []bool{true, false} {
		e, err := x.mali.reg.Entry(feedtest.Person("MLI", n).ID)
		must(t, err)
		if e.Revision != 2 || hasDetails(e) != want {
			t.Errorf("entry %d: revision %d, details %v", n, e.Revision, hasDetails(e))
		}
	}
}
