//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// exportHit writes a hit's court file, and returns what its verification and its page say. It fails unless the file is whole.
func (c *cli) exportHit(hit string) string {
	c.t.Helper()
	file := filepath.Join(c.t.TempDir(), "dossier.zip")
	c.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1/2026", "--require-complete")
	said := c.ok("audit", "verify", file) + string(readZip(c.t, file)["dossier.html"])
	if strings.Contains(said, "MISSING") || strings.Contains(said, "Incomplet") {
		c.t.Errorf("the file is not whole:\n%s", said)
	}
	return said
}

func (c *cli) countSearches() int64 {
	var st client.Statistics
	must(c.t, json.Unmarshal([]byte(c.ok("statistics", "--exact", "--json")), &st))
	return sumSearches(st)
}

func destroyNode(t *testing.T, c *clustertest.Cluster, i int) {
	c.Kill9(i)
	must(t, os.RemoveAll(filepath.Join(c.Dir(i), "data")))
}

// TestE2ETrailOutlivesItsPost: a voter that the post never asked makes the whole file, also once the post is removed. A post of the
// last release sends no events until it is upgraded, which the export announces.
func TestE2ETrailOutlivesItsPost(t *testing.T) {
	t.Parallel()
	o := &outpost{t: t, entries: map[string]string{}, link: clustertest.NewLink(t)}
	o.home = startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	o.homeV = newCLI(t, o.home)
	o.link.LeadTo(partnerAddr(t, o.home, 2))
	_, hit := confirmWithCentre(o, nil, nil)
	searches := o.postV.countSearches()
	admin := newAccount(t, o.home, "list.keeper", "administrator", 1)
	since := time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	admin.until([]string{"decideAdjudication"}, "audit", "search", "--since", since, "--account", "kidira/second.line")
	destroyNode(t, o.post, 0)
	admin.has(admin.exportHit(hit), "<tr><td>kidira/first.line", "<tr><td>kidira/second.line", "<tr><td>centre.chief")
	o.homeV.ok("cluster", "post", "remove", "kidira")
	admin.has(admin.exportHit(hit), "<tr><td>kidira/first.line")
	if here, there := admin.countSearches(), o.homeV.countSearches(); here != searches || there != searches {
		t.Errorf("the voters count %d and %d searches, the post had %d", here, there, searches)
	}
}

// TestE2ETrailOutlivesItsVoter: the file is whole at another voter, and at one that joins after the loss.
func TestE2ETrailOutlivesItsVoter(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	h := &hitWorld{t, c, newAccount(t, c, "court.awa", "officer", 2), newAccount(t, c, "court.binta", "supervisor", 2), nil}
	entry := h.enrols("Ysolde Wxocourt", watchlist.ActionRefuse)
	hit := h.report(h.officer, h.match(h.officer, "Ysolde Wxocourt"), "confirmed")
	h.waits(2, entry, 1)
	h.second.ok("hit", "decide", hit.Id, "--verdict", "confirmed", "--ground", "fingerprints")
	admin := newAccount(t, c, "court.greffe", "administrator", 0)
	searches := admin.countSearches()
	destroyNode(t, c, 2)
	_, err := c.Leader(t.Context())
	must(t, err)
	want := []string{"<tr><td>court.awa", "<tr><td>court.binta", "read from a copy"}
	admin.has(admin.exportHit(hit.Id), want...)

	admin.ok("cluster", "remove", c.Name(2))
	joined, err := c.Admit(t.Context(), "voter")
	must(t, err)
	must(t, c.Restart(t.Context(), joined))
	until(t, patience, "the new voter has the copy", func() bool {
		copies, _ := filepath.Glob(filepath.Join(c.Dir(joined), "data", "audit-copies", "[^.]*"))
		return len(copies) >= 2
	})
	admin = newAccount(t, c, "court.second", "administrator", joined)
	admin.has(admin.exportHit(hit.Id), want...)
	if got := admin.countSearches(); got != searches || got == 0 {
		t.Errorf("%d searches, want %d", got, searches)
	}
}

// TestE2ETrailIsCheapAndInTheBackup: searches reach the home for few bytes, and outlive both the post and the home.
func TestE2ETrailIsCheapAndInTheBackup(t *testing.T) {
	t.Parallel()
	const burst, maxBursts, maxCost = 40, 3, 400
	o := newOutpost(t)
	o.join()
	o.awaitOneView(0)
	o.finds("Personne Wxonone")
	o.until("a lone search rides on a request for news", func() bool {
		o.enrols("Zerbinetta "+strings.Repeat("Wxo", len(o.entries)+1), watchlist.ActionRefuse)
		o.awaitOneView(0)
		return o.homeV.countSearches() == 1
	})
	countBytes := func() int64 { return int64(o.link.CountDownward()) + o.link.CountUpward() }
	searches := int64(1)
	measureBurst := func() int64 {
		o.until("only the connection for news is open", func() bool { return o.link.CountOpen() == 1 })
		before := countBytes()
		for range burst {
			o.finds("Personne Wxonone")
		}
		searches += burst
		o.until("the searches are at home", func() bool { return o.homeV.countSearches() == searches })
		cost := (countBytes() - before) / burst
		t.Logf("a search costs %d bytes", cost)
		return cost
	}
	// A new post also fetches its staff and reports its accounts, once each. A burst that shares the link with those counts their
	// bytes too, so it is repeated. Every burst pays for a connection of its own.
	cost := measureBurst()
	for tried := 1; cost > maxCost && tried < maxBursts; tried++ {
		cost = measureBurst()
	}
	if cost > maxCost {
		t.Errorf("that is more than %d", maxCost)
	}
	o.homeV.has(strings.Join(strings.Fields(o.homeV.ok("today")), " "), fmt.Sprintf("kidira all %d", searches))
	destroyNode(t, o.post, 0)
	restore := (&disaster{outpost: o}).backUp(o.home.Dir(0))
	destroyNode(t, o.home, 0)
	if got := restore().countSearches(); got != searches {
		t.Errorf("the restored home counts %d searches", got)
	}
}
