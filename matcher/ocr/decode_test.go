package ocr

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist/mrz"
)

// Halve is for the tests that draw pages, which are of another package because ocrtest imports this one.
var Halve = halve

// O counts 24 and 0 counts nothing, so two of them under the weights 7 and 3 change no check digit.
func TestOAgainstZeroGivesBothReadings(t *testing.T) {
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "UTO", Nationality: "UTO", Surname: "SY", Number: "00A158826", Birth: "840517", Expiry: "310808", Sex: "M",
	})
	if err != nil {
		t.Fatal(err)
	}
	cells := make([][]cell, len(lines))
	for i, line := range lines {
		cells[i] = make([]cell, len(line))
		for j := range line {
			for glyph := range glyphCount {
				if mrz.Characters[glyph] != line[j] {
					cells[i][j].costs[glyph] = 30
				}
			}
		}
	}
	for _, position := range []int{0, 1} {
		cells[1][position].costs[strings.IndexByte(mrz.Characters, 'O')] = 0
	}
	got := decode(cells).scan
	wantDoubts := []mrz.Doubt{{Line: 1, Position: 0, Others: "O"}, {Line: 1, Position: 1, Others: "O"}}
	if !slices.Equal(got.Lines, lines) || !slices.Equal(got.Doubts, wantDoubts) || got.OtherReadings[0][1] != "OO"+lines[1][2:] {
		t.Errorf("%+v", got)
	}
}
