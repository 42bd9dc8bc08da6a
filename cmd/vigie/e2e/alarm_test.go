//go:build e2e

package e2e

import (
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// startBriskNodes starts nodes whose alarm sends a task after two seconds, and its end after twenty.
func startBriskNodes(t *testing.T, nodes int) *clustertest.Cluster {
	return startNodes(t, clustertest.Options{
		Nodes: nodes, Binary: shiftedBinary(t, 0), Env: append(os.Environ(), "TEST_ALARM_ROUND=500ms"),
		Set: map[string]string{"listen.partners": "127.0.0.1:0"},
	})
}

func (v *cli) changeSettings(args ...string) {
	v.t.Helper()
	v.ok(append([]string{"settings", "set", "--reason", "end-to-end test", "--yes"}, args...)...)
}

// openIncident makes a task, and returns how its title begins.
func (v *cli) openIncident() string {
	v.t.Helper()
	return "Incident " + printedCase.FindString(v.ok("incident", "open", "a tablet was lost", "--text", "nothing more is known", "--json"))
}

func awaitLeader(t *testing.T, c *clustertest.Cluster) int {
	t.Helper()
	leader, err := c.Leader(t.Context())
	must(t, err)
	return leader
}

// TestE2EAlarmAcrossLeaders: a silent post, a failed backup, a killed voter and a lost quorum are each mailed once, whoever leads.
func TestE2EAlarmAcrossLeaders(t *testing.T) {
	t.Parallel()
	c, box := startBriskNodes(t, 3), startMailbox(t)
	v := newCLI(t, c)
	o := &outpost{t: t, home: c, homeV: v, entries: map[string]string{}, link: clustertest.NewLink(t)}
	o.enrols(referredName, watchlist.ActionArrest)
	o.link.LeadTo(partnerAddr(t, c, 0))
	o.join()
	o.post.Kill9(0)
	// A post is silent after five minutes, which the voters sleep through.
	for i := range 3 {
		must(t, c.Stop(i))
		c.Install(i, shiftedBinary(t, 10*time.Minute))
	}
	var starting sync.WaitGroup
	for i := range 3 {
		starting.Go(func() { _ = c.Restart(t.Context(), i) })
	}
	starting.Wait()
	_, err := c.Converge(t.Context(), 0)
	must(t, err)

	v.changeSettings("alarm.to=chef@police.example", "alarm.server="+box.addr, "alarm.language=en")
	v.changeSettings("backup.to=" + t.TempDir() + "/unmounted")
	const post, backup = "kidira is silent", "A backup has failed"
	box.await(post)
	box.await(backup)
	// Once a later task is mailed, its sender has replicated what it sent before.
	boss := newAccount(t, c, "alarm.awa", "administrator", 0)
	awaitLaterMail := func() { box.await(boss.openIncident()) }
	awaitLaterMail()

	first := awaitLeader(t, c)
	c.Kill9(first)
	voter := c.Name(first) + " does not answer"
	box.await(voter)
	awaitLaterMail()
	v.ok("cluster", "transfer")
	awaitLaterMail()

	second := awaitLeader(t, c)
	c.Kill9(second)
	quorum := c.Name(3-first-second) + " is cut off, with 1 of 3 voters"
	box.await(quorum)
	must(t, c.Restart(t.Context(), second))
	must(t, c.Restart(t.Context(), first))
	box.await("Ended: " + voter)
	box.await("Ended: " + quorum)
	for words, want := range map[string]int{
		post: 1, backup: 1, voter: 1, quorum: 1, "Ended: " + voter: 1, "Ended: " + quorum: 1, "Ended: " + post: 0, "Ended: " + backup: 0,
	} {
		if got := countNews(box.read(), words); got != want {
			t.Errorf("%q was mailed %d times:\n%s", words, got, box.read())
		}
	}
}

// TestE2EAlarmAfterARestore: a restored country tells the same people of its recovery, and not again of what they have heard.
func TestE2EAlarmAfterARestore(t *testing.T) {
	t.Parallel()
	c, box := startBriskNodes(t, 1), startMailbox(t)
	boss := newAccount(t, c, "alarm.awa", "administrator", 0)
	boss.changeSettings("alarm.to=chef@police.example", "alarm.server="+box.addr, "alarm.language=en")
	incident := boss.openIncident()
	box.await(incident)
	box.await(boss.openIncident()) // By now the cluster knows that the first was sent.
	file, key := backUpNode(newCLI(t, c), c)
	restoreInPlace(t, c, file, key)
	box.await("Recovery: still to do")
	if got := countNews(box.read(), incident); got != 1 {
		t.Errorf("%s was mailed %d times:\n%s", incident, got, box.read())
	}
}

// startRoom starts a receiver of webhooks, and has an administrator add it. It returns what reads all its messages so far.
func startRoom(boss *cli, name string) (read func() string) {
	var mu sync.Mutex
	var got strings.Builder
	room := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		_, _ = io.Copy(&got, r.Body)
	}))
	boss.t.Cleanup(room.Close)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw})
	file := testkit.WriteFile(boss.t, filepath.Join(boss.t.TempDir(), "room.pem"), certificate)
	boss.ok("hit", "webhook", "set", name, room.URL, "--certificates", file)
	return func() string {
		mu.Lock()
		defer mu.Unlock()
		return got.String()
	}
}

// TestE2EAlarmNamesNobody: an arrest and an incident reach the mail and the webhook that asked for them, without a name. The steps of a
// new country are listed, can be left out, and are not sent.
func TestE2EAlarmNamesNobody(t *testing.T) {
	t.Parallel()
	c, box := startBriskNodes(t, 1), startMailbox(t)
	v := newCLI(t, c)
	v.has(v.ok("today"), "SET-UP: Run three servers", "SET-UP: Add a border post", "SET-UP: Give the staff", "SET-UP: Add a partner",
		"SET-UP: Import the list", "SET-UP: Set up the alarm")
	v.fails(exitFailure, "nobody gets the alarm", "alarm", "test")
	boss := newAccount(t, c, "alarm.awa", "administrator", 0)
	readNew, readOld := startRoom(boss, "new"), startRoom(boss, "old")
	v.changeSettings("alarm.to=chef@police.example", "alarm.server="+box.addr, "alarm.language=en",
		"alarm.webhooks=new", "setup.skip=partner")
	box.await("Vigie is running")
	v.has(v.ok("alarm", "test"), "chef@police.example", "webhook new")
	box.await("A test of the alarm")

	h := &hitWorld{t: t, c: c, second: newAccount(t, c, "second.line", "supervisor", 0)}
	entry := h.enrols(referredName, watchlist.ActionArrest)
	h.unmarkSpecimen(entry)
	lead := h.match(h.second, referredName)
	h.report(boss, lead, "confirmed")
	h.second.ok("hit", "follow-up", h.report(h.second, lead, "confirmed").Id, "--measure", "arrested")
	boss.ok("incident", "open", "a file on "+referredName+" was lost", "--text", "nothing more is known")
	for _, words := range []string{"a person was arrested", "must be dealt with"} {
		until(t, patience, "nobody is told that "+words, func() bool {
			return strings.Contains(box.read(), words) && strings.Contains(readNew(), words)
		})
	}
	v.has(readNew(), `"type":"alive"`, `"type":"task.begun"`, `"code":"stop_end_or_keep"`)
	v.lacks(readOld(), "alive", "task.")
	sent := strings.ToLower(box.read() + readNew())
	v.lacks(sent, strings.Fields(strings.ToLower(referredName+" "+entry))...)
	v.lacks(sent, "three servers")
	today := v.ok("today")
	v.has(today, "SET-UP: Run three servers")
	v.lacks(today, "Add a partner", "Give the staff", "Import the list", "Set up the alarm")
	h.second.lacks(h.second.ok("status"), "SET-UP")
}

// TestE2EOfficeOutlivesAVoter: with the voter of its context file killed, the command line reads and writes at another, and says so.
func TestE2EOfficeOutlivesAVoter(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v := newCLI(t, c)
	v.ok("user", "list")
	c.Kill9(0)
	awaitLeader(t, c)
	v.has(v.tell("user", "add", "after.the.death", "--role", "officer"), c.URL(0)+" is not answering. Going on with https://")
	v.until([]string{"DO NOW: " + c.Name(0) + " does not answer"}, "status")
	v.has(v.ok("user", "list"), "after.the.death")
	v.fails(exitFailure, "refused", "status", "--server", c.URL(0))
}
