//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// invitePostAt returns the invitation of a post that asks the given address.
func (c *cli) invitePostAt(name, address string) string {
	var invited client.EdgePostInvitation
	must(c.t, json.Unmarshal([]byte(c.ok("cluster", "post", "add", name, "--address", address, "--json")), &invited))
	return invited.Invitation
}

// awaitOneView waits until the given voters list the same posts, each with the whole list, and returns the posts by name.
func (o *outpost) awaitOneView(voters ...int) map[string]client.EdgePost {
	o.t.Helper()
	posts := map[string]client.EdgePost{}
	o.until("one view", func() bool {
		var answers []string
		for _, i := range voters {
			answers = append(answers, string(call(o.t, o.home, i, "GET", "/v1/edge-posts?consistency=local", nil).body))
		}
		var list client.EdgePostList
		must(o.t, json.Unmarshal([]byte(answers[0]), &list))
		for _, p := range list.Items {
			if p.ListCurrentAt.IsZero() || p.VerifiedSize < p.Size {
				return false
			}
			posts[p.Name] = p
		}
		return len(slices.Compact(answers)) == 1
	})
	return posts
}

// TestE2EFleet: a post of this release and one of the last ask different voters. All voters give one view, which outlives the voter
// that was asked. A withdrawal names the post that lacks it, until that post has it.
func TestE2EFleet(t *testing.T) {
	t.Parallel()
	const wanted, phone = "Zerbinetta Wxohalt", "+221 33 000 00 01"
	o := &outpost{t: t, entries: map[string]string{}, link: clustertest.NewLink(t)}
	o.home = startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	o.homeV = newCLI(t, o.home)
	v := o.homeV
	o.enrols(wanted, watchlist.ActionArrest)
	o.link.LeadTo(partnerAddr(t, o.home, 2))
	v.ok("cluster", "post", "add", "kidira", "--address", o.link.Addr(), "--phone", phone)
	o.join() // The second invitation keeps the number.
	startNodes(t, clustertest.Options{Nodes: 1, Feed: v.invitePostAt("diama", partnerAddr(t, o.home, 1))})
	v.fails(exitFailure, "digits", "cluster", "post", "phone", "diama", "ask Awa")
	v.ok("cluster", "post", "phone", "diama", "33 000 00 02")

	o.untilSays(v, "Face model", "cluster", "post", "list") // A post may have its list before it has reported its state.
	before := o.awaitOneView(0, 1, 2)
	if r := before["kidira"].Report; r.Release == "" || r.Model == "" || r.Disk == "" {
		t.Errorf("kidira should report its state: %+v", before)
	}
	for _, problem := range *cmp.Or(before["kidira"].Problems, &[]client.PostProblem{}) {
		r := before["kidira"].Report
		isOfThisMachine := problem.Code == "disk" && (r.Disk == "slow" || r.DiskFreePercent < 10)
		if problem.Code != "nobody_decides" && !isOfThisMachine {
			t.Errorf("a new post has the problem %s", problem.Code)
		}
	}
	v.has(v.ok("cluster", "post", "list"), phone, "33 000 00 02", "Nobody may decide at kidira")
	v.has(v.ok("status"), "2 in trouble", phone)
	v.has(exported(t, o.home, 0), `vigie_edge_post_problem{post="diama",problem="nobody_decides"} 1`, `_disk_free_ratio{post="kidira"}`)

	o.link.Break()
	o.home.Kill9(2)
	withoutVoter := o.awaitOneView(0, 1)
	must(t, o.home.Restart(t.Context(), 2))
	for _, after := range []map[string]client.EdgePost{withoutVoter, o.awaitOneView(0, 1, 2)} {
		if after["kidira"].AskedAt.Before(before["kidira"].AskedAt) || after["kidira"].Report.Release == "" {
			t.Errorf("the last contact is lost: %+v", after["kidira"])
		}
	}

	id := o.entries[wanted]
	_, _, notes := v.run(t.Context(), "", "entry", "withdraw", id, "--kind", "mistaken", "--reason", "another man")
	v.has(notes, "CALL kidira ("+phone)
	o.until("the linked post confirms", func() bool { return !strings.Contains(v.ok("entry", "holders", id), "diama") })
	v.has(v.ok("entry", "holders", id), "CALL kidira ("+phone)
	v.has(v.ok("today"), "DO NOW: Call kidira", phone)
	o.link.LeadTo(partnerAddr(t, o.home, 1))
	o.until("the other post confirms", func() bool {
		return !strings.Contains(v.ok("entry", "holders", id), "CALL") && !strings.Contains(v.ok("today"), "Call kidira")
	})
	if o.finds(wanted) {
		t.Error("the post is no longer named, but still finds the entry")
	}
}
