package demo

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	_ "image/png" // portraits of --faces may be PNG
	"math"

	"golang.org/x/image/draw"
)

// SpecimenProbe returns a transformed copy of an enrolled photo, for when there is no second photo of the person. A search
// with the copy tests the pipeline and not recognition, and the caller must say so with the result.
func SpecimenProbe(photo []byte) ([]byte, error) {
	src, _, err := image.Decode(bytes.NewReader(photo))
	if err != nil {
		return nil, fmt.Errorf("decode the portrait: %w", err)
	}
	b := src.Bounds()
	crop := image.Rect(b.Min.X+b.Dx()*4/100, b.Min.Y+b.Dy()*2/100, b.Max.X-b.Dx()*2/100, b.Max.Y-b.Dy()*4/100)
	dst := image.NewRGBA(image.Rect(0, 0, crop.Dx()*85/100, crop.Dy()*85/100))
	draw.CatmullRom.Scale(dst, dst.Bounds(), src, crop, draw.Src, nil)
	relight(dst)
	var out bytes.Buffer
	if err := jpeg.Encode(&out, dst, &jpeg.Options{Quality: 70}); err != nil {
		return nil, fmt.Errorf("encode the probe: %w", err)
	}
	return out.Bytes(), nil
}

// relight applies gamma 1.25 and a gradient from 85 % on the left to 110 % on
// the right.
func relight(m *image.RGBA) {
	var gamma [256]float64
	for i := range gamma {
		gamma[i] = 255 * math.Pow(float64(i)/255, 1.25)
	}
	b := m.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			light := 0.85 + 0.25*float64(x)/float64(b.Dx())
			c := m.RGBAAt(x, y)
			m.SetRGBA(x, y, color.RGBA{clip(gamma[c.R] * light), clip(gamma[c.G] * light), clip(gamma[c.B] * light), 255})
		}
	}
}

func clip(v float64) uint8 { return uint8(min(max(v+0.5, 0), 255)) }
