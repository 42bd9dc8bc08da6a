package feedpull_test

import (
	"testing"

	"vigie/cluster/received"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// An older partner gets the entry without its link, and no partner gets a link to an entry that is kept from it.
func TestLinksCross(t *testing.T) {
	t.Parallel()
	for level, link := range map[uint16]watchlist.EntryID{command.LifecycleReader: "", command.StopsReader: personID(2)} {
		x := pairForEndings(t, level)
		x.mali.do(command.ReaderPut{Version: command.StopsReader})
		x.mali.do(command.FeedBodies{Feed: string(x.feed().ID), Version: received.BodyVersion(level)})
		x.withdrawAs(2, watchlist.EndLifted)
		x.put(20, 0, func(e *watchlist.Entry) { e.ReleasableTo = nil })
		x.put(21, 0, func(e *watchlist.Entry) { e.Person = personID(20) })
		x.put(22, 0, func(e *watchlist.Entry) { e.Person = personID(2) })
		x.tick()
		x.catchUp(false, func() {})
		for n, want := range map[int]watchlist.EntryID{21: "", 22: link} {
			if e, err := x.sen.reg.Entry(personID(n)); err != nil || e.Person != want {
				t.Errorf("level %d, entry %d: %+v, %v", level, n, e, err)
			}
		}
	}
}
