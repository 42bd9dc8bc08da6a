//go:build e2e

package e2e

import (
	"net/http"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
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
	r.expect(t, http.StatusCreated)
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
	r.expect(t, http.StatusOK)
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
