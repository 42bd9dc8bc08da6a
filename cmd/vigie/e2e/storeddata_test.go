//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/watchlist/command"
)

// TestReleasedData opens what each release has stored, and compares what users read with what that release showed them. The program's
// clock is set to a minute after the recording, so no certificate, session or entry ever ends.
func TestReleasedData(t *testing.T) {
	t.Parallel()
	forEachRelease(t, func(t *testing.T, release string) {
		t.Parallel()
		a := openArchive(t, filepath.Join(release, "data.tar.gz"))
		for name, want := range a.StateHashes {
			if got := a.replay(name); got != want {
				t.Errorf("%s has the state hash %s, and had %s", name, got, want)
			}
		}
		a.verifyCourtFile()

		restored := a.restoreBackup()
		for _, n := range []*storedNode{a.home, a.post, restored} {
			n.start()
		}
		a.checkAnswers(a.post, a.Post)
		a.isHomeWaiting = a.Level < command.OldestLevel
		a.checkAnswers(a.home, a.Home)
		a.isHomeWaiting = false
		a.checkAnswers(restored, slices.DeleteFunc(slices.Clone(a.Home), func(q storedAnswer) bool { return !isKeptByRestore(q) }))
		restored.kill()

		// The feature level has waited for the follower. The answers stay the same when it rises.
		a.follower.start()
		until(t, patience, "the feature level does not rise", func() bool {
			return a.home.send(a.home.admin, "GET", "/v1/cluster", nil)["reader"] == float64(command.Level)
		})
		a.checkAnswers(a.home, a.Home)
		a.checkAccounts()
		a.checkCourtFile()
		a.checkUnsentWork()
		a.checkCourier()
		a.checkFollower()
		for _, n := range []*storedNode{a.follower, a.post, a.home} {
			n.kill()
		}
		for name := range a.StateHashes {
			a.replay(name)
		}
	})
}

// openedArchive is a release's data.tar.gz, with its nodes at free addresses.
type openedArchive struct {
	storedData
	t                    *testing.T
	dir                  string
	home, follower, post *storedNode
	// partners is where the home serves its post.
	partners string
	// isHomeWaiting tells that the home works as a node that is cut off, until its follower is upgraded.
	isHomeWaiting bool
}

// needsLink matches the differences in what a node offers only while it is connected.
var needsLink = regexp.MustCompile(`\.(current is false|instruction\.can_clear is <nil>), and was true$`)

func (a *openedArchive) path(name string) string { return filepath.Join(a.dir, name) }

func openArchive(t *testing.T, file string) *openedArchive {
	a := &openedArchive{t: t, dir: t.TempDir(), partners: freeAddr(t)}
	runTar(t, "--extract", "--no-same-owner", "--file", file, "--directory", a.dir)
	must(t, json.Unmarshal(readFile(t, a.path("stored.json")), &a.storedData))
	shift := time.Until(a.Killed) + time.Minute
	binary := shiftedBinary(t, shift)
	members := map[string]string{"node1": freeAddr(t), "node2": freeAddr(t)}
	moveNode := func(name, admin string) *storedNode {
		n := &storedNode{t: t, binary: binary, shift: shift, dir: a.path(name), api: freeAddr(t), admin: admin, tokens: a.Tokens}
		host, cluster, moved := storedHosts[name], freeAddr(t), "moved: {}"
		if addr, isMember := members[name]; isMember {
			cluster, moved = addr, "moved: "+string(mustJSON(t, members))
		}
		config := strings.NewReplacer(a.Dir, a.dir, host+storedAPIPort, n.api, host+storedClusterPort, cluster, "moved: {}", moved,
			host+storedPartnersPort, a.partners, `engine: "on"`, `engine: "off"`).Replace(string(readFile(t, n.path("vigie.yaml"))))
		writeFile(t, n.path("vigie.yaml"), []byte(config))
		return n
	}
	a.home, a.follower, a.post = moveNode("node1", "admin"), moveNode("node2", "admin"), moveNode("post", "post.admin")
	return a
}

// replay has 'vigie fsck' check a node, and apply its snapshot and log again. That fails unless it gives the stored state.
func (a *openedArchive) replay(name string) (stateHash string) {
	report := a.home.run("fsck", a.path(name+"/data"))
	if report["replayed"] != true {
		a.t.Errorf("the log of %s was not replayed: %v", name, report)
	}
	return fmt.Sprint(report["state_hash"])
}

// verifyCourtFile verifies the release's file eleven years later, when all its certificates have ended.
func (a *openedArchive) verifyCourtFile() {
	court := &storedNode{t: a.t, dir: a.dir, binary: shiftedBinary(a.t, time.Until(a.Killed.AddDate(11, 0, 0)))}
	a.compare("court.zip", a.CourtFile, court.run("audit", "verify", a.path("court.zip"), "--ca", a.home.path("ca.pem")))
}

func (a *openedArchive) restoreBackup() *storedNode {
	n := *a.home
	n.dir, n.api = a.path("restored"), freeAddr(a.t)
	a.home.run("restore", a.path("backup.vigie"), "--identity", a.path("backup.key"), "--reason", "a test", "--keep-access",
		"--config", n.path("vigie.yaml"), "--data-dir", n.path("data"), "--api", n.api, "--cluster", freeAddr(a.t), withoutFaces)
	return &n
}

// isKeptByRestore selects the list and the accounts. A restore ends all sessions, and has travellers compared again.
func isKeptByRestore(q storedAnswer) bool {
	kept := []string{"/v1/entries", "/v1/documents", "/v1/users", "/v1/sharing-policy", "/v1/imports"}
	return slices.ContainsFunc(kept, func(prefix string) bool { return strings.HasPrefix(q.Path, prefix) })
}

func (a *openedArchive) checkAnswers(n *storedNode, answers []storedAnswer) {
	n.awaitReady()
	for _, q := range answers {
		a.compare(fmt.Sprintf("%s (%s) %s", filepath.Base(n.dir), q.Story, q.Path), q.Answer, n.ask(q))
	}
}

func (a *openedArchive) compare(what string, released, now any) {
	for _, difference := range listDifferences(what+" ", released, now) {
		explains := func(rule changedRule) bool { return a.Level < rule.level && rule.effect.MatchString(difference) }
		if !slices.ContainsFunc(changedRules, explains) && !(a.isHomeWaiting && needsLink.MatchString(difference)) {
			a.t.Error(difference)
		}
	}
}

// checkAccounts signs in with a stored password.
func (a *openedArchive) checkAccounts() {
	a.home.send("", "POST", "/v1/sessions", object{"login": "officer", "password": storedPassword})
	if r := a.home.try("former", "GET", "/v1/me", nil); r.status != http.StatusUnauthorized {
		a.t.Errorf("the session of a disabled account gets %d", r.status)
	}
}

// checkCourtFile makes the prisoner's file anew. It must bear the digests of the page that the release printed.
func (a *openedArchive) checkCourtFile() {
	if chain := a.home.send("auditor", "GET", "/v1/audit/verification", nil); chain["intact"] != true {
		a.t.Errorf("the audit log: %v", chain)
	}
	file := a.home.exportCourtFile(a.Prisoner, a.path("again.zip"))
	said, err := a.home.command("audit", "verify", file, "--ca", a.home.path("ca.pem")).CombinedOutput()
	if err != nil || slices.ContainsFunc(a.Digests, func(digest string) bool { return !strings.Contains(string(said), digest) }) {
		a.t.Errorf("the page had the digests %q, and the court file says (%v):\n%s", a.Digests, err, said)
	}
}

// checkUnsentWork links the post to its home, which then has the verdicts and measures that the release showed at the post.
func (a *openedArchive) checkUnsentWork() {
	a.post.send(a.post.admin, "PUT", "/v1/cluster/home", object{"addresses": []string{a.partners}})
	for path, words := range a.Unsent {
		a.home.as("supervisor").awaitShown(path, words...)
	}
}

// checkCourier reads the file that was on the road. What it brings goes on to the post.
func (a *openedArchive) checkCourier() {
	lists, ends := "/v1/entries/"+a.CourierLists, "/v1/entries/"+a.CourierEnds
	if a.home.shows(lists) || !a.home.shows(ends, `"status":"active"`) {
		a.t.Error("the home knows what the courier has not yet brought")
	}
	a.home.run("partner", "import", a.path("courier.feed"))
	for _, n := range []*storedNode{a.home, a.post} {
		n.awaitShown(lists, `"status":"active"`)
		until(a.t, patience, "the withdrawal does not arrive", func() bool { return !n.shows(ends, `"status":"active"`) })
	}
}

// checkFollower waits until the member that was down has applied the release's log, and has the leader's state.
func (a *openedArchive) checkFollower() {
	a.follower.awaitReady()
	var leader, follower object
	until(a.t, patience, "the follower does not catch up", func() bool {
		leader, follower = a.home.readStamp(), a.follower.readStamp()
		return leader["applied_index"].(float64) == follower["applied_index"].(float64)
	})
	if leader["state_hash"].(string) != follower["state_hash"].(string) {
		a.t.Errorf("the leader has %v, and the follower %v", leader, follower)
	}
}

func (n *storedNode) readStamp() object {
	return n.send(n.admin, "GET", "/v1/cluster", nil)["stamp"].(object)
}
