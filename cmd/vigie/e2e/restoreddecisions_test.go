//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
)

// burntHome is a case at the post of a home that is restored from a backup.
type burntHome struct {
	*routeCase
	// centre is a supervisor of the home.
	centre    *cli
	key, file string
}

// newBurntHome runs a home with the post kidira.
func newBurntHome(t *testing.T) *burntHome {
	w, voter := openOwner(t)
	return &burntHome{routeCase: w.beginCase(t, w.addPost("post", "kidira", voter)), centre: voter.supervisor}
}

func (h *burntHome) backUp() {
	h.file, h.key = backUpNode(newCLI(h.t, h.world.owner), h.world.owner)
}

// restore replaces the home, signs its people in again, and tells the post the new address.
func (h *burntHome) restore() {
	must(h.t, h.world.owner.Stop(0))
	address := freeAddr(h.t)
	restored := serveRestored(h.t, newCLI(h.t, h.world.owner), h.file, h.key, address)
	h.admin, h.centre = signInAgain(restored, "list.keeper"), signInAgain(restored, "second.line")
	newCLI(h.t, h.route.at).ok("cluster", "post", "home", address)
	until(h.t, patience, "the post stays silent", func() bool { return !strings.Contains(h.listTasks(), "post_silent") })
}

// signInAgain signs an account of newAccount in at the node that another client talks to.
func signInAgain(at *cli, login string) *cli {
	t := at.t
	var link linkFile
	must(t, json.Unmarshal(readFile(t, at.env["VIGIE_CONTEXT"]), &link))
	dir := t.TempDir()
	v := &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": filepath.Join(dir, "context.json"), "HOME": dir}}
	ca := writeFile(t, filepath.Join(dir, "ca.pem"), []byte(link.CA))
	code, out, errs := v.run(t.Context(), "another long sentence\n", "login", login, "--server", link.Server, "--ca", ca)
	if code != exitOK {
		t.Fatalf("login: exit %d %s %s", code, out, errs)
	}
	return v
}

func (h *burntHome) listTasks() string {
	var status client.ClusterStatus
	must(h.t, json.Unmarshal(h.admin.get("/v1/cluster"), &status))
	var codes []string
	for _, task := range status.RecoveryTasks {
		codes = append(codes, string(task.Code))
	}
	return strings.Join(codes, " ")
}

func (h *burntHome) awaitTasks(want string) {
	h.t.Helper()
	until(h.t, patience, "the tasks are not: "+want, func() bool { return h.listTasks() == want })
}

// clearNamesake lists a person, and gives a traveller of his name a clearance.
func (h *burntHome) clearNamesake() (p wanted, record string) {
	p = h.list(nil)
	record = h.stop(p)
	h.decide(record, "not_same_person")
	h.expectOrder(record, "none")
	h.clearPassport(record)
	h.awaitCleared(p, h.officer)
	return p, record
}

func searchCleared(p wanted) []string {
	return []string{
		"match", "document", clearedPassport, "--name", p.name, "--purpose", "border_check", "--reason", "crossing", "--json",
	}
}

func (h *burntHome) awaitCleared(p wanted, desks ...*cli) {
	for _, v := range desks {
		v.until([]string{`"outcome": "none"`}, searchCleared(p)...)
	}
}

func awaitOrderAt(v *cli, record, order string) string {
	v.t.Helper()
	return v.until([]string{`"order": "` + order + `"`}, "hit", "show", record, "--json")
}

// TestE2ERestoreUndoesNoDecision loses a release, a revocation, an ending and a dismissal from service, and gets them back from a post.
func TestE2ERestoreUndoesNoDecision(t *testing.T) {
	t.Parallel()
	h := newBurntHome(t)
	innocent, lifted := h.list(nil), h.list(nil)
	prisoner := h.arrest(innocent)
	impostor, clearance := h.clearNamesake()
	h.backUp()

	for _, verdict := range []string{"possible", "not_same_person"} {
		h.centre.ok("hit", "decide", prisoner, "--verdict", verdict, "--ground", "fingerprints")
	}
	h.admin.ok("user", "disable", "first.line")
	h.end(lifted, "lifted")
	h.centre.ok("hit", "clear", clearance, "--withdraw", "--reason", "he is the wanted man")
	h.expectOrder(prisoner, "release")
	h.awaitNoLead(lifted)
	h.officer.until([]string{impostor.id, `"outcome": "refer"`}, searchCleared(impostor)...)
	h.restore()

	// The post's word is marked at home, and the post keeps its orders.
	listed := h.admin.until([]string{"The account was disabled"}, "country", "returned")
	h.admin.has(listed, "URGENT: "+innocent.name, "The traveller was ruled out", "by second.line", "URGENT: "+impostor.name,
		"clearance was revoked", lifted.name, "The entry was lifted", "the post's word alone")
	if !strings.HasPrefix(listed, "URGENT: "+innocent.name) {
		t.Errorf("the prisoner does not come first:\n%s", listed)
	}
	h.admin.has(h.admin.ok("status"), "URGENT differences: 4", "vigie country returned")
	h.centre.has(awaitOrderAt(h.centre, prisoner, "check_validity"), "its word alone")
	h.second.has(h.second.until([]string{"The history has a gap"}, "hit", "show", prisoner, "--json"), `"order": "release"`)
	h.centre.has(h.centre.ok(searchCleared(impostor)...), `"unconfirmed": true`, "may have been revoked", "The centre was restored")
	h.officer.lacks(h.officer.ok(searchCleared(impostor)...), `"cleared"`)

	// The disputed clearance is not among those that one act confirms.
	h.admin.ok("cluster", "confirm", "--clearances", "--reason", "asked the second line")
	h.centre.has(h.centre.ok(searchCleared(impostor)...), `"unconfirmed": true`)

	h.admin.ok("cluster", "confirm", "--post", "kidira", "--reason", "called its chief")
	awaitOrderAt(h.centre, prisoner, "release")
	h.centre.lacks(h.centre.ok(searchCleared(impostor)...), `"cleared"`)
	h.admin.has(h.admin.ok("entry", "get", lifted.id, "--json"), `"status": "withdrawn"`, `"end_kind": "lifted"`)
	h.admin.lacks(h.admin.ok("status"), " first.line", "URGENT")
	h.admin.has(h.readCourtFile(prisoner), "Historique incomplet")

	h.admin.ok("cluster", "confirm", "--reason", "checked")
	h.awaitTasks("")
	h.admin.lacks(h.admin.ok("country", "returned"), innocent.name, impostor.name)
	until(t, patience, "the post's leads still tell of the restore", func() bool {
		return !strings.Contains(h.search(impostor), `"restored"`)
	})
}

// TestE2EUnchangedRestoreAsksOneActMore has a prisoner and a clearance on which nobody has decided since the backup.
func TestE2EUnchangedRestoreAsksOneActMore(t *testing.T) {
	t.Parallel()
	h := newBurntHome(t)
	prisoner := h.arrest(h.list(nil))
	namesake, _ := h.clearNamesake()
	h.backUp()
	h.restore()
	h.awaitTasks("accounts keys confirm post_unconfirmed clearances")
	h.officer.until([]string{`"unconfirmed": true`}, searchCleared(namesake)...)
	h.second.until([]string{"The history has a gap", `"order": "act"`}, "hit", "show", prisoner, "--json")
	h.second.has(h.printHandover(prisoner, "en"), "The history has a gap")

	h.admin.ok("cluster", "confirm", "--post", "kidira", "--reason", "called its chief")
	h.admin.ok("cluster", "confirm", "--clearances", "--reason", "asked the second line")
	h.admin.ok("cluster", "confirm", "--reason", "checked")
	h.awaitTasks("")
	h.awaitCleared(namesake, h.officer, h.centre)
	awaitOrderAt(h.centre, prisoner, "act")
}
