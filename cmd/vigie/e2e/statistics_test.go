//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EStatistics checks that one node counts the searches of all. The searches that a node answered while it was cut off are
// reported as missing, and are counted once when it is back.
func TestE2EStatistics(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v := newCLI(t, c)
	search := func(node, count int) {
		t.Helper()
		for range count {
			body := `{"names":[{"full":"Zerbinetta Wxohalt"}],"purpose":"test","reason":"end-to-end test"}`
			call(t, c, node, "POST", "/v1/match", []byte(body)).expect(t, http.StatusOK)
		}
	}
	checkCount := func(want int64, missing ...string) {
		t.Helper()
		var st client.Statistics
		// A node that is busy is reported as missing too, so the question is repeated.
		until(t, patience, "other nodes are missing than expected", func() bool {
			st = client.Statistics{}
			must(t, json.Unmarshal([]byte(v.ok("statistics", "--exact", "--json", "--server", c.URL(2))), &st))
			return len(st.Nodes) == c.Len() && slices.Equal(listMissingNodes(st), missing)
		})
		if got := sumSearches(st); got != want || st.Complete != (len(missing) == 0) {
			t.Errorf("without %v: %d searches, want %d; complete: %t", missing, got, want, st.Complete)
		}
	}
	search(0, 10)
	search(2, 15)
	checkCount(25)

	// A node copies its audit log to the other voters within seconds. Only what it answers while both are down is sure to be missing.
	must(t, c.Stop(0))
	must(t, c.Stop(2))
	search(1, 10)
	must(t, c.Stop(1))
	restartTogether(t, c, 0, 2)
	checkCount(25, c.Name(1))
	v.has(v.ok("statistics", "--server", c.URL(2)), "MISSING: "+c.Name(1), "all posts")

	must(t, c.Restart(t.Context(), 1))
	checkCount(35)
}

func listMissingNodes(st client.Statistics) (names []string) {
	for _, node := range st.Nodes {
		if !node.Complete {
			names = append(names, node.Name)
		}
	}
	return names
}

// sumSearches adds up all periods, since a test may run across the end of a month.
func sumSearches(st client.Statistics) (sum int64) {
	for _, row := range st.Rows {
		if row.AllPosts {
			sum += row.Searches
		}
	}
	return sum
}

func TestE2EFiguresByService(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Authority: "Police"})
	police, customs := newKeyHolder(t, c, "--post", "Rosso"), newKeyHolder(t, c, "--post", "Rosso", "--service", "Douanes")
	for _, who := range []*cli{police, customs, police} {
		searchForNobody(who, c.URL(0))
	}
	v, file := newCLI(t, c), filepath.Join(t.TempDir(), "figures.csv")
	v.ok("statistics", "--exact", "--by-year", "--to", file, "--lang", "fr")
	v.has(string(readFile(t, file)), ";Rosso;Douanes;1;", ";Rosso;Police;2;", ";Tous les postes;Tous les services;3;")
	v.fails(exitUsage, ".xlsx or .csv", "statistics", "--to", "figures.pdf")
}
