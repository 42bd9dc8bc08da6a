package main

import (
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/command"
)

// detailedEntry is the example entry with parents, a warning and a contact, releasable to Mali.
func detailedEntry() []byte {
	return []byte(strings.Replace(exampleEntry(time.Now()), `"specimen": true`, `"specimen": true, "releasable_to": ["MLI"],
		"parents": {"father": "Specimen Père"}, "warnings": ["armed"], "contact": "DPAF 800 00 00"`, 1))
}

func enrolDetailed(t *testing.T, c *clustertest.Cluster) (w client.EntryWritten) {
	t.Helper()
	r := call(t, c, 0, "POST", "/v1/entries", detailedEntry(), "Idempotency-Key", "detailed-entry")
	if r.status != http.StatusCreated {
		t.Fatalf("create: %d %s", r.status, r.body)
	}
	r.decode(t, &w)
	return w
}

// awaitEntry waits until the first node of a cluster has an entry that ok accepts.
func awaitEntry(t *testing.T, c *clustertest.Cluster, what, id string, ok func(*client.Entry) bool) {
	t.Helper()
	until(t, 2*patience, what, func() bool {
		var e client.Entry
		r := call(t, c, 0, "GET", "/v1/entries/"+id+"?consistency=local", nil)
		if r.status == http.StatusOK {
			r.decode(t, &e)
		}
		return r.status == http.StatusOK && ok(&e)
	})
}

func hasDetails(e *client.Entry) bool {
	return e.Parents.Father == "Specimen Père" && len(e.Warnings) == 1 && e.Contact == "DPAF 800 00 00"
}

// TestE2EDetails: parents, warnings and contact are kept with their history, and reach an edge post.
func TestE2EDetails(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	id := enrolDetailed(t, o.home).Id
	o.join()
	awaitEntry(t, o.post, "the details at the post", id, hasDetails)
	r := call(t, o.home, 0, "PATCH", "/v1/entries/"+id, []byte(`{"warnings":null}`), "If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	if r.status != http.StatusOK {
		t.Fatalf("change: %d %s", r.status, r.body)
	}
	awaitEntry(t, o.post, "the change at the post", id, func(e *client.Entry) bool { return len(e.Warnings) == 0 && e.Contact != "" })
	o.homeV.has(string(call(t, o.home, 0, "GET", "/v1/entries/"+id+"/changes", nil).body), `"field":"warnings"`, `"before":["armed"]`)
}

// startReleased starts nodes of the last release before reader version 8, whose binary
// VIGIE_RELEASED names.
func startReleased(t *testing.T, opt clustertest.Options) *clustertest.Cluster {
	t.Helper()
	if opt.Binary, opt.Dir = os.Getenv("VIGIE_RELEASED"), t.TempDir(); opt.Binary == "" {
		loudSkip(t, "VIGIE_RELEASED does not name the binary of a release with reader version 7")
	}
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	t.Cleanup(func() { must(t, c.Close()) })
	return c
}

func upgradeNode(t *testing.T, c *clustertest.Cluster, i int) {
	t.Helper()
	must(t, c.Stop(i))
	c.Install(i, vigieBinary(t))
	must(t, c.Restart(t.Context(), i))
}

// TestE2EReleasedRecipients: a partner and an edge post on the older release get an entry without
// the fields that they can't read, and get those by themselves after their upgrade.
func TestE2EReleasedRecipients(t *testing.T) {
	t.Parallel()
	mali := startReleased(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	o := newOutpost(t)
	senCard, senPrint := countrySetup(t, o.home)
	maliCard, maliPrint := countrySetup(t, mali)
	o.homeV.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	newCLI(t, mali).ok("partner", "add", senCard, "--fingerprint", senPrint)
	setPolicy(t, o.home, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
	var in client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", "kidira", "--address", o.served, "--json")), &in))
	post := startReleased(t, clustertest.Options{Nodes: 1, Feed: in.Invitation})
	id := enrolDetailed(t, o.home).Id
	for _, c := range []*clustertest.Cluster{mali, post} {
		awaitEntry(t, c, "the entry on the older release", id, func(e *client.Entry) bool { return len(e.Names) == 1 && e.Contact == "" })
		upgradeNode(t, c, 0)
	}
	awaitEntry(t, mali, "the details at the partner", id, hasDetails)
	awaitEntry(t, post, "the details at the post", id, hasDetails)
}

// TestE2EReleasedMembers: an entry with details is refused while a member runs the older release,
// other entries are not, and the members' states agree throughout.
func TestE2EReleasedMembers(t *testing.T) {
	t.Parallel()
	c := startReleased(t, clustertest.Options{Nodes: 2})
	upgradeNode(t, c, 0)
	plain := strings.ReplaceAll(exampleEntry(time.Now()), "O00012345", "O00054321")
	r, err := patiently(t, c, 0, "POST", "/v1/entries", []byte(plain), "Idempotency-Key", "plain-entry")
	must(t, err)
	var w client.EntryWritten
	r.decode(t, &w)
	_, err = c.Converge(t.Context(), uint64(w.Index))
	must(t, err)
	awaitEntry(t, c, "the plain entry", w.Id, func(*client.Entry) bool { return true })
	r = call(t, c, 0, "POST", "/v1/entries", detailedEntry(), "Idempotency-Key", "too-early")
	if r.code() != "upgrade_unfinished" || !strings.Contains(string(r.body), "parents, warnings and contact") {
		t.Errorf("details during the upgrade: %d %s", r.status, r.body)
	}
	upgradeNode(t, c, 1)
	until(t, patience, "the end of the upgrade", func() bool { return clusterStatus(t, c, 0).Reader >= int(command.DetailsReader) })
	_, err = c.Converge(t.Context(), uint64(enrolDetailed(t, c).Index))
	must(t, err)
}
