package face

import (
	"encoding/binary"
	"image"
	"iter"
	"math"
)

// findTags yields the four bytes of each tag with a number and a type in the first directory of a TIFF structure, and their order.
// No other tag is looked at, so that none can hide it: cameras write types that readers don't know, such as EXIF 3.0's for text.
func findTags(tiff []byte, number, kind uint16) iter.Seq2[[]byte, binary.ByteOrder] {
	const tagSize = 12
	return func(yield func([]byte, binary.ByteOrder) bool) {
		if len(tiff) < 8 {
			return
		}
		var order binary.ByteOrder = binary.LittleEndian
		switch string(tiff[:2]) {
		case "II":
		case "MM":
			order = binary.BigEndian
		default:
			return
		}
		tags := tiff[min(uint64(order.Uint32(tiff[4:])), uint64(len(tiff))):] // The picture's, not its preview's.
		if len(tags) < 2 {
			return
		}
		count := int(order.Uint16(tags))
		for tags = tags[2:]; count > 0 && len(tags) >= tagSize; count-- {
			if order.Uint16(tags) == number && order.Uint16(tags[2:]) == kind && !yield(tags[8:tagSize], order) {
				return
			}
			tags = tags[tagSize:]
		}
	}
}

// readFraction returns the value of a TIFF's tag that holds a fraction, or 0.
func readFraction(tiff []byte, number uint16) float64 {
	const typeRational = 5
	for place, order := range findTags(tiff, number, typeRational) {
		value := tiff[min(uint64(order.Uint32(place)), uint64(len(tiff))):]
		if len(value) >= 8 && order.Uint32(value[4:]) != 0 {
			return float64(order.Uint32(value)) / float64(order.Uint32(value[4:]))
		}
	}
	return 0
}

// findTrueSize returns the size of a TIFF in square pixels. A fax has twice as many pixels to the inch across as down. Resolutions
// that differ more than any fax's or scanner's are taken for an error.
func findTrueSize(tiff []byte, stored image.Point) image.Point {
	const tagAcross, tagDown, mostUneven = 282, 283, 4.5
	ratio := readFraction(tiff, tagAcross) / readFraction(tiff, tagDown)
	switch {
	case ratio > 1 && ratio <= mostUneven:
		stored.Y = int(math.Round(float64(stored.Y) * ratio))
	case ratio < 1 && ratio >= 1/mostUneven:
		stored.X = int(math.Round(float64(stored.X) / ratio))
	}
	return stored
}
