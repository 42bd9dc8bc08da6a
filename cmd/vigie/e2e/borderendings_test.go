//go:build e2e

package e2e

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

const borderLegalBasis = "Specimen Act 12"

func describeMali() clustertest.Options { return describeCountry("MLI") }

// listOwner is a country that lists people for its partner. holders are the clusters that get its entries.
type listOwner struct {
	t       *testing.T
	c       *clustertest.Cluster
	partner string
	holders []*clustertest.Cluster
}

func (o *listOwner) write(path string, body any) (w client.EntryWritten) {
	o.t.Helper()
	r := call(o.t, o.c, 0, "POST", path, mustJSON(o.t, body), "Idempotency-Key", rand.Text())
	if r.status >= http.StatusMultipleChoices {
		o.t.Fatalf("%s: %d %s", path, r.status, r.body)
	}
	r.decode(o.t, &w)
	return w
}

// enrol lists a person for arrest, and waits until the holders have the entry.
func (o *listOwner) enrol(name string) string {
	o.t.Helper()
	e := plainEntry()
	e.Names[0].Full, e.Action, e.LegalBasis, e.ReleasableTo = name, "arrest", borderLegalBasis, []string{o.partner}
	id := o.write("/v1/entries", e).Id
	for _, c := range o.holders {
		awaitEntry(o.t, c, "the entry", id, func(*client.Entry) bool { return true })
	}
	return id
}

// withdraw ends an entry, without a kind for "", and waits until the holders have lost it.
func (o *listOwner) withdraw(id, kind string) {
	o.t.Helper()
	body := map[string]string{"reason": "the court has written"}
	if kind != "" {
		body["kind"] = kind
	}
	o.write("/v1/entries/"+id+"/withdraw", body)
	o.awaitGone(id)
}

func (o *listOwner) awaitGone(id string) {
	o.t.Helper()
	for _, c := range o.holders {
		until(o.t, patience, "the copy stays", func() bool {
			return call(o.t, c, 0, "GET", "/v1/entries/"+id, nil).status == http.StatusNotFound
		})
	}
}

// awaitReport waits until the owner has a report of a confirmed hit with that measure.
func (o *listOwner) awaitReport(record string, measure client.Measure) {
	o.t.Helper()
	until(o.t, patience, "the owner has no such report", func() bool {
		var list client.HitReportList
		call(o.t, o.c, 0, "GET", "/v1/hit-reports", nil).decode(o.t, &list)
		return slices.ContainsFunc(list.Items, func(r client.HitReport) bool {
			return r.Id == record && r.Verdict == client.VerdictConfirmed && r.Measure == measure
		})
	})
}

func (d *desk) arrestByName(name string) string {
	d.t.Helper()
	hit := d.makeHit(d.match(d.officer, name))
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	return hit
}

// awaitOrderOnBothLines waits until the second line and the officer read an order, with the listed name.
func (d *desk) awaitOrderOnBothLines(record, order, name string) {
	d.t.Helper()
	want := []string{`"order": "` + order + `"`, name}
	d.second.until(want, "hit", "show", record, "--json")
	d.officer.until(want, "hit", "await", record, "--json")
}

// restoreAfterFsck stops a node, checks its data, and serves a backup of it.
func restoreAfterFsck(t *testing.T, c *clustertest.Cluster) *cli {
	v, dir := newCLI(t, c), t.TempDir()
	conf, key, file := filepath.Join(c.Dir(0), "vigie.yaml"), filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, c.Stop(0))
	v.ok("fsck", "--config", conf)
	v.ok("backup", "--config", conf, "--to", file, "--recipient", made.Recipient)
	return serveRestored(t, v, file, key, freeAddr(t))
}
