//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// region is a home of some voters, with an edge post and a partner, which share their entries.
type region struct {
	t                   *testing.T
	home, post, partner *clustertest.Cluster
	machines            []*machine
	entries             []endingEntry
	// offlineKeys has the file of each country's offline key.
	offlineKeys map[*clustertest.Cluster]string
	// skipped is how far the world's true time is ahead of the test's.
	skipped time.Duration
}

// machine is a node whose clock is off the true time by offset. Others reach its feeds through link.
type machine struct {
	cluster *clustertest.Cluster
	node    int
	link    *clustertest.Link
	offset  time.Duration
}

type endingEntry struct {
	id, passport string
	end          time.Time
}

// newRegion starts the machines. partnerBinary is "" for this release.
func newRegion(t *testing.T, voters int, partnerBinary string) *region {
	w, set := &region{t: t, offlineKeys: map[*clustertest.Cluster]string{}}, map[string]string{"listen.partners": "127.0.0.1:0"}
	w.home = startNodes(t, clustertest.Options{Nodes: voters, Set: set})
	w.partner = startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: set, Binary: partnerBinary})
	addresses, card := w.setUpCountry(w.home)
	_, partnerCard := w.setUpCountry(w.partner)
	newCLI(t, w.home).ok(append([]string{"partner", "add"}, partnerCard...)...)
	newCLI(t, w.partner).ok(append([]string{"partner", "add"}, card...)...)
	setPolicy(t, w.home, "grants:\n  - partner: MLI\n    groups: [identity, documents]\ncaveats: []\n")
	setPolicy(t, w.partner, "grants:\n  - partner: SEN\n    groups: [identity, documents]\ncaveats: []\n")
	var invited client.EdgePostInvitation
	out := newCLI(t, w.home).ok(append([]string{"cluster", "post", "add", "kidira", "--json"}, addresses...)...)
	must(t, json.Unmarshal([]byte(out), &invited))
	w.post = startNodes(t, clustertest.Options{Nodes: 1, Feed: invited.Invitation})
	w.machines = append(w.machines, &machine{cluster: w.post})
	return w
}

// setUpCountry gives each node an address that outlasts restarts. It returns those addresses and the country's card, as arguments.
func (w *region) setUpCountry(c *clustertest.Cluster) (addresses, card []string) {
	v, dir := newCLI(w.t, c), w.t.TempDir()
	for i := range c.Len() {
		m := &machine{cluster: c, node: i, link: clustertest.NewLink(w.t)}
		m.link.LeadTo(partnerAddr(w.t, c, i))
		w.machines, addresses = append(w.machines, m), append(addresses, "--address", m.link.Addr())
	}
	w.offlineKeys[c] = dir + "/key"
	v.ok("country", "key", dir+"/key")
	v.ok(append([]string{"country", "setup", "--name", "Police", "--country-key", dir + "/key.pub"}, addresses...)...)
	certifyCountry(w.t, v, dir+"/key", dir+"/request")
	var made struct{ Fingerprint string }
	must(w.t, json.Unmarshal([]byte(v.ok("partner", "card", dir+"/card", "--json")), &made))
	return addresses, []string{dir + "/card", "--fingerprint", made.Fingerprint}
}

func (w *region) restart(m *machine, offset time.Duration) {
	w.t.Logf("%s starts %s off", m.cluster.URL(m.node), offset)
	m.offset = offset
	if restartShifted(w.t, m.cluster, m.node, w.skipped+offset); m.link != nil {
		m.link.LeadTo(partnerAddr(w.t, m.cluster, m.node))
	}
}

// enrol writes an entry that ends after some time, and waits until every machine finds it.
func (w *region) enrol(lasts time.Duration) { w.enrolAt(w.machines[0], "MLI", lasts) }

func (w *region) enrolAt(owner *machine, releasableTo string, lasts time.Duration) endingEntry {
	n := len(w.entries)
	e := endingEntry{passport: fmt.Sprint("A0", 1234567+n*111111), end: time.Now().Add(lasts)}
	var written client.EntryWritten
	call(w.t, owner.cluster, owner.node, "POST", "/v1/entries", mustJSON(w.t, client.EntryInput{
		Category: "smuggler", Action: "arrest", LegalBasis: "warrant", Offence: "smuggling", CaseReference: fmt.Sprint(n),
		Documents: []client.Document{{Type: "passport", Number: e.passport, Issuer: "SEN"}}, ReleasableTo: []client.Country{releasableTo},
		Issued: time.Now().AddDate(0, 0, -1), ReviewBy: e.end, ExpiresAt: e.end,
	})).decode(w.t, &written)
	if e.id = written.Id; e.id == "" {
		w.t.Fatal("the entry was refused")
	}
	w.entries = append(w.entries, e)
	for _, m := range w.machines {
		until(w.t, 2*patience, "a new entry reaches "+m.cluster.URL(m.node), func() bool { return strings.Contains(w.search(m, e), e.id) })
	}
	return e
}

func (w *region) search(m *machine, e endingEntry) string {
	probe := `{"documents":[{"type":"passport","number":"` + e.passport + `"}],"purpose":"test","reason":"simulation"}`
	r := call(w.t, m.cluster, m.node, "POST", "/v1/match", []byte(probe))
	if r.status != http.StatusOK {
		w.t.Fatalf("a search at %s: %d %s", m.cluster.URL(m.node), r.status, r.body)
	}
	return string(r.body)
}
