//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// courierOffice is a country that types the guide's commands for a courier.
type courierOffice struct {
	*cli
	list *listOwner
	// active and ended are the entries that the partner must have, and must not have.
	active, ended []string
}

func pairByCourier(t *testing.T, senegal, mali *clustertest.Cluster, share string) (sen, mli *courierOffice) {
	sen = &courierOffice{cli: newCLI(t, senegal), list: &listOwner{t: t, c: senegal, partner: "MLI"}}
	mli = &courierOffice{cli: newCLI(t, mali), list: &listOwner{t: t, c: mali, partner: "SEN"}}
	addSenegal, addMali := initCountry(sen.cli, "--courier"), initCountry(mli.cli, "--courier")
	sen.ok(append(addMali, "--courier", "--share", share)...)
	mli.ok(append(addSenegal, "--courier", "--share", share)...)
	return sen, mli
}

func (o *courierOffice) readGuide(line int, file string) []string {
	text := documented(o.list.t, "docs/guide/partners.md", "vigie partner export")[line]
	return strings.Fields(strings.NewReplacer("MLI", o.list.partner, "senegal.feed", file, "mali.feed", file).Replace(text))[1:]
}

func (o *courierOffice) read(file string) { o.ok(o.readGuide(0, file)...) }

func (o *courierOffice) send() (file, said string) {
	file = filepath.Join(o.t.TempDir(), "week.feed")
	return file, o.ok(o.readGuide(1, file)...)
}

// work lists two persons, withdraws the oldest entry, and writes the week's file.
func (o *courierOffice) work() (file string) {
	for range 2 {
		o.active = append(o.active, o.list.enrol(drawName(uint64(len(o.active)+len(o.ended)))))
	}
	o.list.withdraw(o.active[0], "mistaken")
	o.active, o.ended = o.active[1:], append(o.ended, o.active[0])
	partnerSettled(o.list.t, o.cli, o.list.partner, int64(len(o.active)))
	file, _ = o.send()
	return file
}

func (o *courierOffice) checkListOf(other *courierOffice) {
	o.t.Helper()
	held := string(o.get("/v1/entries"))
	o.has(held, other.active...)
	o.lacks(held, other.ended...)
}

func TestE2ESixWeeksOfCouriers(t *testing.T) {
	t.Parallel()
	sen, mali := pairByCourier(t, startNodes(t, describeCountry("SEN")), startNodes(t, describeMali()), guideShare)
	var late string
	for _, fate := range []string{"arrives", "lost", "read twice", "delayed", "overtakes", "arrives"} {
		toMali, toSenegal := sen.work(), mali.work()
		switch fate {
		case "lost":
			continue
		case "delayed":
			late = toMali
			sen.read(toSenegal)
			continue
		case "read twice":
			mali.read(toMali)
			sen.fails(exitFailure, "is this country's own", "partner", "import", toMali)
		}
		mali.read(toMali)
		sen.read(toSenegal)
		if fate == "overtakes" {
			mali.fails(exitFailure, "not needed any more", mali.readGuide(0, late)...)
		}
		mali.checkListOf(sen)
		sen.checkListOf(mali)
		sen.has(sen.ok("today"), "Call MLI")
	}
	carryFile(mali.cli, "SEN", sen.cli)
	_, said := sen.send()
	sen.has(said, "Entries: 6,", "new withdrawals: 0")
	sen.lacks(said+sen.ok("today"), "WARNING", "CALL MLI", "Call MLI")

	sen.has(sen.tell("partner", "remove", "MLI", "--yes"), "CALL MLI", "partner export MLI")
	sen.has(sen.ok("entry", "holders", sen.active[0]), "MLI")
	sen.active, sen.ended = nil, append(sen.active, sen.list.enrol("Listed Afterwards"))
	carryFile(sen.cli, "MLI", mali.cli)
	mali.checkListOf(sen)
	sen.ok("partner", "remove", "MLI", "--yes", "--forget")
	sen.lacks(sen.ok("today")+sen.ok("partner", "status"), "MLI")
}

// TestE2ECourierCarriesPhotos: a photo crosses if it is disclosed or granted, and not otherwise.
func TestE2ECourierCarriesPhotos(t *testing.T) {
	t.Parallel()
	models, portraits := needFaces(t)
	home, abroad := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models}), startNodes(t, describeMali())
	sen, mali := pairByCourier(t, home, abroad, guideShare)
	var entries []string
	for i, name := range []string{referredName, "Osmodia Wxoshared", "Pantaleone Wxokept"} {
		entries = append(entries, enrolPortrait(t, home, name, filepath.Join(portraits, fmt.Sprintf("profile-picture-%d.jpg", i+1))))
		newDesk(t, home, nil, nil).patchEntry(entries[i], []string{`{"releasable_to":["MLI"]}`, `{"releasable_to":["GMB"]}`}[i/2])
	}
	carry := func(photos int) {
		t.Helper()
		file, said := sen.send()
		sen.has(said, fmt.Sprintf("photos: %d.", photos))
		if boxes := bytes.Count(readFile(t, file), []byte("VIGIEF\x01\x06")); boxes != photos {
			t.Errorf("the file has %d photos, want %d", boxes, photos)
		}
		mali.read(file)
	}
	carry(0)
	d := newDesk(t, abroad, newAccount(t, abroad, "first.line", "officer", 0), newAccount(t, abroad, "second.line", "supervisor", 0))
	hit := d.arrestByName(referredName)
	sen.ok("partner", "disclose", entries[0], "--partner", "MLI", "--group", "photo", "--reason", "after the hit")
	carry(1)
	if n := strings.Count(d.printHandover(hit, "en"), "data:image/jpeg"); n != 2 {
		t.Errorf("the page has %d photos, not the traveller's and the disclosed one", n)
	}
	setPolicy(t, home, "grants: [{partner: MLI, groups: [identity, templates, photo]}]")
	carry(2)
	readPhoto := func(o *courierOffice) []byte {
		var e client.Entry
		must(t, json.Unmarshal(o.get("/v1/entries/"+entries[1]), &e))
		return o.get("/v1/entries/" + e.Id + "/faces/" + e.Faces[0].Id + "/photo")
	}
	if !bytes.Equal(readPhoto(mali), readPhoto(sen)) {
		t.Error("the partner shows another photo")
	}
}
