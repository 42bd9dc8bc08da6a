//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// clockWorld is a home of some voters, with an edge post and a partner, whose clocks a test sets.
type clockWorld struct {
	t                   *testing.T
	home, post, partner *clustertest.Cluster
	machines            []*clockedMachine
	entries             []endingEntry
	// skipped is how far the world's true time is ahead of the test's.
	skipped time.Duration
}

// clockedMachine is a node whose clock is off the true time by offset. Others reach its feeds through link.
type clockedMachine struct {
	cluster *clustertest.Cluster
	node    int
	link    *link
	offset  time.Duration
}

type endingEntry struct {
	id, passport string
	end          time.Time
}

func newClockWorld(t *testing.T, voters int) *clockWorld {
	w, set := &clockWorld{t: t}, map[string]string{"listen.partners": "127.0.0.1:0"}
	w.home = startNodes(t, clustertest.Options{Nodes: voters, Set: set})
	w.partner = startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: set})
	addresses, card := w.setUpCountry(w.home)
	_, partnerCard := w.setUpCountry(w.partner)
	newCLI(t, w.home).ok(append([]string{"partner", "add"}, partnerCard...)...)
	newCLI(t, w.partner).ok(append([]string{"partner", "add"}, card...)...)
	setPolicy(t, w.home, "grants:\n  - partner: MLI\n    groups: [identity, documents]\ncaveats: []\n")
	var invited client.EdgePostInvitation
	out := newCLI(t, w.home).ok(append([]string{"cluster", "post", "add", "kidira", "--json"}, addresses...)...)
	must(t, json.Unmarshal([]byte(out), &invited))
	w.post = startNodes(t, clustertest.Options{Nodes: 1, Feed: invited.Invitation})
	w.machines = append(w.machines, &clockedMachine{cluster: w.post})
	return w
}

// setUpCountry gives each node an address that outlasts restarts. It returns those addresses and the country's card, as arguments.
func (w *clockWorld) setUpCountry(c *clustertest.Cluster) (addresses, card []string) {
	v, dir := newCLI(w.t, c), w.t.TempDir()
	for i := range c.Len() {
		m := &clockedMachine{cluster: c, node: i, link: newLink(w.t)}
		m.link.to(partnerAddr(w.t, c, i))
		w.machines, addresses = append(w.machines, m), append(addresses, "--address", m.link.addr())
	}
	v.ok("country", "key", dir+"/key")
	v.ok(append([]string{"country", "setup", "--name", "Police", "--country-key", dir + "/key.pub"}, addresses...)...)
	certifyCountry(w.t, v, dir+"/key", dir+"/request")
	var made struct{ Fingerprint string }
	must(w.t, json.Unmarshal([]byte(v.ok("partner", "card", dir+"/card", "--json")), &made))
	return addresses, []string{dir + "/card", "--fingerprint", made.Fingerprint}
}

func (w *clockWorld) restart(m *clockedMachine, offset time.Duration) {
	w.t.Logf("%s starts %s off", m.cluster.URL(m.node), offset)
	m.offset = offset
	if restartShifted(w.t, m.cluster, m.node, w.skipped+offset); m.link != nil {
		m.link.to(partnerAddr(w.t, m.cluster, m.node))
	}
}

// enrol writes an entry that ends after some time, and waits until every machine finds it.
func (w *clockWorld) enrol(lasts time.Duration) {
	n := len(w.entries)
	e := endingEntry{passport: fmt.Sprint("A0", 1234567+n*111111), end: time.Now().Add(lasts)}
	var written client.EntryWritten
	call(w.t, w.home, 0, "POST", "/v1/entries", mustJSON(w.t, client.EntryInput{
		Category: "smuggler", Action: "arrest", LegalBasis: "warrant", Offence: "smuggling", CaseReference: fmt.Sprint(n),
		Documents: []client.Document{{Type: "passport", Number: e.passport, Issuer: "SEN"}}, ReleasableTo: []client.Country{"MLI"},
		Issued: time.Now().AddDate(0, 0, -1), ReviewBy: e.end, ExpiresAt: e.end,
	})).decode(w.t, &written)
	if e.id = written.Id; e.id == "" {
		w.t.Fatal("the entry was refused")
	}
	w.entries = append(w.entries, e)
	for _, m := range w.machines {
		until(w.t, 2*patience, "a new entry reaches "+m.cluster.URL(m.node), func() bool { return strings.Contains(w.search(m, e), e.id) })
	}
}

func (w *clockWorld) search(m *clockedMachine, e endingEntry) string {
	probe := `{"documents":[{"type":"passport","number":"` + e.passport + `"}],"purpose":"test","reason":"simulation"}`
	r := call(w.t, m.cluster, m.node, "POST", "/v1/match", []byte(probe))
	if r.status != http.StatusOK {
		w.t.Fatalf("a search at %s: %d %s", m.cluster.URL(m.node), r.status, r.body)
	}
	return string(r.body)
}

// checkSearches wants every valid entry found on every machine, and a doubt named wherever the clock is far ahead.
func (w *clockWorld) checkSearches() {
	for _, m := range w.machines {
		for _, e := range w.entries {
			lead := w.search(m, e)
			isValid := time.Now().Add(w.skipped).Before(e.end)
			if strings.Contains(lead, e.id) != isValid || m.offset > 15*time.Minute && !strings.Contains(lead, `"clock_doubt"`) {
				w.t.Fatalf("%s, %s off, for an entry that ends on %s: %s", m.cluster.URL(m.node), m.offset, e.end, lead)
			}
		}
	}
}

// settle sets all clocks to the true time, and waits until nobody doubts.
func (w *clockWorld) settle(skipped time.Duration) {
	isSkip := skipped != w.skipped
	w.skipped = skipped
	for _, m := range w.machines {
		if m.offset != 0 || isSkip {
			w.restart(m, 0)
		}
	}
	if isSkip && w.home.Len() == 1 { // Only a sole voter needs a person; the others have witnesses.
		newCLI(w.t, w.home).ok("clock", "confirm", time.Now().Add(skipped).UTC().Format(time.DateOnly))
	}
	for _, m := range w.machines {
		until(w.t, 3*patience, "the doubt ends at "+m.cluster.URL(m.node), func() bool {
			return !strings.Contains(w.search(m, w.entries[0]), `"clock_doubt"`)
		})
	}
}

// TestE2EWrongClocks restarts voters, a post and a partner with wrong clocks at random. RAPID_SEED chooses them; 0 draws a seed.
func TestE2EWrongClocks(t *testing.T) {
	const day = 24 * time.Hour
	t.Parallel()
	seed, _ := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "2026"), 10, 64)
	seed, rounds := cmp.Or(seed, rand.Uint64()), 30
	if testing.Short() {
		rounds = 8
	}
	for _, voters := range []int{1, 3} {
		t.Run(fmt.Sprintf("%d voters, seed %d", voters, seed), func(t *testing.T) {
			t.Parallel()
			w, random := newClockWorld(t, voters), rand.New(rand.NewPCG(seed, uint64(voters)))
			for _, lasts := range []time.Duration{2 * time.Hour, 20 * day, 200 * day, 400 * day} {
				w.enrol(lasts)
			}
			w.restart(w.machines[0], 365*day)
			w.checkSearches()
			for round := range rounds {
				offset := []time.Duration{
					3 * time.Minute, 25 * time.Minute, 5 * time.Hour, 25 * time.Hour, 100 * day,
					3000 * day,
				}[random.IntN(6)]
				if offset > time.Hour {
					offset += time.Duration(round) * time.Hour // Clocks that agree are witnesses, so no two are wrong alike.
				} else if offset > 10*time.Minute && round > 0 {
					offset += time.Duration(round) * 13 * time.Minute
				}
				w.restart(w.machines[random.IntN(len(w.machines))], offset*[]time.Duration{-1, 1, 1}[random.IntN(3)])
				if w.checkSearches(); round%4 == 3 {
					w.enrol(300 * day)
					newCLI(t, w.home).run(t.Context(), "", "entry", "erase", "--ended", "--reason", "retention") // refused in doubt
				}
			}
			w.settle(0)
			w.checkSearches()

			w.settle(60 * day)
			w.enrol(300 * day)
			w.checkSearches()
			newCLI(t, w.home).ok("entry", "erase", "--ended", "--reason", "retention")
			for i, e := range w.entries {
				if r := call(t, w.home, 0, "GET", "/v1/entries/"+e.id, nil); (r.status != http.StatusOK) != (i < 2) {
					t.Errorf("60 days on, the entry that ends on %s gives %d", e.end, r.status)
				}
			}
		})
	}
}
