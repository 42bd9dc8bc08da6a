//go:build e2e

package e2e

import (
	"encoding/json"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// testE2EStatistics: any node tells what all have answered; what one that is cut off holds
// is said to be missing, and is there when it is back.
func testE2EStatistics(t *testing.T, c *clustertest.Cluster) {
	ask := func() (st client.Statistics, all client.StatisticsRow) {
		t.Helper()
		v := newCLI(t, c)
		if err := json.Unmarshal([]byte(v.ok("statistics", "--json", "--server", c.URL(2))), &st); err != nil {
			t.Fatal(err)
		}
		for _, r := range st.Rows {
			if r.AllPosts {
				all = r
			}
		}
		return st, all
	}
	search := func(node, n int) {
		t.Helper()
		for range n {
			body := `{"names":[{"full":"Zerbinetta Wxohalt"}],"purpose":"test","reason":"end-to-end test"}`
			if r := call(t, c, node, "POST", "/v1/match", []byte(body)); r.status != 200 {
				t.Fatalf("match: %d %s", r.status, r.body)
			}
		}
	}
	whole := func() client.StatisticsRow {
		t.Helper()
		for late := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) { // a busy node is left out
			st, all := ask()
			if st.Complete && len(st.Nodes) == c.Len() {
				return all
			}
			if time.Now().After(late) {
				t.Fatalf("%+v", st.Nodes)
			}
		}
	}
	before := whole()
	search(0, 10)
	search(1, 15)
	if after := whole(); after.Searches != before.Searches+25 {
		t.Errorf("25 searches on two nodes: %+v, then %+v", before, after)
	}
	search(1, 10)
	if err := c.Stop(1); err != nil {
		t.Fatal(err)
	}
	st, cut := ask()
	if st.Complete || cut.Searches < 10 || cut.Searches >= before.Searches+35 {
		t.Errorf("with a node cut off: %+v of %+v", cut, st.Nodes)
	}
	v := newCLI(t, c)
	v.has(v.ok("statistics", "--server", c.URL(2)), "MISSING: ", "all posts")
	if err := c.Restart(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	if back := whole(); back.Searches != before.Searches+35 {
		t.Errorf("back again: %+v, at first %+v", back, before)
	}
}
