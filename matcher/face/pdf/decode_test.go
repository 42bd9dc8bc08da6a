//go:build cgo && !nodlib

package pdf

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestMain puts bin on PATH, where `make bin/vigie-decode` leaves the decoder.
func TestMain(m *testing.M) {
	bin, _ := filepath.Abs("../../../bin")
	os.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	m.Run()
}

// makePDF returns a page of 100 by 100 points with the given content.
func makePDF(content string) []byte {
	file, table := "%PDF-1.4\n", "xref\n0 5\n0000000000 65535 f \n"
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 100 100]/Contents 4 0 R>>",
		fmt.Sprintf("<</Length %d>>\nstream\n%s\nendstream", len(content), content),
	} {
		table += fmt.Sprintf("%010d 00000 n \n", len(file))
		file += fmt.Sprintf("%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(nil, "%s%strailer\n<</Size 5/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", file, table, len(file))
}

func TestAFilledRectangleHidesAPicture(t *testing.T) {
	const grey, black = 'z', 0
	picture := "q 100 0 0 100 0 0 cm BI /W 20 /H 20 /BPC 8 /CS /G ID " + strings.Repeat(string(grey), 400) + "\nEI Q\n"
	if _, err := ReadHeader(makePDF(picture + strings.Repeat("0 0 100 100 re f\n", 50))); !errors.Is(err, errComplex) {
		t.Errorf("a page that is covered 50 times: %v", err)
	}
	for name, c := range map[string]struct {
		content string
		middle  uint8
	}{
		"over the picture":  {picture + "0 g 25 25 50 50 re f", black},
		"under the picture": {"0 g 25 25 50 50 re f\n" + picture, grey},
		"a triangle":        {picture + "20 20 m 80 20 l 50 90 l f", black},
		"a pen's stroke":    {picture + "30 w 25 50 m 40 55 60 45 75 50 c S", black},
		"an outline":        {picture + "25 25 50 50 re S", grey},
		"a frame":           {picture + "20 20 60 60 re 25 25 50 50 re f*", grey},
	} {
		page, err := Decode(makePDF(c.content))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if middle, corner := page.YCbCrAt(10, 10).Y, page.YCbCrAt(1, 1).Y; middle != c.middle || corner != grey {
			t.Errorf("%s: the middle is %d and the corner %d, want %d and %d", name, middle, corner, c.middle, grey)
		}
	}
}
