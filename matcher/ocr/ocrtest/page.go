package ocrtest

import (
	"fmt"
	"image"
	"image/color"
	"math"
	"math/rand/v2"

	"golang.org/x/image/draw"

	"vigie/matcher/ocr"
	"vigie/watchlist/mrz"
)

// pitch is the width of a character on a drawn page, in pixels.
const pitch = 28

// RandomLines returns the zone of an invented document. Most are passports, and the other formats of Doc 9303 occur too.
// Names are random letters and numbers may hold any letter, O included, so nothing can be guessed.
func RandomLines(random *rand.Rand) []string {
	const letters, digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789"
	text := func(alphabet string, length int) string {
		out := make([]byte, length)
		for i := range out {
			out[i] = alphabet[random.IntN(len(alphabet))]
		}
		return string(out)
	}
	word := func() string { return text(letters, 3+random.IntN(7)) }
	date := func() string {
		return fmt.Sprintf("%02d%02d%02d", random.IntN(100), 1+random.IntN(12), 1+random.IntN(28))
	}
	formats := []mrz.Format{mrz.TD3, mrz.TD3, mrz.TD3, mrz.TD3, mrz.TD1, mrz.TD1, mrz.TD2, mrz.MRVA, mrz.MRVB}
	format := formats[random.IntN(len(formats))]
	states := []string{"SEN", "GMB", "MLI", "MRT", "GIN", "GNB", "CIV", "NGA", "TGO", "ESP", "PRT", "D"}
	series := random.IntN(4)
	lines, err := mrz.Compose(format, mrz.Fields{
		Code:   map[mrz.Format]string{mrz.TD1: "ID", mrz.TD2: "I", mrz.TD3: "P", mrz.MRVA: "V", mrz.MRVB: "V"}[format],
		Issuer: states[random.IntN(len(states))], Nationality: states[random.IntN(len(states))],
		Surname: word(), Given: word() + " " + text(letters, 5*random.IntN(2)),
		Number: text(letters, series) + text(digits, 9-series-random.IntN(2)),
		Birth:  date(), Expiry: date(), Sex: text("MF", 1), Optional: text(digits, 13*random.IntN(2)),
	})
	if err != nil {
		panic(err) // All of the fields above can be printed.
	}
	return lines
}

// DrawPage draws a data page with a patterned ground, printed fields, the zone, and the portrait unless it is nil.
func DrawPage(random *rand.Rand, lines []string, portrait image.Image) *image.Gray {
	width := (len(lines[0]) + 5) * pitch
	page := image.NewGray(image.Rect(0, 0, width, width*88/125))
	paper, wave := between(random, 195, 240), between(random, 3, 14)
	for i := range page.Pix {
		x, y := float64(i%width), float64(i/width)
		page.Pix[i] = uint8(paper + wave*math.Sin(y/2+4*math.Sin(x/23)))
	}
	spacing := between(random, 1.65, 2.5) * pitch
	if len(lines) == 3 {
		spacing = 1.67 * pitch
	}
	zoneTop := page.Rect.Dy() - int(spacing*float64(len(lines))) - pitch
	style := printStyle{ink: uint8(between(random, 10, 70)), weight: between(random, 0.5, 2), height: between(random, 0.92, 1.08)}
	for i, line := range lines {
		style.print(page, line, image.Pt(5*pitch/2, zoneTop+int(spacing*float64(i))), pitch)
	}
	for y := 2 * pitch; y < zoneTop-2*pitch; y += 2 * pitch {
		field := RandomLines(random)[0][2 : 10+random.IntN(12)]
		style.print(page, field, image.Pt(width*36/100, y), pitch*3/4)
	}
	frame := image.Rect(width*4/100, zoneTop-pitch-width*36/100, width*32/100, zoneTop-pitch)
	if portrait == nil {
		draw.Draw(page, frame, image.NewUniform(color.Gray{Y: 120}), image.Point{}, draw.Src)
		return page
	}
	part := portrait.Bounds()
	excess := max(part.Dx()-part.Dy()*frame.Dx()/frame.Dy(), 0)
	part.Min.X, part.Max.X = part.Min.X+excess/2, part.Max.X-excess/2
	draw.CatmullRom.Scale(page, frame, portrait, part, draw.Src, nil)
	return page
}

// printStyle says how a page is printed: the ink's level, an exponent that thins the strokes as it grows, and a stretch.
type printStyle struct {
	ink            uint8
	weight, height float64
}

func (s printStyle) print(page *image.Gray, text string, at image.Point, pitch int) {
	for i, cell := range ocr.DrawCharacters(text, pitch, 3*pitch/2) {
		stretched := image.NewAlpha(image.Rect(0, 0, pitch, int(s.height*float64(cell.Rect.Dy()))))
		draw.BiLinear.Scale(stretched, stretched.Rect, cell, cell.Rect, draw.Src, nil)
		for j, v := range stretched.Pix {
			stretched.Pix[j] = uint8(255 * math.Pow(float64(v)/255, s.weight))
		}
		place := stretched.Rect.Add(at).Add(image.Pt(i*pitch, 0))
		draw.DrawMask(page, place, image.NewUniform(color.Gray{Y: s.ink}), image.Point{}, stretched, image.Point{}, draw.Over)
	}
}

func between(random *rand.Rand, low, high float64) float64 { return low + (high-low)*random.Float64() }
