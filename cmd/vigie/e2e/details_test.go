//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/command"
)

// plainEntry is an entry that every release reads, releasable to Mali.
func plainEntry() client.EntryInput {
	now := time.Now()
	return client.EntryInput{
		Category: "smuggler", Action: "locate", Names: []client.Name{{Kind: "primary", Full: "Mamadou DIALLO"}},
		LegalBasis: "specimen", Offence: "specimen", CaseReference: "SPECIMEN", Specimen: true, ReleasableTo: []string{"MLI"},
		Issued: now, ReviewBy: now.AddDate(0, 6, 0), ExpiresAt: now.AddDate(1, 0, 0),
	}
}

// detailedEntry is plainEntry with parents, a warning and a contact.
func detailedEntry() client.EntryInput {
	e := plainEntry()
	e.Parents.Father, e.Warnings, e.Contact = "Specimen Père", []client.SafetyWarning{"armed"}, "DPAF 800 00 00"
	return e
}

func enrolDetailed(t *testing.T, c *clustertest.Cluster) (w client.EntryWritten) {
	t.Helper()
	r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, detailedEntry()), "Idempotency-Key", "detailed-entry")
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
	r := call(t, o.home, 0, "PATCH", "/v1/entries/"+id, []byte(`{"warnings":null}`),
		"If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	if r.status != http.StatusOK {
		t.Fatalf("change: %d %s", r.status, r.body)
	}
	awaitEntry(t, o.post, "the change at the post", id, func(e *client.Entry) bool { return len(e.Warnings) == 0 && e.Contact != "" })
	o.homeV.has(string(call(t, o.home, 0, "GET", "/v1/entries/"+id+"/changes", nil).body), `"field":"warnings"`, `"before":["armed"]`)
}

// pairCountries pairs Senegal with Mali, which may see identities. flags are those of Mali's
// 'vigie partner add'.
func pairCountries(t *testing.T, sen, mali *clustertest.Cluster, flags ...string) {
	t.Helper()
	senCard, senPrint := countrySetup(t, sen)
	maliCard, maliPrint := countrySetup(t, mali)
	newCLI(t, sen).ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	newCLI(t, mali).ok(append([]string{"partner", "add", senCard, "--fingerprint", senPrint}, flags...)...)
	setPolicy(t, sen, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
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
	pairCountries(t, o.home, mali)
	var in client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", "kidira", "--address", o.served, "--json")), &in))
	post := startReleased(t, clustertest.Options{Nodes: 1, Feed: in.Invitation})
	id := enrolDetailed(t, o.home).Id
	setPolicy(t, o.home, "grants:\n  - partner: MLI\n    groups: [identity, objects]\ncaveats: []\n"+
		"services:\n  - service: Douane\n    groups: [documents, objects]\n")
	o.homeV.ok("entry", "edit", id, "--set", `objects=[{"kind":"boat","value":"Specimen"}]`)
	var key client.KeyCreated
	created := newCLI(t, post).ok("key", "create", "desk", "--role", "supervisor", "--service", "Douane", "--json")
	must(t, json.Unmarshal([]byte(created), &key))
	until(t, 4*patience, "a rule that names objects at the older post", func() bool {
		r := call(t, post, 0, "GET", "/v1/entries/"+id, nil, "Authorization", "Bearer "+key.Secret)
		return strings.Contains(string(r.body), `"limited"`)
	})
	for _, c := range []*clustertest.Cluster{mali, post} {
		awaitEntry(t, c, "the entry on the older release", id, func(e *client.Entry) bool { return e.Revision == 2 && e.Contact == "" })
		upgradeNode(t, c, 0)
		awaitEntry(t, c, "the objects after the upgrade", id, func(e *client.Entry) bool { return len(e.Objects) == 1 })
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
	r, err := patiently(t, c, 0, "POST", "/v1/entries", mustJSON(t, plainEntry()), "Idempotency-Key", "plain-entry")
	must(t, err)
	if r.status != http.StatusCreated {
		t.Fatalf("an entry without details during the upgrade: %d %s", r.status, r.body)
	}
	var w client.EntryWritten
	r.decode(t, &w)
	_, err = c.Converge(t.Context(), uint64(w.Index))
	must(t, err)
	r = call(t, c, 0, "POST", "/v1/entries", mustJSON(t, detailedEntry()), "Idempotency-Key", "too-early")
	if r.code() != "upgrade_unfinished" || !strings.Contains(string(r.body), "parents, warnings and contact") {
		t.Errorf("details during the upgrade: %d %s", r.status, r.body)
	}
	upgradeNode(t, c, 1)
	until(t, patience, "the end of the upgrade", func() bool { return clusterStatus(t, c, 0).Reader >= int(command.DetailsReader) })
	_, err = c.Converge(t.Context(), uint64(enrolDetailed(t, c).Index))
	must(t, err)
}

// TestE2EDetailsByCourier: an administrator can state which version a partner without a link reads, as he must for an older one.
func TestE2EDetailsByCourier(t *testing.T) {
	t.Parallel()
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	sen := startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN", Set: set})
	mali := startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: set})
	senV, maliV := newCLI(t, sen), newCLI(t, mali)
	pairCountries(t, sen, mali, "--courier")
	senV.ok("partner", "body-version", "MLI", "1")
	id := enrolDetailed(t, sen).Id
	var carried client.Partner
	carry := func() {
		file := filepath.Join(t.TempDir(), "to-mali.feed")
		senV.until([]string{"as of"}, "partner", "show", "MLI")
		senV.ok("partner", "export", "MLI", file, "--from", strconv.FormatInt(carried.Sending.Size, 10))
		call(t, sen, 0, "GET", "/v1/partners/MLI", nil).decode(t, &carried)
		maliV.ok("partner", "import", file)
	}
	carry()
	awaitEntry(t, mali, "the entry without details", id, func(e *client.Entry) bool { return e.Contact == "" })
	senV.has(senV.ok("partner", "show", "MLI"), "without parents, warnings and contact")
	senV.fails(exitUsage, "the version is 1", "partner", "body-version", "MLI", "9")
	senV.fails(exitFailure, "404", "partner", "body-version", "GMB", "2")
	senV.ok("partner", "body-version", "MLI", "2")
	carry()
	awaitEntry(t, mali, "the details", id, hasDetails)
}
