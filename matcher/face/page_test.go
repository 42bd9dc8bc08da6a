package face

import (
	"bytes"
	"flag"
	"image"
	"image/draw"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/ocr/ocrtest"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

var (
	pagePictures = flag.Int("pages", 4, "how many camera pictures of each kind the tests of ScanZone generate")
	pageSeed     = flag.Uint64("pages-seed", 1, "the seed of those pictures")
)

// scanTally counts readings. A reading has a warning if it has a doubt, a wrong check digit or a warning of the parser.
type scanTally struct{ pictures, right, rightWithWarning, wrongWithWarning, wrongSilently, refused int }

func (c *scanTally) add(t *testing.T, picture []byte, want []string) {
	t.Helper()
	c.pictures++
	scan, err := ScanZone(t.Context(), picture)
	if code(err) == mrz.CodeNotFound {
		c.refused++
		return
	}
	d, parseErr := mrz.Parse(scan.Lines)
	if err != nil || parseErr != nil {
		t.Fatal(err, parseErr)
	}
	warned := len(scan.Doubts)+len(d.Wrong())+len(d.Warnings) > 0
	switch right := slices.Equal(scan.Lines, want); {
	case right && warned:
		c.right, c.rightWithWarning = c.right+1, c.rightWithWarning+1
	case right:
		c.right++
	case warned:
		c.wrongWithWarning++
	default:
		c.wrongSilently++
		t.Errorf("picture %d is wrong without a warning:\n%q, want\n%q", c.pictures, scan.Lines, want)
	}
}

type specimenPage struct {
	file  []byte
	lines []string
}

func readSpecimenPages(t *testing.T) []specimenPage {
	t.Helper()
	dir := testdata(t, "../formats/mrz-images")
	read := func(name string) []byte {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	var pages []specimenPage
	for _, row := range strings.Split(strings.TrimSpace(string(read("EXPECTED.tsv"))), "\n")[1:] {
		cells := strings.Split(row, "\t")
		pages = append(pages, specimenPage{read(cells[0]), strings.Split(cells[2], "|")})
	}
	return pages
}

func TestScanSpecimens(t *testing.T) {
	var tally scanTally
	for _, page := range readSpecimenPages(t) {
		tally.add(t, page.file, page.lines)
	}
	if t.Logf("%+v", tally); tally.right < 15 {
		t.Error("fewer than 15 are right")
	}
}

func TestScanCameraPictures(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	poor := ocrtest.Tablet
	poor.Width, poor.Height, poor.Glare = 1100, 825, 1.3
	for stream, c := range []struct {
		name   string
		camera ocrtest.Camera
		share  float64 // of the pictures that must be right
	}{{"tablet", ocrtest.Tablet, 0.9}, {"poor", poor, 0}} {
		t.Run(c.name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(*pageSeed, uint64(stream)))
			var tally scanTally
			for range *pagePictures {
				lines := ocrtest.RandomLines(random)
				tally.add(t, c.camera.Photograph(random, ocrtest.DrawPage(random, lines, nil)), lines)
			}
			if t.Logf("%+v", tally); tally.right < int(c.share*float64(tally.pictures)) {
				t.Errorf("fewer than %.0f %% are right", 100*c.share)
			}
		})
	}
}

// The specimens are printed in other makers' OCR-B than the templates, which the drawn pages are not.
func TestScanPhotographedSpecimens(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	pages := readSpecimenPages(t)
	random := rand.New(rand.NewPCG(*pageSeed, 2))
	var tally scanTally
	for i := range *pagePictures {
		page := pages[i%len(pages)]
		img, _, err := image.Decode(bytes.NewReader(page.file))
		if err != nil {
			t.Fatal(err)
		}
		gray := image.NewGray(img.Bounds())
		draw.Draw(gray, gray.Rect, image.White, image.Point{}, draw.Src)
		draw.Draw(gray, gray.Rect, img, image.Point{}, draw.Over)
		tally.add(t, ocrtest.Tablet.Photograph(random, gray), page.lines)
	}
	t.Logf("%+v", tally)
}

func TestScanPageCutsThePortrait(t *testing.T) {
	e := engine(t)
	found := 0
	for _, page := range readSpecimenPages(t) {
		scan, err := e.ScanPage(t.Context(), page.file)
		if err != nil || scan.Portrait == nil {
			continue
		}
		if _, err := extract(t, e, scan.Portrait); err == nil {
			found++
		}
	}
	if t.Logf("%d portraits can be searched", found); found < 10 {
		t.Error("fewer than 10")
	}
	if _, err := e.ScanPage(t.Context(), jpegOf(t, grey(900, 60), 90)); code(err) != mrz.CodeNotFound {
		t.Errorf("an empty strip: %v", err)
	}
}

func TestJPEG2000IsAPhoto(t *testing.T) {
	e := engine(t)
	file, err := os.ReadFile(testdata(t, "../files/photos/chip.jp2"))
	if err != nil {
		t.Fatal(err)
	}
	if _, kept, err := e.Enrol(t.Context(), watchlist.Photo{Bytes: file}); err != nil || !bytes.HasPrefix(kept, []byte("\xff\xd8")) {
		t.Errorf("enrol: %v", err)
	}
	if _, err := extract(t, e, file[:len(file)/2]); code(err) != watchlist.FaceCorrupt {
		t.Errorf("half of the file: %v", err)
	}
}
