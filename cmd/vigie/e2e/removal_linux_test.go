//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// removalWorld is a cluster whose last node has taken two travellers: a hit, and one who waits.
type removalWorld struct {
	*desk
	admin        *cli
	last         int
	hit, waiting string
	// atLast is a supervisor at the last node.
	atLast *cli
}

func newRemovalWorld(t *testing.T, c *clustertest.Cluster) *removalWorld {
	w := &removalWorld{admin: newCLI(t, c), last: c.Len() - 1}
	w.desk = newDesk(t, c, newAccount(t, c, "first.line", "officer", w.last), newAccount(t, c, "second.line", "supervisor", 0))
	w.atLast = newAccount(t, c, "last.line", "supervisor", w.last)
	const other = "Quirinella Wxowait"
	w.enrols(referredName, watchlist.ActionLocate)
	w.enrols(other, watchlist.ActionLocate)
	awaitLevel(t, c)
	w.hit = w.referName()
	taken, _ := w.refer(w.match(w.officer, other))
	w.waiting = taken.Id
	w.awaitTraveller(w.hit)
	w.awaitTraveller(w.waiting)
	w.second.ok("hit", "decide", w.hit, "--verdict", "confirmed", "--ground", "fingerprints")
	w.awaitFiles(0, w.hit)
	w.awaitFiles(1, w.hit)
	w.atLast.until([]string{plantedName}, "hit", "traveller", w.hit)
	return w
}

// awaitFiles waits until a node holds the travellers of these records, and no others.
func (w *removalWorld) awaitFiles(node int, records ...string) {
	w.t.Helper()
	until(w.t, patience, w.c.Name(node)+" holds other travellers", func() bool {
		files, err := filepath.Glob(filepath.Join(w.c.Dir(node), "data", "referrals", "*.*.*"))
		must(w.t, err)
		for _, record := range records {
			if !strings.Contains(strings.Join(files, " "), record) {
				return false
			}
		}
		return len(files) == len(records)
	})
}

// remove tries until the cluster has a leader, and returns what the command says.
func (w *removalWorld) remove(node int) (said string) {
	w.t.Helper()
	until(w.t, patience, "the node is not removed", func() bool {
		code, out, errs := w.admin.run(w.t.Context(), "", "cluster", "remove", w.c.Name(node))
		said = out + errs
		return code == exitOK
	})
	w.admin.lacks(said, "↵")
	return said
}

// startWithoutLeader starts a node that may never get ready, and waits until it answers.
func (w *removalWorld) startWithoutLeader(node int) {
	w.t.Helper()
	soon, cancel := context.WithTimeout(w.t.Context(), time.Second)
	defer cancel()
	_ = w.c.Restart(soon, node)
	until(w.t, patience, "the node does not answer", func() bool {
		_, err := w.c.Status(w.t.Context(), node)
		return err == nil
	})
}

// breakDisks keeps the other nodes from storing a traveller: a file takes the place of their folder.
func (w *removalWorld) breakDisks() (mend func()) {
	swap := func() {
		for node := range w.last {
			folder := filepath.Join(w.c.Dir(node), "data", "referrals")
			must(w.t, unix.Renameat2(unix.AT_FDCWD, folder, unix.AT_FDCWD, filepath.Join(w.c.Dir(node), "aside"), unix.RENAME_EXCHANGE))
		}
	}
	for node := range w.last {
		writeFile(w.t, filepath.Join(w.c.Dir(node), "aside"), nil)
	}
	swap()
	return swap
}

func (w *removalWorld) checkHidden(record string) {
	w.t.Helper()
	said := w.atLast.ok("hit", "traveller", record)
	w.atLast.has(said, "the node that may hold it does not answer")
	w.atLast.lacks(said, plantedName)
}

// TestE2ERemovedNodesEraseTravellers removes a nonvoter, a voter, and the node that is asked. The traveller who waits is passed on.
func TestE2ERemovedNodesEraseTravellers(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	nonvoter, err := c.Admit(t.Context(), "nonvoter")
	must(t, err)
	must(t, c.Restart(t.Context(), nonvoter))
	w := newRemovalWorld(t, c)
	w.awaitFiles(2, w.hit)

	for _, node := range []int{nonvoter, 2} {
		w.admin.has(w.remove(node), "has erased its copies of travellers")
		if files, _ := filepath.Glob(filepath.Join(c.Dir(node), "data", "referrals", "*.*.*")); len(files) > 0 {
			t.Errorf("after the answer, %s still holds %v", c.Name(node), files)
		}
		w.awaitTraveller(w.waiting)
		w.awaitTraveller(w.hit)
	}
	w.checkHidden(w.hit)
	w.admin.has(w.admin.ok("audit", "list", "--newest", "--json"), "travellers=erased")

	w.admin.has(w.remove(0), "has erased its copies of travellers")
	w.awaitFiles(0)
	w.awaitFiles(1, w.hit, w.waiting)
	must(t, c.Stop(2))
	w.admin.fsck(exitOK, filepath.Join(c.Dir(2), "data"))
}

// TestE2EAbsentNodeErasesOnceTold: however a node has left without a handover, it keeps just the only copy of the traveller who waits,
// shows him to nobody, and erases him once he is ruled out.
func TestE2EAbsentNodeErasesOnceTold(t *testing.T) {
	t.Parallel()
	ways := map[string]func(w *removalWorld){
		"removed while off": func(w *removalWorld) {
			w.c.Kill9(w.last)
			w.admin.has(w.remove(w.last), "NOT KNOWN TO BE ERASED", "Start it with its link")
			w.startWithoutLeader(w.last)
		},
		"removed after a failed handover": func(w *removalWorld) {
			mend := w.breakDisks()
			w.admin.has(w.remove(w.last), "STILL HOLDS TRAVELLERS", "enter again those who wait")
			mend()
		},
		"stolen": func(w *removalWorld) { w.admin.ok("cluster", "stolen", w.c.Name(w.last)) },
		"forgotten in a recovery": func(w *removalWorld) {
			must(w.t, w.c.Stop(w.last))
			w.c.Kill9(1)
			must(w.t, w.c.Stop(0))
			args := []string{"recover", "--config", filepath.Join(w.c.Dir(0), "vigie.yaml")}
			var plan recoverReport
			must(w.t, json.Unmarshal([]byte(w.admin.ok(append(args, "--json")...)), &plan))
			w.admin.ok(append(args, "--reason", "the hall burnt down", "--confirm", plan.Confirm, "--keep-access")...)
			must(w.t, w.c.Restart(w.t.Context(), 0))
			w.startWithoutLeader(w.last)
		},
	}
	for name, leave := range ways {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newRemovalWorld(t, startNodes(t, clustertest.Options{Nodes: 3}))
			leave(w)
			w.awaitFiles(w.last, w.waiting)
			w.checkHidden(w.waiting)
			w.awaitFiles(0, w.hit)
			if name == "stolen" {
				return // The report has ended the supervisor's session.
			}
			w.admin.until([]string{"only copy of 1 traveller"}, "status", "--server", w.c.URL(w.last))
			w.second.ok("hit", "decide", w.waiting, "--verdict", "not_same_person", "--ground", "fingerprints")
			w.awaitFiles(w.last)
		})
	}
}
