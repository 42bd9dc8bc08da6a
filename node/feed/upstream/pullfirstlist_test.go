package upstream_test

import (
	"fmt"
	"strings"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// A first list can take hours on a slow link. Its origin may be restored at any step of it, with all its leaves or with fewer.
func TestFirstListOutlastsANewEpoch(t *testing.T) {
	const listed = feed.FrameLeaves + 4
	entriesAtCut := map[string]uint64{"checkpoint": 0, "key": 0, "frames/0": 0, fmt.Sprint("frames/", feed.FrameLeaves): feed.FrameLeaves}
	for cutAt, taken := range entriesAtCut {
		for _, kept := range []uint64{listed, 5} {
			t.Run(fmt.Sprintf("cut at %s, %d leaves kept", cutAt, kept), func(t *testing.T) {
				t.Parallel()
				l := newLone(t)
				s := l.pair()
				isCut := make(chan struct{})
				s.Do(func(o *feedtest.Origin) {
					for n := range listed {
						o.Put(feedtest.Person("MLI", n), feedtest.Shown)
					}
					stop := l.pullUntil()
					s.Tamper = func(path string, body []byte) []byte {
						if strings.HasPrefix(path, cutAt) {
							l.until("the frame before", func(k registry.Received) bool { return k.Entries == taken })
							stop()
							s.Tamper = nil
							close(isCut)
						}
						return body
					}
				})
				<-isCut

				s.Do(func(o *feedtest.Origin) {
					o.Now += 1000
					o.Reopen(kept)
					o.Put(feedtest.Person("MLI", listed), feedtest.Shown)
				})
				l.pull()

				l.until("the list", func(k registry.Received) bool {
					if k.Quarantine.Reason != "" {
						t.Fatalf("an honest origin is in quarantine: %+v", k.Quarantine)
					}
					return k.VerifiedAt > 0 && k.Entries == kept+1
				})
			})
		}
	}
}
