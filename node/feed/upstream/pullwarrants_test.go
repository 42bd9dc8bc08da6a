package upstream_test

import (
	"testing"

	"vigie/watchlist"
)

// No partner gets a link to an entry that is kept from it.
func TestLinksCross(t *testing.T) {
	t.Parallel()
	x := pairForEndings(t)
	x.withdrawAs(2, watchlist.EndLifted)
	x.put(20, 0, func(e *watchlist.Entry) { e.ReleasableTo = nil })
	x.put(21, 0, func(e *watchlist.Entry) { e.Person = personID(20) })
	x.put(22, 0, func(e *watchlist.Entry) { e.Person = personID(2) })
	x.tick()
	x.catchUp(false, func() {})
	for n, want := range map[int]watchlist.EntryID{21: "", 22: personID(2)} {
		if e, err := x.sen.reg.Entry(personID(n)); err != nil || e.Person != want {
			t.Errorf("entry %d: %+v, %v", n, e, err)
		}
	}
}
