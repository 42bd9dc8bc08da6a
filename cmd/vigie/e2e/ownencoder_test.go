//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

const matchingGuide, ownEncoderSection = "docs/guide/matching.md", "Try another encoder"

// workshop is a machine with the package's models, on which somebody follows the guide with a model file of his own.
type workshop struct {
	t           *testing.T
	dir, models string
}

func newWorkshop(t *testing.T, model []byte) *workshop {
	needFaces(t)
	w := &workshop{t: t, dir: t.TempDir(), models: t.TempDir()}
	runOutside(t, w.dir, "cp", "-rs", recommendedDir(t)+"/.", w.models)
	writeFile(t, filepath.Join(w.dir, "arcface.onnx"), model)
	return w
}

// follow types the command of the guide that begins with some words, with more flags.
func (w *workshop) follow(begin, more string) string {
	w.t.Helper()
	return w.runLine(w.findLine(begin) + " " + more)
}

// findLine returns the command of the guide that begins with some words.
func (w *workshop) findLine(begin string) string {
	lines := listShellLines(readSection(w.t, matchingGuide, ownEncoderSection))
	return lines[slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, begin) })]
}

func (w *workshop) runLine(line string) string {
	w.t.Helper()
	line = strings.NewReplacer("/usr/share/vigie/models", w.models, "vigie ", `"$0" `).Replace(line)
	script := "VIGIE_MODELS=" + w.models + " VIGIE_CONFIG=none.yaml " + line + " 2>notes || { cat notes; false; }"
	return runOutside(w.t, w.dir, "sh", "-c", script, vigieBinary(w.t))
}

func (w *workshop) recipe() string { return filepath.Join(w.models, "arcface.json") }

func (w *workshop) calibration() string { return filepath.Join(w.models, "arcface-calibration.json") }

func (w *workshop) edit(file string, changes ...string) {
	writeFile(w.t, file, []byte(strings.NewReplacer(changes...).Replace(string(readFile(w.t, file)))))
}

// correctRecipe replaces the draft's order of colours and its alignment, since the recommended encoder is not of the ArcFace family.
func (w *workshop) correctRecipe() {
	right, err := models.OpenRecipe(recommendedRecipe)
	must(w.t, err)
	var draft models.Recipe
	must(w.t, json.Unmarshal(readFile(w.t, w.recipe()), &draft))
	draft.Input.Channels, draft.Alignment = right.Input.Channels, right.Alignment
	writeFile(w.t, w.recipe(), mustJSON(w.t, draft))
}

// gatherPhotos makes a folder for each of so many West Africans of the test data, those with two photos first.
func (w *workshop) gatherPhotos(count int) {
	data, missing := testFaces()
	if missing != "" {
		loudSkip(w.t, missing)
	}
	all, photos := filepath.Join(w.t.TempDir(), "all"), filepath.Join(w.dir, "photos")
	runOutside(w.t, repoRoot, "go", "run", "./benchmarks/cmd/bench", "-area", "face-layout", "-faces", all, data)
	must(w.t, os.RemoveAll(photos))
	must(w.t, os.Mkdir(photos, 0o700))
	persons, _ := filepath.Glob(all + "/west_african/*")
	countPhotos := func(person string) int { files, _ := os.ReadDir(person); return min(len(files), 2) }
	slices.SortStableFunc(persons, func(a, b string) int { return countPhotos(b) - countPhotos(a) })
	for _, path := range append(persons[:count], all+"/exclude.csv") {
		must(w.t, os.Symlink(path, filepath.Join(photos, filepath.Base(path))))
	}
}

// switchOver restarts a node with the workshop's encoder.
func (w *workshop) switchOver(c *clustertest.Cluster) {
	w.edit(filepath.Join(c.Dir(0), "vigie.yaml"), `calibration: ""`, "calibration: "+w.calibration())
	addEncoder(w.t, c, 0, w.recipe(), w.models)
}

// TestE2EOwnEncoder follows the guide with the recommended encoder under another name, and then spoils its recipe.
func TestE2EOwnEncoder(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	w, v := newWorkshop(t, readFile(t, recommendedDir(t)+"/face-reidentification-retail-0095.onnx")), &cli{t: t}
	v.has(w.follow("vigie models add", ""), "128 pixels", "256 values", "red, green, blue", "levels from 0 to 255")
	w.correctRecipe()
	v.has(w.follow("vigie models add", ""), "stays as it is")
	w.gatherPhotos(400)
	var result struct{ Comparison evalfaces.ContestReport }
	must(t, json.Unmarshal([]byte(w.follow("vigie calibrate", "--json")), &result))
	for _, row := range result.Comparison.Rows {
		t.Logf("%s: missed %.3f, by the built-in recipe %.3f; as shipped %.3f",
			row.Name, row.Candidate.Missed, row.Refitted.Missed, row.AsCalibrated.Missed)
		if row.MoreMissed.Value > 0.02 || row.Mated < 90 {
			t.Errorf("%s: it misses %.1f points more of %d persons than the built-in recipe", row.Name, 100*row.MoreMissed.Value, row.Mated)
		}
	}

	l := newPortraitList(t, startNodes(t, facesOptions(t, 1)), 0, 0)
	w.switchOver(l.Cluster)
	data, _ := testFaces()
	portrait := readFile(t, filepath.Join(data, "london_frll", "img_675", "neutral_front__064_03.jpg"))
	l.add(0, portrait)
	l.portraits[0] = coverFace(t, portrait)
	v.has(l.findOn(l.Cluster, 0, 0).Params["encoder"], "+arcface/")

	w.edit(w.recipe(), `"subtract":0`, `"subtract":127.5`, `"divide":1`, `"divide":127.5`)
	w.gatherPhotos(40)
	// So few persons are enough for a comparison, but not for a calibration.
	comparison, _, _ := strings.Cut(w.findLine("vigie calibrate"), " --out ")
	report := w.runLine(comparison)
	t.Log(report)
	v.has(report, "WORSE", "Fairness is unmeasured", "MB of memory", "dlib and reid-0095/1, detector yunet")
}

// TestE2EChangeOfEncoder takes a synthetic model with 512 outputs from its file to a search at a post. At each step the home, the post
// and a partner find everybody, and say where that is by dlib alone.
func TestE2EChangeOfEncoder(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	w := newWorkshop(t, onnxtest.Model(512, "nchw"))
	w.follow("vigie models add", "")
	w.gatherPhotos(400)
	t.Log(w.follow("vigie calibrate", ""))
	opt := facesOptions(t, 1)
	opt.Set["faces.second.recipe"], opt.Set["faces.second.dir"] = recommendedRecipe, w.models
	home := newPortraitList(t, startNodes(t, opt), 0, 2)
	abroad := opt
	abroad.Country = "MLI"
	partner := startNodes(t, abroad)
	pairCountries(t, home.Cluster, partner)
	setPolicy(t, home.Cluster, "grants:\n  - partner: MLI\n    groups: [identity, templates]\ncaveats: []\n")
	office := newCLI(t, home.Cluster)
	opt.Feed = office.invitePostAt("kidira", partnerAddr(t, home.Cluster, 0))
	delete(opt.Set, "listen.partners")
	post := startNodes(t, opt)

	check := func(stored string, byDlibAlone ...*clustertest.Cluster) {
		t.Helper()
		for _, c := range []*clustertest.Cluster{home.Cluster, post, partner} {
			isAlone := slices.Contains(byDlibAlone, c)
			for i, id := range home.entries {
				awaitEntry(t, c, stored, id, func(e *client.Entry) bool { return strings.Contains(e.Faces[0].Model, stored) })
				expectEqual(t, "found by dlib alone", home.findOn(c, 0, i).Params["encoder"] == models.DlibModel, isAlone)
			}
			expectEqual(t, "the status says so", strings.Contains(newCLI(t, c).ok("status"), "BY DLIB ALONE: 2 of 2"), isAlone)
		}
	}
	check(recommendedRecipe)
	keepPartnerPort(t, home.Cluster)
	w.switchOver(home.Cluster)
	check(recommendedRecipe, home.Cluster)
	office.ok("faces", "reencode", "--all", "--reason", "a new encoder")
	home.awaitProgress(0, client.Reencoding{State: "done", Total: 2, Done: 2})
	check("arcface", post, partner)
	office.until([]string{"kidira lacks a face model or calibration of the centre", "Face detector: yunet"}, "status")
	w.switchOver(post)
	check("arcface", partner)
}

func TestE2EModelsAddRunsTheModel(t *testing.T) {
	t.Parallel()
	inputs, dir := testkit.FindData("roundtrips"), t.TempDir()
	if _, err := os.Stat(inputs); err != nil {
		loudSkip(t, "VIGIE_TESTDATA has no roundtrips")
	}
	runOutside(t, dir, "ln", "-s", onnxtest.Runtime(t, repoRoot))
	for name, want := range map[string]string{"open-width": "32 values out", "two-files": "as one file", "spatial-zero": "cannot run it"} {
		out, notes, err := vigieRun(t, "models", "add", filepath.Join(inputs, name+".onnx"), "--to", dir)
		installed, _ := filepath.Glob(filepath.Join(dir, name+"*"))
		if isGood := name == "open-width"; !strings.Contains(out+notes, want) || (err == nil) != isGood || (installed != nil) != isGood {
			t.Errorf("%s: %v, installed %v\n%s%s", name, err, installed, out, notes)
		}
	}
}
