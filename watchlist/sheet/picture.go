package sheet

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"strconv"
	"strings"

	"vigie/internal/lazyregexp"
)

// Cropping decodes a picture, so the pixels of one picture and of all in a file are limited.
const (
	maxPicturePixels = 25_000_000
	maxCroppedPixels = 1_000_000_000
)

var errTooManyPictures = TooLargeError{fmt.Sprintf(
	"a sheet holds more than %d pictures: split it, or keep the photos in a folder", MaxPictures)}

// margins has the shares of a picture that are cut off at its left, top, right and bottom.
type margins [4]float64

// pictureView is a picture as a document shows it.
type pictureView struct {
	part string
	cut  margins
}

// findView reads a picture of DrawingML, or the element imagedata of the older VML.
func findView(picture *node, l links) pictureView {
	view := pictureView{part: l.byID[picture.find("blip").get("embed")]}
	box, sides, unit := picture.find("srcRect"), []string{"l", "t", "r", "b"}, 100000.0
	if picture.name == "imagedata" {
		view.part, box, sides, unit = l.byID[picture.get("id")], picture, []string{"cropleft", "croptop", "cropright", "cropbottom"}, 1
	}
	for i, side := range sides {
		view.cut[i] = parseMeasure(box.get(side), map[string]float64{"": unit, "%": 100, "f": 65536})
	}
	return view
}

// parseMeasure divides a number by what its unit stands for. It returns 0 for a negative number or an unknown unit.
func parseMeasure(text string, units map[string]float64) float64 {
	digits := strings.TrimRight(text, "%cfimnpt")
	number, err := strconv.ParseFloat(digits, 64)
	if unit := units[text[len(digits):]]; err == nil && number > 0 && unit > 0 {
		return number / unit
	}
	return 0
}

// readPicture returns the visible part of a picture. It returns nil for one that is not in the file or can't be cropped.
func (p *parts) readPicture(view pictureView) []byte {
	picture, known := p.pictures[view]
	if known {
		return picture
	}
	if view.cut != (margins{}) {
		picture = p.cropPicture(p.readPicture(pictureView{part: view.part}), view.cut)
	} else {
		p.read(view.part, func(content io.Reader) (err error) {
			if picture, err = io.ReadAll(content); err != nil {
				return errDamaged
			}
			return nil
		})
	}
	p.pictures[view] = picture
	return picture
}

// turnedByExif matches an Exif orientation other than upright, in both byte orders.
var turnedByExif = lazyregexp.New(`\x01\x12\x00\x03\x00\x00\x00\x01\x00[\x02-\x08]|\x12\x01\x03\x00\x01\x00\x00\x00[\x02-\x08]\x00`)

// measurePicture returns the size of a JPEG or PNG and its decoder. The size of any other file is zero.
func measurePicture(file []byte) (image.Config, func(io.Reader) (image.Image, error)) {
	if size, err := png.DecodeConfig(bytes.NewReader(file)); err == nil {
		return size, png.Decode
	}
	size, _ := jpeg.DecodeConfig(bytes.NewReader(file))
	return size, jpeg.Decode
}

func (p *parts) cropPicture(file []byte, cut margins) []byte {
	size, decode := measurePicture(file)
	pixels := size.Width * size.Height
	// Programs disagree on which side of a turned photo they cut, and the wrong side may show another person.
	if pixels <= 0 || pixels > maxPicturePixels || cut[0]+cut[2] >= 1 || cut[1]+cut[3] >= 1 ||
		turnedByExif.Match(file[:min(len(file), 1<<14)]) {
		return nil
	}
	if p.croppedPixels += max(pixels, len(file)); p.croppedPixels > maxCroppedPixels {
		p.err = TooLargeError{"the cropped pictures have more than 1,000 megapixels: split the file, or keep the photos in a folder"}
		return nil
	}
	decoded, err := decode(bytes.NewReader(file))
	whole, ok := decoded.(interface {
		SubImage(image.Rectangle) image.Image
	})
	w, h := float64(size.Width), float64(size.Height)
	visible := image.Rect(int(w*cut[0]), int(h*cut[1]), int(w-w*cut[2]), int(h-h*cut[3]))
	var out bytes.Buffer
	if err != nil || !ok || visible.Empty() || jpeg.Encode(&out, whole.SubImage(visible), &jpeg.Options{Quality: 95}) != nil {
		return nil
	}
	return out.Bytes()
}

// addPicture gives a picture to a row. It counts the picture as loose if either is nil.
func (s *Sheet) addPicture(row *Row, picture []byte) error {
	if row == nil || len(picture) == 0 {
		s.LoosePictures++
		return nil
	}
	if s.pictures++; s.pictures > MaxPictures {
		return errTooManyPictures
	}
	row.Pictures = append(row.Pictures, picture)
	return nil
}
