//go:build e2e

package e2e

import (
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// TestE2EHomeShowsWhoLearntItsAddress moves a home while one post is linked and another is cut off.
func TestE2EHomeShowsWhoLearntItsAddress(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	countrySetup(t, o.home)
	o.join()
	away := newPostWithoutList(o, "fongolembi", "")
	away.link.LeadTo(o.served)
	must(t, away.post.Restart(t.Context(), 0))
	setUp := []string{"country", "setup", "--name", "DPAF", "--address", o.link.Addr(), "--address", away.link.Addr()}
	o.homeV.has(o.homeV.ok(setUp...), "vigie cluster post home ADDRESS")
	o.untilSays(o.homeV, "All addresses of the home are known at fongolembi, kidira", "cluster", "post", "list")
	must(t, away.post.Stop(0))

	moved := clustertest.NewLink(t)
	moved.LeadTo(o.served)
	said := o.homeV.ok(append(setUp, "--address", moved.Addr())...)
	o.homeV.has(said, "vigie partner card", "vigie cluster post list")
	o.homeV.lacks(said, "country request")
	o.homeV.lacks(said, "↵")
	// Without being woken, the post would wait for 50 seconds.
	until(t, 30*time.Second, "the linked post has not learnt the address", func() bool {
		return strings.Contains(o.homeV.ok("cluster", "post", "list"), "are known at kidira.")
	})
	o.homeV.has(o.homeV.ok("cluster", "post", "list"), "fongolembi HAS NOT LEARNT "+moved.Addr()+".")
	o.homeV.has(o.homeV.ok("cluster", "post", "list", "fongolembi", "--json"), `"home_addresses": "missing"`, moved.Addr())
	o.postV.has(o.postV.ok("status"), moved.Addr())
	o.homeV.has(o.homeV.ok(append(setUp, "--new-key")...), "vigie country request FILE")
}
