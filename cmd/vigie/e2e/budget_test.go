//go:build e2e

package e2e

import (
	"testing"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EBudget: an officer's account that searches far beyond a day's work is stopped, and
// an incident tells of it; others go on.
func TestE2EBudget(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"watch.searches_per_day": "2", "watch.stop_at": "2"}})
	officer, boss := newAccount(t, c, "budget.awa", "officer", 0), newAccount(t, c, "budget.bineta", "administrator", 0)
	search := []string{"match", "name", "Nobody", "Atall", "--purpose", "test", "--reason", "sold"}
	for range 5 {
		officer.ok(search...)
	}
	officer.fails(exitFailure, "429", search...)
	for range 6 {
		boss.ok(search...)
	}
	boss.until([]string{"an account looks through the list"}, "incident", "list")
	boss.has(boss.ok("audit", "list", "--newest"), "denied")
}

// TestE2ELiftStop: a supervisor whose browsing is stopped at two nodes goes on checking travellers
// and deciding on them. An administrator's lift holds at both nodes, and after a restart.
func TestE2ELiftStop(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2, Set: map[string]string{"watch.searches_per_day": "2", "watch.stop_at": "2"}})
	officer, boss := newAccount(t, c, "lift.awa", "officer", 0), newAccount(t, c, "lift.bineta", "administrator", 0)
	h := &hitWorld{t: t, c: c}
	second := newAccount(t, c, "lift.codou", "supervisor", 0)
	wanted, other := h.enrols("Zerbinetta Wxohalt", watchlist.ActionArrest), enrolDetailed(t, c)
	_, err := c.Converge(t.Context(), uint64(other.Index))
	must(t, err)
	search := func(purpose string, node int) []string {
		return []string{"match", "name", "Nobody", "Atall", "--purpose", purpose, "--reason", "lane 3", "--server", c.URL(node)}
	}
	for range 8 {
		officer.ok(search("border_check", 0)...)
	}
	boss.until([]string{"an account looks through the list"}, "incident", "list")
	referred := h.report(officer, h.match(officer, "Zerbinetta Wxohalt"), "possible")
	browseUntilStopped := func(node int) {
		for range 5 {
			second.ok(search("investigation", node)...)
		}
		second.fails(exitFailure, "429", search("investigation", node)...)
	}
	browseUntilStopped(0)
	boss.until([]string{"STOPPED at this node: lift.codou"}, "user", "list", "--server", c.URL(1))
	second.fails(exitFailure, "429", search("investigation", 1)...)
	second.fails(exitFailure, "429", "entry", "list")
	second.fails(exitFailure, "429", "entry", "get", other.Id)
	second.ok(search("border_check", 0)...)
	second.has(second.ok("hit", "list", "--json"), referred.Id)
	second.ok("entry", "get", wanted)
	second.ok("hit", "decide", referred.Id, "--verdict", "not_same_person", "--ground", "fingerprints")

	lift := []string{"user", "lift-stop", "lift.codou", "--reason", "asked to review the list"}
	boss.has(boss.ok("user", "list"), "STOPPED at this node: lift.codou")
	second.fails(exitFailure, "403", lift...)
	boss.fails(exitFailure, "self_change", "user", "lift-stop", "lift.bineta", "--reason", "my own")
	boss.ok(lift...)
	boss.has(boss.ok("audit", "list", "--newest", "--json"), "liftStop", "asked to review the list")
	_, err = c.Converge(t.Context(), 0)
	must(t, err)
	second.ok("entry", "list", "--server", c.URL(1))
	must(t, c.Stop(0))
	must(t, c.Restart(t.Context(), 0))
	browseUntilStopped(0) // the limits are as they were
}

// TestE2EBudgetOfTheCluster: searches that are spread over the members, and stay within the limit at each, open an incident and are
// stopped everywhere, also at a nonvoter, until the ban is lifted.
func TestE2EBudgetOfTheCluster(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2, Set: map[string]string{"watch.searches_per_day": "2", "watch.stop_at": "2"}})
	nonvoter, err := c.Admit(t.Context(), "nonvoter")
	must(t, err)
	must(t, c.Restart(t.Context(), nonvoter))
	officer, other := newAccount(t, c, "spread.awa", "officer", 0), newAccount(t, c, "spread.codou", "officer", 0)
	boss := newAccount(t, c, "spread.bineta", "administrator", 0)
	search := func(node int) []string {
		return []string{"match", "name", "Nobody", "Atall", "--purpose", "test", "--reason", "sold", "--server", c.URL(node)}
	}
	checkStopped := func(node int) {
		boss.until([]string{"STOPPED at this node: spread.awa"}, "user", "list", "--server", c.URL(node))
		officer.fails(exitFailure, "429", search(node)...)
	}
	for _, node := range []int{0, 1, nonvoter} {
		officer.ok(search(node)...)
	}
	boss.until([]string{"an account looks through the list"}, "incident", "list")
	officer.ok(search(0)...)
	officer.ok(search(1)...)
	for _, node := range []int{0, 1, nonvoter} {
		checkStopped(node)
	}
	other.ok(search(nonvoter)...)

	boss.ok("user", "lift-stop", "spread.awa", "--reason", "asked to review the list")
	_, err = c.Converge(t.Context(), 0)
	must(t, err)
	for _, node := range []int{0, 1, nonvoter} {
		officer.ok(search(node)...)
	}
}
