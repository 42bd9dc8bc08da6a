//go:build e2e

package e2e

import (
	"encoding/binary"
	"encoding/json"
	"image"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/matcher/ocr/ocrtest"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

var forTest = []string{"--purpose", "test", "--reason", "end-to-end"}

func composePassport(t *testing.T, surname, number string) []string {
	t.Helper()
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "UTO", Nationality: "UTO", Surname: surname, Given: "Lamine", Number: number,
		Birth: "840517", Expiry: "610808", Sex: "M",
	})
	must(t, err)
	return lines
}

// enrolHolder lists a person with a passport number and a photo, and returns the entry's id.
func enrolHolder(t *testing.T, c *clustertest.Cluster, number string, photo []byte) string {
	t.Helper()
	e := demo.SpecimenEntries(4, time.Now())[3]
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Zoumana KEBBEH"}}
	e.Documents = []watchlist.Document{{Type: "passport", Number: number, Issuer: "UTO", Status: watchlist.DocumentValid}}
	e.Births, e.Sex, e.Faces = nil, "", nil
	var written client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, list.EntryInput(&e))).decode(t, &written)
	face := mustJSON(t, map[string]any{"photo": map[string]any{"image": photo}})
	if r := call(t, c, 0, "POST", "/v1/entries/"+written.Id+"/faces", face); r.status != 201 {
		t.Fatalf("add a face: %d %s", r.status, r.body)
	}
	return written.Id
}

// TestE2EScan follows pictures of data pages and a chip's files through a running node.
func TestE2EScan(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	portrait := readPicture(t, filepath.Join(faces, "profile-picture-1.jpg"))
	id := enrolHolder(t, c, "OOA158826", jpegBytes(t, portrait))
	t.Run("Picture", func(t *testing.T) { testScanPicture(t, c, portrait, id) })
	t.Run("OtherReadings", func(t *testing.T) { testOtherReadings(t, c, id) })
	t.Run("Chip", func(t *testing.T) { testChip(t, c, portrait, id) })
	t.Run("Text", func(t *testing.T) {
		v, lines := newCLI(t, c), composePassport(t, "FICTIF", "A07391846")
		for _, text := range []string{
			strings.ReplaceAll(strings.Join(lines, "\n"), "<", "«"),
			strings.TrimRight(lines[0], "<") + "\n" + lines[1],
			lines[0] + "\n" + strings.Replace(lines[1], "UTO", " UTO ", 1),
		} {
			_, out, errs := v.run(t.Context(), text, "mrz", "read", "-")
			v.has(out+errs, "FICTIF, LAMINE", "A07391846")
		}
	})
	for _, secret := range []string{"FICTIF", "A07391846"} {
		if strings.Contains(string(readFile(t, c.LogFile(0))), secret) {
			t.Errorf("the log holds %s", secret)
		}
	}
}

func testScanPicture(t *testing.T, c *clustertest.Cluster, portrait image.Image, id string) {
	v, dir := newCLI(t, c), t.TempDir()
	lines, random := composePassport(t, "FICTIF", "A07391846"), rand.New(rand.NewPCG(3, 4))
	camera := ocrtest.Tablet
	camera.Blur, camera.Shake, camera.Glare = 1, 1, 0.3
	page := writeFile(t, filepath.Join(dir, "page.jpg"), camera.Photograph(random, ocrtest.DrawPage(random, lines, portrait)))
	cut := filepath.Join(dir, "portrait.jpg")
	for _, flags := range [][]string{{"--portrait", cut}, {"--local"}} {
		var scan client.MrzScan
		out := v.ok(append([]string{"mrz", "scan", page, "--json"}, flags...)...)
		if err := json.Unmarshal([]byte(out), &scan); err != nil || !slices.Equal(scan.Lines, lines) || !scan.Consistent {
			t.Errorf("%v: %v\n%s", flags, err, out)
		}
	}
	v.has(v.ok("mrz", "scan", page), lines[1], "FICTIF, LAMINE")
	v.has(v.ok("photo", "check", cut), "accepted")
	// The page has another name and number than the entry, so only its portrait can find the entry.
	v.has(v.ok(append([]string{"match", "scan", page, "--json"}, forTest...)...), id, "FICTIF")
	faceOnly := writeFile(t, filepath.Join(dir, "face.jpg"), jpegBytes(t, portrait))
	v.fails(exitFailure, "No machine-readable zone", "mrz", "scan", faceOnly)
	v.fails(exitFailure, "not a photo", "mrz", "scan", writeFile(t, filepath.Join(dir, "text.jpg"), []byte(lines[0])))
}

func testOtherReadings(t *testing.T, c *clustertest.Cluster, id string) {
	request := client.MatchRequest{Purpose: "test", Reason: "end-to-end"}
	request.Mrz.Lines = composePassport(t, "FICTIF", "00A158826")
	request.Mrz.OtherReadings = [][]string{composePassport(t, "FICTIF", "OOA158826")}
	r := call(t, c, 0, "POST", "/v1/match", mustJSON(t, request))
	newCLI(t, c).has(string(r.body), id, "document_same", mrz.WarningDoubtful)
	request.Mrz.OtherReadings = [][]string{{"P<UTO"}}
	r = call(t, c, 0, "POST", "/v1/match", mustJSON(t, request))
	newCLI(t, c).has(string(r.body), "mrz_malformed", "/mrz/other_readings/0")
}

// nest wraps a value in data objects, the first tag outermost.
func nest(value []byte, tags ...string) []byte {
	for _, tag := range slices.Backward(tags) {
		value = slices.Concat(binary.BigEndian.AppendUint32([]byte(tag+"\x84"), uint32(len(value))), value)
	}
	return value
}

func makeDG2(image []byte) []byte {
	return nest(image, "\x75", "\x7f\x61", "\x7f\x60", "\x7f\x2e", "\xa1", "\x65", "\xa1", "\x30", "\xa1", "\xa0", "\xa0", "\x80")
}

func testChip(t *testing.T, c *clustertest.Cluster, portrait image.Image, id string) {
	v, dir, elsewhere := newCLI(t, c), t.TempDir(), t.TempDir()
	match := func(args ...string) []string { return slices.Concat([]string{"match", "chip"}, args, forTest) }
	zone := nest([]byte(strings.Join(composePassport(t, "FICTIF", "A07391846"), "")), "\x61", "\x5f\x1f")
	dg1 := writeFile(t, filepath.Join(dir, "DG1.bin"), zone)
	dg2 := writeFile(t, filepath.Join(dir, "DG2.bin"), makeDG2(jpegBytes(t, portrait)))
	writeFile(t, filepath.Join(dir, "EF_SOD.bin"), nest([]byte{0}, "\x77"))
	live := writeFile(t, filepath.Join(elsewhere, "live.jpg"), jpegBytes(t, portrait))
	for _, args := range [][]string{{dg2, dg1}, {dir}, {"--dg1", dg1, "--dg2", dg2, "--photo", live}} {
		v.has(v.ok(match(append(args, "--json")...)...), id, "FICTIF", "signature_verified", mrz.AdviceChipUnverified)
	}
	_, out, errs := v.run(t.Context(), "", match(dg2)...)
	v.has(out+errs, id, "signature is not verified")
	v.fails(exitFailure, "is the chip's DG2", match("--dg1", dg2)...)
	v.fails(exitFailure, "no data group", match(live)...)
	v.fails(exitFailure, "cut off", match(writeFile(t, filepath.Join(elsewhere, "cut.bin"), zone[:40]))...)

	jp2 := makeDG2(readFile(t, "../../../matcher/face/jp2/testdata/rgb.jp2"))
	var reading client.ChipReading
	call(t, c, 0, "POST", "/v1/chip", mustJSON(t, client.ChipInput{Dg1: zone, Dg2: jp2})).decode(t, &reading)
	if reading.Result.Surname != "FICTIF" || !strings.HasPrefix(string(reading.Portrait), "\xff\xd8") || reading.Chip.Advice.Fr == "" {
		t.Errorf("the chip reads as %+v", reading)
	}
	faceless := client.MatchRequest{Purpose: "test", Reason: "end-to-end", Chip: client.ChipInput{Dg2: jp2}}
	r := call(t, c, 0, "POST", "/v1/match", mustJSON(t, faceless))
	v.has(string(r.body), "no_face", "/chip/dg2")
}
