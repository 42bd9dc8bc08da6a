package fsm_test

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestCopyExpiresAndComesBack: a copy that runs out is noted as expired, until its owner extends it.
func TestCopyExpiresAndComesBack(t *testing.T) {
	for level, want := range map[uint16]watchlist.EndKind{command.LifecycleLevel - 1: "", command.LifecycleLevel: watchlist.EndExpired} {
		p := newPartnered(t)
		p.want(command.OK, command.LevelPut{Version: level})
		e := feedtest.Person("MLI", 1)
		e.ReviewBy, e.ExpiresAt = start+5000, start+5000
		p.mali.Put(e, feedtest.Shown)
		p.want(command.OK, p.parts(p.news()...))
		p.now = start + 5001
		p.want(command.NotFound, command.ReceivedMark{Origin: "GMB"})
		if end, err := p.reg.AlertEnd(e.ID); err != nil || end.Kind != want {
			t.Errorf("level %d notes %+v, %v", level, end, err)
		}
		e.Revision, e.ExpiresAt = e.Revision+1, start+1e9
		p.mali.Put(e, feedtest.Shown)
		p.want(command.OK, p.parts(p.news()...))
		if end, err := p.reg.AlertEnd(e.ID); err != nil || end.Kind != "" {
			t.Errorf("level %d keeps %+v, %v", level, end, err)
		}
	}
}

// TestArrestsAbroad: an arrest lasts while the partner's report tells of custody. The level before sets such a report aside.
func TestArrestsAbroad(t *testing.T) {
	p := newPartnered(t)
	p.want(command.OK, create(1))
	report := watchlist.HitReport{
		ID: "MLI-0192f0c1-0000-8000-8000-000000000007", Entry: entryID(1), At: 5, Officer: "aa", KeepUntil: feedtest.Time + 1e9,
	}
	expect := func(want int) {
		t.Helper()
		p.want(command.OK, p.parts(p.news()...))
		if arrests, err := registry.Arrests.Select(p.reg, entryID(1)); err != nil || len(arrests) != want {
			t.Errorf("%+v, %v; want %d", arrests, err, want)
		}
	}
	tell := func(verdict watchlist.Verdict, measure watchlist.Measure, want int) {
		t.Helper()
		report.Revision, report.Verdict, report.Measure = report.Revision+1, verdict, measure
		p.mali.Hit(&report)
		expect(want)
	}
	p.want(command.OK, command.LevelPut{Version: command.LifecycleLevel - 1})
	tell("confirmed", "arrested", 0)
	p.want(command.OK, command.LevelPut{Version: command.LifecycleLevel})
	tell("confirmed", "arrested", 1)
	tell("confirmed", "released", 0)
	tell("not_same_person", "arrested", 0)
	tell("confirmed", "handed_over", 1)
	p.mali.Withdraw(feed.KindHit, string(report.ID), report.Revision)
	expect(0)
}

func TestAnEntryThatIsErasedBeforeTheKeysOfAnEpochIsWithdrawn(t *testing.T) {
	s := newStaff(t)
	s.shareWithMali()
	s.as("u1", command.OK, command.BorderEpoch{IfEpoch: 1})
	e := s.listed()
	e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "lifted"
	s.as("u1", command.OK, command.EntryPut{Op: command.OpWithdraw, Entry: *e, IfRevision: e.Revision})
	s.as("u1", command.OK, command.Erase{Entries: []watchlist.EntryID{e.ID}, Reason: "by order of the court"})
	keys := *feedKeys("MLI", 1, 1)
	keys.Epoch, keys.Generation = 2, 2
	s.as("node", command.OK, command.FeedRekey{Keys: keys})
	s.as("node", command.OK, command.FeedTick{})
	feeds, err := registry.Feeds.List(s.reg)
	if err != nil || feeds[0].Live != 0 || len(feeds[0].Unpublished) > 0 {
		t.Errorf("the feed still shows %d records, %v", feeds[0].Live, err)
	}
}
