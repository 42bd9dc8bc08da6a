package pdf

import (
	"bytes"
	"encoding/binary"
	"math"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// picture is a picture on a page, or the mask of one.
type picture struct {
	state
	pixels int
	// memory is what its decoder holds, in bytes, where that is more than a few rows.
	memory int64
	// jpeg holds its data if they are a JPEG.
	jpeg []byte
}

// notePicture notes a picture (ISO 32000, 8.9.5) and its mask, unless nothing of it is visible.
func (s *survey) notePicture(stream types.StreamDict, g state) error {
	const maxSide = 1 << 16
	g.visible = g.visible.intersect(g.place.mapBox(box{0, 0, 1, 1}))
	if s.seen++; s.seen > maxPictures {
		return errComplex
	} else if area := min(g.visible.area(), g.place.area()); !(area > 1e-9) || math.IsInf(g.place.area(), 0) {
		return nil
	}
	for _, o := range []types.Object{stream, s.get(stream, "SMask"), s.get(stream, "Mask")} {
		layer, ok := o.(types.StreamDict)
		if !ok {
			continue
		}
		// A key may be cut to its first letter.
		getSide := func(key string) int { return int(min(s.getNumber(s.getNumber(0, o, key[:1]), o, key), maxSide)) }
		width, height, filter := getSide("Width"), getSide("Height"), s.get(o, "Filter")
		if width <= 0 || height <= 0 {
			return errDamaged
		} else if all := s.getArray(filter); len(all) > 0 {
			filter = s.get(all[len(all)-1])
		}
		p := picture{state: g, pixels: width * height}
		switch filter {
		case types.Name("JPXDecode"): // OpenJPEG holds the whole picture, at 32 bits a sample.
			p.memory = 4 * int64(s.countColours(s.get(o, "ColorSpace"))*p.pixels)
		case types.Name("DCTDecode"):
			if p.jpeg = layer.Raw; isCutJPEG(p.jpeg) {
				return errDamaged
			}
		case types.Name("JBIG2Decode"):
			if len(layer.Raw) < 11 { // poppler takes less than one segment's header for a blank picture.
				return errDamaged
			}
		}
		s.pictures = append(s.pictures, p)
	}
	return nil
}

// isCutJPEG reports whether the data are a JPEG without an end, of which poppler would draw a part and say nothing.
func isCutJPEG(data []byte) bool {
	rest, isJPEG := bytes.CutPrefix(data, []byte("\xff\xd8"))
	for len(rest) >= 4 && rest[0] == 0xff && rest[1]>>4 == 0xe { // Metadata may hold a preview with an end of its own.
		rest = rest[min(2+int(binary.BigEndian.Uint16(rest[2:])), len(rest)):]
	}
	return isJPEG && !bytes.Contains(rest, []byte("\xff\xd9"))
}

// countColours returns how many samples a pixel has in a colour space, and 3 for a rare space.
func (s *survey) countColours(space types.Object) int {
	var profile types.Object
	if parts := s.getArray(space); len(parts) > 1 {
		space, profile = s.get(parts[0]), parts[1]
	}
	switch name, _ := space.(types.Name); name {
	case "DeviceGray", "CalGray", "Indexed", "Separation":
		return 1
	case "DeviceCMYK":
		return 4
	}
	return int(min(max(s.getNumber(3, profile, "N"), 1), 4))
}
