//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster"
	"vigie/cluster/clustertest"
	"vigie/cluster/registry"
	"vigie/node"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestE2ELostEnd: Senegal's only node burns down and is restored from a backup. Mali's
// running cluster hands in what Senegal had signed since; after the signature for the next
// epoch, Mali goes on and has lost nothing. A photo that somebody in Mali had looked at is back
// too; another one is named as lost.
func TestE2ELostEnd(t *testing.T) {
	t.Parallel()
	at := freeAddr(t)
	n := &neighbours{
		sen:  startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN", Set: map[string]string{"listen.partners": at}}),
		mali: startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: map[string]string{"listen.partners": "127.0.0.1:0"}}),
	}
	n.senV, n.maliV = newCLI(t, n.sen), newCLI(t, n.mali)
	n.senCard, n.senPrint = countrySetup(t, n.sen)
	maliCard, maliPrint := countrySetup(t, n.mali)
	n.senV.ok("partner", "add", maliCard, "--fingerprint", maliPrint)
	n.maliV.ok("partner", "add", n.senCard, "--fingerprint", n.senPrint)
	setPolicy(t, n.sen, "grants:\n  - partner: MLI\n    groups: [identity, documents, templates, photo]\ncaveats: []\n")
	write := func(number int, name string) string {
		t.Helper()
		entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": ["MLI"]`, "DIALLO", strings.ToUpper(name), "O00012345", fmt.Sprintf("LOST%05d", number)).Replace(exampleEntry(t))
		r := call(t, n.sen, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "lost-"+name)
		r.expect(t, http.StatusCreated)
		var w client.EntryWritten
		r.decode(t, &w)
		return w.Id
	}
	changed, gone := write(1, "Sarrxa"), write(2, "Kebbexo")
	n.until(t, "the first entries", "Mamadou Kebbexo", gone, true)

	dir := t.TempDir()
	key, file := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(n.senV.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, n.sen.Stop(0))
	n.senV.ok("backup", "--config", filepath.Join(n.sen.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	looked := bytes.Repeat([]byte{0xff, 0xd8, 7}, 200_000)
	photographed := enrolStopped(t, n.sen, looked, bytes.Repeat([]byte{0xff, 0xd8, 8}, 1000))
	must(t, n.sen.Restart(t.Context(), 0))
	later := write(3, "Ndiayexu")
	call(t, n.sen, 0, "PATCH", "/v1/entries/"+changed, []byte(`{"names":[{"kind":"primary","full":"Ousmane SPECIMENCHANGE"}]}`), "If-Match",
		`"1"`, "Content-Type", "application/merge-patch+json").expect(t, http.StatusOK)
	n.senV.ok("entry", "withdraw", gone, "--reason", "found")
	n.until(t, "a later entry", "Mamadou Ndiayexu", later, true)
	n.until(t, "a change", "Ousmane Specimenchange", changed, true)
	n.until(t, "a withdrawal", "Mamadou Kebbexo", gone, false)
	n.until(t, "an entry with photos", "Aissatou Specimenphoto", photographed, true)
	var there client.Entry
	call(t, n.mali, 0, "GET", "/v1/entries/"+photographed, nil).decode(t, &there)
	if r := call(t, n.mali, 0, "GET", "/v1/entries/"+photographed+"/faces/"+there.Faces[0].Id+"/photo", nil); r.status != http.StatusOK || !bytes.Equal(r.body, looked) {
		t.Fatalf("the photo in Mali: %d, %d bytes", r.status, len(r.body))
	}
	must(t, n.sen.Stop(0))

	v := serveRestored(t, n.senV, file, key, at)
	var p client.Partner
	for deadline := time.Now().Add(patience); !p.Sending.Loss.Asked; time.Sleep(100 * time.Millisecond) {
		p = client.Partner{}
		must(t, json.Unmarshal([]byte(v.ok("partner", "show", "MLI", "--json")), &p))
		if time.Now().After(deadline) {
			t.Fatalf("Mali was not asked: %+v", p.Sending)
		}
	}
	if l := p.Sending.Loss; l.Returned != 3 || l.Photos != 1 || l.Ended != 1 || l.Unclear+l.Newer != 0 || l.Epoch < 2 {
		t.Errorf("what came back: %+v", l)
	}
	v.has(v.ok("partner", "show", "MLI"), "came back on", "3 items as signed, 1 photos, 1 taken off the list")
	v.has(v.ok("country", "returned"), later, "write anew: case", photographed, "nobody gave back (1)", gone, "suspended", "MLI")
	v.has(v.ok("entry", "get", changed), "SPECIMENCHANGE")
	v.has(v.ok("entry", "get", gone), "suspended")
	v.has(v.ok("audit", "list", "--newest", "--json"), "takeBack", later, "missing=case", "off_list", `"photo"`)
	v.samePhoto(photographed, looked)

	certifyCountry(t, v, filepath.Join(filepath.Dir(n.senCard), "country.key"), filepath.Join(dir, "again.txt"))
	var heard client.Partner
	for deadline := time.Now().Add(patience); heard.Receiving.Epoch != p.Sending.Loss.Epoch || heard.Receiving.Behind > 0 || heard.Receiving.Quarantine != ""; time.Sleep(100 * time.Millisecond) {
		if l := n.lead(t, 0, "Mamadou Ndiayexu"); len(l.Candidates) == 0 || l.Candidates[0].EntryId != later {
			t.Fatal("Mali lost an entry on the way")
		}
		heard = client.Partner{}
		must(t, json.Unmarshal([]byte(n.maliV.ok("partner", "show", "SEN", "--json")), &heard))
		if time.Now().After(deadline) {
			t.Fatalf("Mali does not follow the next epoch: %+v", heard.Receiving)
		}
	}
	n.until(t, "the change after all", "Ousmane Specimenchange", changed, true)
	n.until(t, "the withdrawal after all", "Mamadou Kebbexo", gone, false)
	if heard.Receiving.Entries != 3 {
		t.Errorf("Mali holds %d entries", heard.Receiving.Entries)
	}
}

// enrolStopped opens the folder of a cluster's only node, which is stopped, and enrols
// somebody by photos, as the face engine of another build would.
func enrolStopped(t *testing.T, c *clustertest.Cluster, photos ...[]byte) string {
	t.Helper()
	n, err := node.Open(t.Context(), cluster.Config{
		DataDir: filepath.Join(c.Dir(0), "data"), ClusterListen: c.ClusterAddr(0),
	}, node.Options{}, nil)
	must(t, err)
	now := time.Now().UnixMilli()
	e := watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", "0192f0c1-0000-7000-8000-00000000000a"), Category: watchlist.CategorySmuggler, Action: watchlist.ActionLocate, Status: watchlist.StatusActive,
		Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Aissatou SPECIMENPHOTO"}}, LegalBasis: "law", Offence: "offence", CaseReference: "case",
		Issued: now, ReviewBy: now + 1e9, ExpiresAt: now + 1e10, ReleasableTo: []watchlist.Country{"MLI"}, Specimen: true,
	}
	setup, err := registry.Cluster.Get(n.Cluster.Registry())
	must(t, err)
	e.Origin = setup.Origin
	for i, photo := range photos {
		id, err := n.Cluster.Blobs.Put(t.Context(), photo)
		must(t, err)
		v := make([]float32, 128)
		v[i] = 1
		e.Faces = append(e.Faces, watchlist.Face{ID: fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", i), Template: watchlist.EncodeTemplate(v), Model: "another", Photo: id})
	}
	r, err := n.Cluster.Propose(t.Context(), command.New("t", command.EntryPut{Op: command.OpCreate, Entry: e}))
	if err != nil || r.Code != command.OK {
		t.Fatalf("%+v %v", r, err)
	}
	must(t, n.Cluster.Shutdown(t.Context()))
	return string(e.ID)
}

// samePhoto checks the photo of an entry's first face.
func (v *cli) samePhoto(entry string, want []byte) {
	v.t.Helper()
	var e client.Entry
	must(v.t, json.Unmarshal([]byte(v.ok("entry", "get", entry, "--json")), &e))
	if got := v.get("/v1/entries/" + entry + "/faces/" + e.Faces[0].Id + "/photo"); !bytes.Equal(got, want) {
		v.t.Errorf("another photo, of %d bytes", len(got))
	}
}
