package main

import (
	"bytes"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"slices"

	"golang.org/x/image/draw"

	"vigie/benchmarks/faces"
	"vigie/matcher/eval/conditions"
	"vigie/matcher/face"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// clean labels a photo on which nothing was drawn.
const clean conditions.Condition = "clean"

// monochrome labels a black-and-white portrait, which has a photocopy's contrast but keeps its detail.
const monochrome conditions.Condition = "monochrome"

// chipBox is where a detector would put its box in a chip.
var chipBox = watchlist.Box{Left: 10, Top: 10, Right: 138, Bottom: 138}

type example struct {
	condition conditions.Condition
	features  map[string][]float64
}

// collector makes examples of photos.
type collector struct {
	recognizer *dlib.Recognizer
	random     *rand.Rand
	examples   []example
}

// addPhoto adds a photo as it is and in two conditions. It skips a file that is no JPEG of exactly one face.
func (c *collector) addPhoto(path string) error {
	file, err := os.ReadFile(path)
	if err != nil || !bytes.HasPrefix(file, []byte{0xff, 0xd8}) {
		return err
	}
	photo, err := jpeg.Decode(bytes.NewReader(file))
	if err != nil {
		return err
	}
	pixels := faces.ToPixels(photo)
	found, err := c.recognizer.Detect(pixels)
	if err != nil || len(found) != 1 {
		return err
	}
	aligned, err := c.recognizer.Align(pixels, found[0].Box)
	if err != nil {
		return err
	}
	c.addChip(clean, aligned.Chip)
	c.addChip(monochrome, printHard(aligned.Chip))
	if err := c.addSpoiltPhoto(file, found[0].Box); err != nil {
		return err
	}
	return c.addSpoiltChip(faces.ToImage(aligned.Chip), photo)
}

// addSpoiltPhoto draws before aligning, so that the landmarks slip as they do in use.
func (c *collector) addSpoiltPhoto(file []byte, box image.Rectangle) error {
	condition := conditions.All[c.random.IntN(len(conditions.All))]
	pixels, at, err := c.drawCondition(condition, file, watchlist.Box{Left: box.Min.X, Top: box.Min.Y, Right: box.Max.X, Bottom: box.Max.Y})
	if err != nil {
		return err
	}
	aligned, err := c.recognizer.Align(pixels, image.Rect(at.Left, at.Top, at.Right, at.Bottom))
	if err != nil {
		return err
	}
	c.addChip(condition, aligned.Chip)
	return nil
}

// addSpoiltChip adds what the drawings on photos lack: a lens out of focus, real fabric (the person's own clothes), and
// sunglasses that sit exactly.
func (c *collector) addSpoiltChip(chip *image.RGBA, photo image.Image) error {
	switch c.random.IntN(5) {
	case 0:
		side := 16 + c.random.IntN(12)
		small := image.NewRGBA(image.Rect(0, 0, side, side))
		draw.BiLinear.Scale(small, small.Rect, chip, chip.Rect, draw.Src, nil)
		draw.CatmullRom.Scale(chip, chip.Rect, small, small.Rect, draw.Src, nil)
		c.addChip(conditions.Shake, faces.ToPixels(chip))
	case 1, 2:
		size := photo.Bounds().Size()
		clothes := image.Rect(0, size.Y*7/8, size.X/4, size.Y).Add(image.Pt(c.random.IntN(size.X*3/4), 0))
		lowerFace := image.Rect(0, 66+c.random.IntN(28), dlib.ChipSide, dlib.ChipSide)
		draw.ApproxBiLinear.Scale(chip, lowerFace, photo, clothes, draw.Src, nil)
		c.addChip(conditions.Cloth, faces.ToPixels(chip))
	default:
		var file bytes.Buffer
		if err := jpeg.Encode(&file, chip, &jpeg.Options{Quality: 95}); err != nil {
			return err
		}
		pixels, _, err := c.drawCondition(conditions.Sunglasses, file.Bytes(), chipBox)
		if err != nil {
			return err
		}
		c.addChip(conditions.Sunglasses, pixels)
	}
	return nil
}

func (c *collector) drawCondition(condition conditions.Condition, file []byte, box watchlist.Box) (dlib.Pixels, watchlist.Box, error) {
	file, box, err := condition.Draw(file, box, c.random.Uint64())
	if err != nil {
		return dlib.Pixels{}, box, err
	}
	drawn, err := jpeg.Decode(bytes.NewReader(file))
	if err != nil {
		return dlib.Pixels{}, box, err
	}
	return faces.ToPixels(drawn), box, nil
}

// addChip adds a chip and its mirror image.
func (c *collector) addChip(condition conditions.Condition, chip dlib.Pixels) {
	for _, view := range []dlib.Pixels{chip, chip.Mirror()} {
		c.examples = append(c.examples, example{condition, face.DescribeConditions(view)})
	}
}

// printHard returns a chip in grey, with its tones stretched until a twentieth is black and a fiftieth white.
func printHard(chip dlib.Pixels) dlib.Pixels {
	grey := image.NewGray(image.Rect(0, 0, chip.W, chip.H))
	draw.Draw(grey, grey.Rect, faces.ToImage(chip), image.Point{}, draw.Src)
	middle := image.NewGray(grey.Rect.Inset(chip.W / 5))
	draw.Draw(middle, middle.Rect, grey, middle.Rect.Min, draw.Src)
	slices.Sort(middle.Pix)
	black, white := int(middle.Pix[len(middle.Pix)/20]), int(middle.Pix[len(middle.Pix)*49/50])
	for i, level := range grey.Pix {
		grey.Pix[i] = uint8(min(max(255*(int(level)-black)/(white-black+1), 0), 255))
	}
	return faces.ToPixels(grey)
}
