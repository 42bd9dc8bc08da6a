package condition

import (
	"image"

	"vigie/matcher/face/dlib"
)

// Lighting says whether a face and its surroundings have light. It goes by highlights and shadows, not by the level of the skin:
// a lit face of any tone has pupils and nostrils, and the shine of eyes and skin.
type Lighting struct {
	// Scene is the level of the highlights in the face or around it, from 0 to 1.
	Scene float64
	// Contrast is the span from the face's shadows to its highlights, as a share of Scene.
	Contrast float64
}

// MeasureLighting takes a face's chip, and the photo with the face's box in it.
func MeasureLighting(chip, photo dlib.Pixels, box image.Rectangle) Lighting {
	const samplesPerBox = 16
	inside := countLevels(chip, image.Rect(40, 30, 110, 125), 1)
	around := countLevels(photo, box.Inset(-box.Dx()), max(box.Dx()/samplesPerBox, 1))
	shadows, highlights := inside.findQuantile(0.003), inside.findQuantile(0.997)
	scene := max(highlights, around.findQuantile(0.98), 1)
	return Lighting{Scene: scene / 255, Contrast: (highlights - shadows) / scene}
}

func countLevels(p dlib.Pixels, zone image.Rectangle, step int) (h histogram) {
	zone = zone.Intersect(image.Rect(0, 0, p.W, p.H))
	for y := zone.Min.Y; y < zone.Max.Y; y += step {
		for x := zone.Min.X; x < zone.Max.X; x += step {
			pixel := p.Pix[3*(y*p.W+x):]
			h.add(colour{float64(pixel[0]), float64(pixel[1]), float64(pixel[2])}.luma())
		}
	}
	return h
}
