//go:build e2e

package e2e

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/ocr/ocrtest"
	"vigie/watchlist"
)

// cards holds one drawn face in every format.
const cards = "../../../matcher/face/testdata/formats/"

// padHEIC writes a HEIC that an empty box brings to a size, and returns its path.
func padHEIC(t *testing.T, dir string, size int) string {
	file := readFile(t, cards+"tiles-irot-exif.heic")
	file = append(binary.BigEndian.AppendUint32(file, uint32(size-len(file))), "free"...)
	return writeFile(t, filepath.Join(dir, fmt.Sprintf("padded-%d.heic", size)), append(file, make([]byte, size-len(file))...))
}

// wrapInPDF returns a PDF whose page is a JPEG. It has no table of objects, which readers then make.
func wrapInPDF(t *testing.T, photo []byte) []byte {
	c, err := jpeg.DecodeConfig(bytes.NewReader(photo))
	must(t, err)
	const drawing = "595 0 0 420 0 0 cm /I Do"
	return fmt.Appendf(nil, `%%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</XObject<</I 5 0 R>>>>>> endobj
4 0 obj <</Length %d>> stream
%s
endstream endobj
5 0 obj <</Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode/Length %d>> stream
%s
endstream endobj
trailer <</Root 1 0 R>>
%%%%EOF
`, len(drawing), drawing, c.Width, c.Height, len(photo), photo)
}

// checkShown checks that a photo is the card as an upright JPEG without metadata.
func checkShown(t *testing.T, what string, photo []byte) {
	t.Helper()
	c, err := jpeg.DecodeConfig(bytes.NewReader(photo))
	if err != nil || image.Pt(c.Width, c.Height) != image.Pt(384, 512) || bytes.Contains(photo, []byte("SECRET")) {
		t.Errorf("%s: %d x %d px, %v", what, c.Width, c.Height, err)
	}
}

// TestE2EFormats follows HEIC, AVIF, PDF and TIFF files through the sandboxed process, on every way that a photo goes in.
func TestE2EFormats(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	v, dir := newCLI(t, c), t.TempDir()
	id := enrolHolder(t, c, "OOA158826", readFile(t, cards+"tiles-irot-exif.heic"))
	search := func(args ...string) []string {
		return slices.Concat([]string{"match", "photo", "--json"}, args, forTest)
	}

	var entry client.Entry
	call(t, c, 0, "GET", "/v1/entries/"+id, nil).decode(t, &entry)
	checkShown(t, "the enrolled photo", call(t, c, 0, "GET", "/v1/entries/"+id+"/faces/"+entry.Faces[0].Id+"/photo", nil).body)
	for _, name := range []string{"10-bit.heic", "tiles-alpha.avif", "jpx.pdf", "restricted.pdf", "jpeg.tif"} {
		v.has(v.ok(search(cards+name)...), id)
	}
	v.fails(exitFailure, "Several pages", search(cards+"refused/two-scans.pdf")...)
	v.fails(exitFailure, "needs a password", search(cards+"refused/password.pdf")...)

	var converted client.PhotoFile
	call(t, c, 0, "POST", "/v1/photos/convert", mustJSON(t, client.PhotoFile{Image: readFile(t, cards+"irot.avif")})).decode(t, &converted)
	checkShown(t, "the converted photo", converted.Image)

	t.Run("Referral", func(t *testing.T) {
		d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
		d.enrols(referredName, watchlist.ActionLocate)
		awaitLevel(t, c)
		for _, d.photo = range []string{cards + "rotate-90.pdf", padHEIC(t, dir, 2<<20)} {
			record := d.referName()
			d.second.ok("hit", "traveller", record, "--photos", dir)
			checkShown(t, d.photo, readFile(t, filepath.Join(dir, record+"-1-traveller.jpg")))
		}
	})
	t.Run("Page", func(t *testing.T) {
		lines, random := composePassport(t, "FICTIF", "A07391846"), rand.New(rand.NewPCG(3, 4))
		page := jpegBytes(t, ocrtest.DrawPage(random, lines, readPicture(t, filepath.Join(faces, "profile-picture-1.jpg"))))
		v := newCLI(t, c)
		v.has(v.ok("mrz", "scan", writeFile(t, filepath.Join(dir, "page.pdf"), wrapInPDF(t, page))), lines...)
	})
	t.Run("30MiB", func(t *testing.T) {
		testkit.MarkSize(t, testkit.Large)
		v, largest := newCLI(t, c), padHEIC(t, dir, 30<<20)
		v.has(v.ok(search(largest)...), id)
		v.has(v.ok(search(largest, largest)...), id)
		v.has(v.ok(search(largest, "--face", "110,170,280,340")...), id)
		v.has(v.ok("photo", "check", largest), "accepted")
		v.fails(exitFailure, "No machine-readable zone", "mrz", "scan", largest)
		v.fails(exitFailure, "enrolled already", "entry", "face-add", id, largest)
		tooLarge := padHEIC(t, dir, 30<<20+1)
		v.fails(exitFailure, "at most 31457280", search(tooLarge)...)
		contentType, body := multipartBody(t, `{"purpose":"test","reason":"end-to-end"}`, readFile(t, tooLarge))
		if r := call(t, c, 0, "POST", "/v1/match", body, "Content-Type", contentType); r.code() != "image_too_large" {
			t.Errorf("one byte too many: %d %s", r.status, r.body)
		}
	})
	t.Run("Import", func(t *testing.T) {
		v, photos := newCLI(t, c), t.TempDir()
		writeFile(t, filepath.Join(photos, "scan.pdf"), readFile(t, cards+"strips.pdf"))
		list := "NOM;PRENOMS;NAISSANCE;MESURE;MOTIF;MANDAT;DOSSIER;PHOTO\nXUNDU;Astou;1980;arrestation;Trafic;M 1;U-1;scan\n" +
			"XIRASSY;Bintou;1981;arrestation;Trafic;M 2;U-2;" + filepath.Base(padHEIC(t, photos, 5<<20)) + "\n"
		v.ok("import", "file", writeFile(t, filepath.Join(dir, "list.csv"), []byte(list)), "--photos", photos,
			"--set", "category=smuggler", "--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
		v.has(v.ok(search(cards+"plain.heic")...), "XUNDU", "XIRASSY")
	})
	if log := string(readFile(t, c.LogFile(0))); strings.Contains(log, "face_worker_ended") {
		t.Errorf("the photo process ended:\n%s", log)
	}
}

// TestE2EExamplePhotos searches each file of VIGIE_TESTDATA's files/photos. It must find its own person and no other.
func TestE2EExamplePhotos(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, _ := needFaces(t)
	data := testkit.FindData()
	files, _ := filepath.Glob(filepath.Join(data, "files/photos/*"))
	if len(files) == 0 {
		loudSkip(t, "no files/photos in VIGIE_TESTDATA")
	}
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	// All files show the man, except those whose names end in a number of the London set.
	man := enrolHolder(t, c, "OOA158826", readFile(t, filepath.Join(data, "files/photos/IMG_0042.JPG")))
	woman := enrolHolder(t, c, "OOA158827", readFile(t, filepath.Join(data, "files/photos/upright-007.jpg")))
	for _, path := range files {
		name := filepath.Base(path)
		if name == "SOURCE.txt" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			want := []string{man}
			if strings.HasSuffix(name, "-007.jpg") {
				want = []string{woman}
			} else if strings.HasPrefix(name, "upside-down-") {
				want = nil // These are strangers.
			}
			var lead client.Lead
			must(t, json.Unmarshal([]byte(newCLI(t, c).ok(append([]string{"match", "photo", path, "--json"}, forTest...)...)), &lead))
			var got []string
			for _, candidate := range lead.Candidates {
				if candidate.Threshold != "below" {
					got = append(got, candidate.EntryId)
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("found %v, want %v", got, want)
			}
		})
	}
}
