//go:build e2e

package e2e

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"html"
	"image"
	"image/draw"
	"math"
	"net/http"
	"path/filepath"
	"regexp"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// addPicture adds a picture without a face to an entry.
func addPicture(v *cli, entry string, side int) {
	blank := jpegBytes(v.t, image.NewGray(image.Rect(0, 0, side, side)))
	v.has(v.ok("entry", "face-add", entry, writeFile(v.t, filepath.Join(v.t.TempDir(), "profile.jpg"), blank)), "kept for the second line")
}

// sharePicture lists a person by name, parents and a picture, and shares him with Mali.
func sharePicture(t *testing.T, home, mali *clustertest.Cluster) string {
	pairCountries(t, home, mali)
	setPolicy(t, home, "grants:\n  - partner: MLI\n    groups: [identity, templates, photo]\ncaveats: []\n")
	entry := questioning{hitWorld: &hitWorld{t: t, c: home}}.enrol("Mamadou DIALLO", func(e *watchlist.Entry) {
		byParents(e)
		e.ReleasableTo = []watchlist.Country{"MLI"}
	})
	addPicture(newCLI(t, home), entry, 300)
	return entry
}

// checkPicture checks that a cluster shows the picture, and asks a namesake for his parents but for no photo. It returns the
// picture's path.
func checkPicture(t *testing.T, c *clustertest.Cluster, entry string) (path string) {
	t.Helper()
	awaitEntry(t, c, "the picture", entry, func(e *client.Entry) bool {
		if len(e.Faces) != 1 || e.Faces[0].Model != watchlist.PictureOnly {
			return false
		}
		path = "/v1/entries/" + entry + "/faces/" + e.Faces[0].Id + "/photo"
		return call(t, c, 0, "GET", path, nil).status == http.StatusOK
	})
	q := questioning{hitWorld: &hitWorld{t: t, c: c, officer: newAccount(t, c, "picture.desk", "officer", 0)}}
	lead, _ := q.wantOutcome(client.LeadOutcomeNeedMore, q.showingNamesake())
	if len(lead.AskFor) != 1 || lead.AskFor[0].Code != watchlist.SettleParentsOfTraveller {
		t.Errorf("the namesake is asked for %+v", lead.AskFor)
	}
	return path
}

// TestE2EPictureTravels follows a picture to a partner, a cut-off post, an export and a backup, and then erases it.
func TestE2EPictureTravels(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, _ := needFaces(t)
	withFaces := clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models}
	o, mali, dir := newOutpostOf(t, withFaces), startNodes(t, describeMali()), t.TempDir()
	v, entry := o.homeV, sharePicture(t, o.home, mali)
	v.has(v.ok("entry", "get", entry), "it has no usable face, and finds nobody")
	o.opt.Set = map[string]string{"faces.post_copies": "true"}
	o.join()
	o.awaitPhotoCopies(1)
	restoreLink := o.dropLink()
	paths := map[*clustertest.Cluster]string{}
	for _, c := range []*clustertest.Cluster{o.home, o.post, mali} {
		paths[c] = checkPicture(t, c, entry)
	}
	restoreLink()

	export, receiver := filepath.Join(dir, "list.zip"), startNodes(t, withFaces)
	keeper := newAccount(t, o.home, "list.keeper", "administrator", 0)
	keeper.ok("export", "--format", "jsonl", "--photos", "--to", export, "--reason", "the move")
	v.has(keeper.ok("import", "file", export), "0 have changed and 1 have not")
	newCLI(t, receiver).ok("import", "file", writeFile(t, filepath.Join(dir, "copy.zip"), readFile(t, export)))
	checkPicture(t, receiver, entry)

	key, backup := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	v.ok("backup", "--config", filepath.Join(o.home.Dir(0), "vigie.yaml"), "--to", backup, "--recipient", made.Recipient)
	if !bytes.Equal(serveRestored(t, v, backup, key, freeAddr(t)).get(paths[o.home]), call(t, o.home, 0, "GET", paths[o.home], nil).body) {
		t.Error("the restored cluster lacks the picture")
	}

	v.ok("entry", "withdraw", entry, "--kind", "lifted", "--reason", "the warrant was lifted")
	v.ok("entry", "erase", entry, "--reason", "by order")
	o.awaitPhotoCopies(0)
	for c, path := range paths {
		o.until("the erasure", func() bool { return call(t, c, 0, "GET", path, nil).status == http.StatusNotFound })
	}
}

// TestE2EHandoverHeads: an entry's portrait goes before its older and newer pictures, and is printed at the traveller's size.
func TestE2EHandoverHeads(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	v, portrait := newCLI(t, c), filepath.Join(faces, "profile-picture-1.jpg")
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	entry := d.enrols(referredName, watchlist.ActionArrest)
	addPicture(v, entry, 300)
	var added client.FaceWritten
	must(t, json.Unmarshal([]byte(v.ok("entry", "face-add", entry, portrait, "--json")), &added))
	addPicture(v, entry, 400)
	scene := image.NewRGBA(image.Rect(0, 0, 900, 600))
	draw.Draw(scene, scene.Bounds(), shrunk(readPicture(t, portrait), 0.7), image.Pt(-40, -60), draw.Src)
	writeFile(t, d.photo, jpegBytes(t, scene))

	text := d.match(d.officer, referredName)
	var lead client.Lead
	must(t, json.Unmarshal([]byte(text), &lead))
	if lead.Candidates[0].Faces[0] != added.Face.Id {
		t.Error("a picture is shown before the portrait")
	}
	page := html.UnescapeString(d.printHandover(d.makeHit(text), "en"))
	var eyeShares []float64
	for _, found := range regexp.MustCompile(`base64,([^"]+)`).FindAllStringSubmatch(page, -1) {
		photo, err := base64.StdEncoding.DecodeString(found[1])
		must(t, err)
		file := writeFile(t, filepath.Join(t.TempDir(), "head.jpg"), photo)
		eyeShares = append(eyeShares, judge(t, v, exitOK, file).Quality.InterEyePx/float64(readPicture(t, file).Bounds().Dx()))
	}
	if len(eyeShares) != 2 || math.Abs(eyeShares[0]/eyeShares[1]-1) > 0.1 {
		t.Errorf("the eyes span %.2f of the printed photos", eyeShares)
	}
}
