package lifecycle

import (
	"testing"

	"vigie/watchlist"
)

// TestNewerOfListAndCopyHolds gives a post a list that has the warrant in force, and a copy that says that it has ended.
func TestNewerOfListAndCopyHolds(t *testing.T) {
	written := HomePlace{Epoch: 5, Index: 100}
	for name, x := range map[string]struct {
		kind watchlist.EndKind
		list HomePlace
		want Order
	}{
		"resumed":                           {"", HomePlace{5, 101}, OrderDecide},
		"suspended":                         {"", HomePlace{5, 99}, OrderRelease},
		"extended":                          {watchlist.EndExpired, HomePlace{5, 101}, OrderDecide},
		"refused, and accepted":             {watchlist.EndLifted, HomePlace{5, 101}, OrderDecide},
		"lifted":                            {watchlist.EndLifted, HomePlace{5, 99}, OrderRelease},
		"resumed after a restore":           {"", HomePlace{6, 20}, OrderDecide},
		"resumed in the time that was lost": {"", HomePlace{4, 900}, OrderDecide},
		"lifted after a restore":            {watchlist.EndLifted, HomePlace{4, 900}, OrderRelease},
		"lifted in the time that was lost":  {watchlist.EndLifted, HomePlace{6, 20}, OrderRelease},
	} {
		t.Run(name, func(t *testing.T) {
			s := newReferral(t)
			listed := s.alert
			s.end(x.kind)
			s.expect(OrderRelease)
			NoteCopy(&s.record, written, ListPlace{HomePlace: x.list})
			s.alert = listed
			s.expect(x.want)
		})
	}
}

func TestPostWithASlowClockResumesNoExpiredEntry(t *testing.T) {
	s := newReferral(t)
	listed := s.alert
	s.end(watchlist.EndExpired)
	s.expect(OrderRelease)
	listed.Entry.ExpiresAt = s.record.EndedAt
	NoteCopy(&s.record, HomePlace{1, 100}, ListPlace{HomePlace: HomePlace{1, 101}})
	s.alert = listed
	s.expect(OrderRelease)
}

// TestCopyInForceDoubtsAnOlderEnding gives a post a copy on a warrant in force, and a list that lacks the entry.
func TestCopyInForceDoubtsAnOlderEnding(t *testing.T) {
	for endsUntil, want := range map[uint64]Order{90: OrderCallOwner, 110: OrderRelease} {
		s := newReferral(t)
		NoteCopy(&s.record, HomePlace{1, 100}, ListPlace{HomePlace{1, 90}, endsUntil})
		s.end("")
		s.alert.DoubtEnd(&s.record, true)
		s.expect(want)
	}
}
