package face

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"image"
	"image/color"
	"image/jpeg"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/face/rows"
	"vigie/watchlist"
)

// listCards returns the files of testdata/formats that fit a pattern, by name. testdata/make-formats.py says what they show.
func listCards(t *testing.T, pattern string) map[string][]byte {
	t.Helper()
	if !rows.Available {
		t.Skip("this build has no C decoders")
	}
	paths, err := filepath.Glob("testdata/formats/" + pattern)
	if err != nil || len(paths) == 0 {
		t.Fatalf("no files %s: %v", pattern, err)
	}
	cards := map[string][]byte{}
	for _, path := range paths {
		file := readFile(t, path)
		if r, err := gzip.NewReader(bytes.NewReader(file)); err == nil {
			if file, err = io.ReadAll(r); err != nil {
				t.Fatal(err)
			}
		}
		cards[strings.TrimSuffix(filepath.Base(path), ".gz")] = file
	}
	return cards
}

// checkCard checks that a file comes out upright, not mirrored, whole, in its colours and without metadata.
func checkCard(t *testing.T, name string, file []byte) {
	small, err := Shrink(t.Context(), file, 256)
	if err != nil {
		t.Fatal(err)
	}
	m, err := jpeg.Decode(bytes.NewReader(small))
	if err != nil || m.Bounds().Size() != image.Pt(192, 256) || bytes.Contains(small, []byte("SECRET")) {
		t.Fatalf("%v, %v", m.Bounds(), err)
	}
	want := map[image.Point]color.RGBA{
		{6, 6}: {220, 30, 30, 255}, {185, 6}: {30, 180, 30, 255}, {6, 249}: {30, 30, 220, 255}, {185, 249}: {230, 220, 40, 255},
		{30, 6}: {200, 200, 200, 255}, {161, 249}: {200, 200, 200, 255}, {6, 128}: {200, 200, 200, 255},
	}
	if name == "cmyk.pdf" { // A viewer shows inks as they print. These are the colours that pdftoppm gives.
		paper := color.RGBA{199, 187, 183, 255}
		want = map[image.Point]color.RGBA{
			{6, 6}: {212, 52, 49, 255}, {185, 6}: {43, 138, 83, 255}, {6, 249}: {64, 60, 142, 255}, {185, 249}: {228, 207, 47, 255},
			{30, 6}: paper, {161, 249}: paper, {6, 128}: paper,
		}
	}
	if strings.Contains(name, "alpha") {
		want[image.Pt(6, 128)] = color.RGBA{255, 255, 255, 255}
	}
	for at, c := range want {
		if level, _, _ := color.RGBToYCbCr(c.R, c.G, c.B); strings.Contains(name, "grey") {
			if strings.Contains(name, "fax") {
				level = 255 * (level / 161)
			}
			c = color.RGBA{level, level, level, 255}
		}
		got := color.RGBAModel.Convert(m.At(at.X, at.Y)).(color.RGBA)
		near := func(a, b uint8) bool { return max(a, b)-min(a, b) <= 10 }
		if !near(got.R, c.R) || !near(got.G, c.G) || !near(got.B, c.B) {
			t.Errorf("at %v: %v, want %v", at, got, c)
		}
	}
}

func TestFormats(t *testing.T) {
	for name, file := range listCards(t, "*.*") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checkCard(t, name, file)
			// A file that was cut off is never read in part.
			if _, err := Shrink(t.Context(), file[:len(file)*3/4], 256); code(err) != watchlist.FaceCorrupt {
				t.Errorf("cut off: %v", err)
			}
		})
	}
}

// Large files give the face that a small one gives, and its box in their own pixels.
func TestLargeFormats(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	e := engine(t)
	want, err := extract(t, e, listCards(t, "flate.pdf")["flate.pdf"])
	if err != nil {
		t.Fatal(err)
	}
	for name, file := range listCards(t, "large/*") {
		t.Run(name, func(t *testing.T) {
			checkCard(t, name, file)
			got, err := extract(t, e, file)
			if err != nil {
				t.Fatal(err)
			}
			head, _ := e.gate.check(file)
			w, h := head.upright()
			b := image.Rect(got.Box.Left, got.Box.Top, got.Box.Right, got.Box.Bottom)
			if d := distance(got.Template, want.Template); d > 0.25 || !image.Pt(w/2, h/2).In(b) {
				t.Errorf("the template lies %.2f from that of the small file; box %v in %d x %d", d, b, w, h)
			}
		})
	}
}

func TestRefusedFormats(t *testing.T) {
	files := listCards(t, "refused/*")
	for name, why := range map[string]string{
		"password.pdf": "needs a password", "two-scans.pdf": "Several pages", "text.pdf": "holds no picture",
		"51-pages.pdf": "more than 50 pages", "two-pages.tif": "several pages", "float.tif": "rare kind",
	} {
		if _, err := Shrink(t.Context(), files[name], 256); code(err) != watchlist.FaceUnsupported || !strings.Contains(err.Error(), why) {
			t.Errorf("%s: %v", name, err)
		}
	}
	flate := listCards(t, "flate.pdf")["flate.pdf"]
	copy(flate[bytes.Index(flate, []byte("stream\n"))+9:], bytes.Repeat([]byte{0xff}, 40))
	for name, file := range map[string][]byte{"Flate": flate, "JBIG2": files["jbig2.pdf"], "JPEG": files["half-jpeg.pdf"]} {
		if _, err := Shrink(t.Context(), file, 256); code(err) != watchlist.FaceCorrupt {
			t.Errorf("a PDF whose picture in %s is damaged: %v", name, err)
		}
	}
}

func TestMissingDecoderIsNamed(t *testing.T) {
	cards := listCards(t, "*.*")
	t.Setenv("PATH", t.TempDir())
	for _, name := range []string{"dct.pdf", "jpeg.tif"} {
		_, err := Shrink(t.Context(), cards[name], 256)
		if code(err) != watchlist.FaceUnsupported || !strings.Contains(err.Error(), "need the program vigie-decode") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Of several scanned pages the one with a face is read, and two with faces are refused.
func TestPagesOfPDF(t *testing.T) {
	e, file := engine(t), listCards(t, "pages/*")["one-face.pdf"]
	got, err := extract(t, e, file)
	want, _ := extract(t, e, listCards(t, "dct.pdf")["dct.pdf"])
	if err != nil || got.Box != want.Box || distance(got.Template, want.Template) > 0 {
		t.Errorf("box %v, want %v: %v", got.Box, want.Box, err)
	}
	shown, err := e.ConvertToJPEG(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	checkCard(t, "", shown)
	if _, err := extract(t, e, listCards(t, "refused/*")["two-scans.pdf"]); err == nil || !strings.Contains(err.Error(), "Several pages") {
		t.Errorf("two faces: %v", err)
	}
}

// The limits of the decoders are judged by the header, before a pixel is decoded.
func TestLimitsOfFormats(t *testing.T) {
	cards := listCards(t, "*.*")
	heic := func(width, height uint32) []byte {
		file := bytes.Clone(cards["plain.heic"])
		size := file[bytes.Index(file, []byte("ispe"))+8:]
		binary.BigEndian.PutUint32(size, width)
		binary.BigEndian.PutUint32(size[4:], height)
		return file
	}
	// The new size takes the place of as many bytes, so that the file's offsets stay right.
	pdf := func(name, size string) []byte {
		return bytes.Replace(cards[name], []byte("/Width 384/Height 512"), []byte(size), 1)
	}
	const baseline, progressive = 0xc0, 0xc2
	g := gate{maxBytes: defaultMaxBytes, maxPixels: defaultMaxPixels}
	for _, c := range []struct {
		name    string
		file    []byte
		refused bool
	}{
		{"baseline JPEG of 108 megapixels", framed(baseline, 12032, 9024, 0x11, 0x11, 0x11), false},
		{"progressive 4:4:4 of 108 megapixels", framed(progressive, 12032, 9024, 0x11, 0x11, 0x11), false},
		{"progressive 4:4:4 of 51 megapixels", framed(progressive, 8320, 6240, 0x11, 0x11, 0x11), false},
		{"progressive of 111 megapixels", framed(progressive, 12200, 9100, 0x22, 0x11, 0x11), true},
		{"CMYK of 20 megapixels", framed(baseline, 5000, 4000, 0x11, 0x11, 0x11, 0x11), true},
		{"PNG of 108 megapixels", pngHeader(12032, 9024, 8, 6), false},
		{"PNG of 111 megapixels", pngHeader(12200, 9100, 8, 6), true},
		{"HEIC of one tile of 24 megapixels", heic(5712, 4284), false},
		{"HEIC of one tile of 48 megapixels", heic(8064, 6048), true},
		{"PDF of 100 megapixels", pdf("flate.pdf", "/W 10000/H 10000     "), false},
		{"PDF of 121 megapixels", pdf("flate.pdf", "/W 11000/H 11000     "), true},
		{"PDF with JPEG 2000 of 35 megapixels", pdf("jpx.pdf", "/W 5000/H 7000       "), true},
	} {
		_, err := g.check(c.file)
		if refused := code(err) == watchlist.FaceImageTooLarge; refused != c.refused || err != nil && !refused {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

// A window of a reduced picture is asked for and described in the pixels of the photo.
func TestWindowOfReduced(t *testing.T) {
	m := image.NewGray(image.Rect(0, 0, 100, 80))
	m.SetGray(50, 40, color.Gray{255})
	p, got, err := reduced{planes{fromImage(m)}, image.Pt(400, 320)}.window(t.Context(), image.Rect(201, 161, 240, 199), 20, 120)
	if err != nil || got != image.Rect(200, 160, 240, 200) || p.W != 10 || p.H != 10 || p.Pix[0] != 255 || p.Pix[3] != 0 {
		t.Errorf("%v of %d x %d px, %v", got, p.W, p.H, err)
	}
}
