package face

import (
	"encoding/binary"
	"image"
	"testing"
)

func makeResolutionTags(across, down uint32) []byte {
	order := binary.LittleEndian
	tiff := order.AppendUint16([]byte("II*\x00\x08\x00\x00\x00"), 2)
	for i, tag := range []uint16{282, 283} {
		tiff = order.AppendUint16(order.AppendUint16(tiff, tag), 5)
		tiff = order.AppendUint32(order.AppendUint32(tiff, 1), uint32(34+8*i))
	}
	for _, number := range []uint32{across, 1, down, 1} {
		tiff = order.AppendUint32(tiff, number)
	}
	return tiff
}

func TestAFaxHasItsTrueProportions(t *testing.T) {
	stored := image.Pt(1000, 980)
	for resolution, want := range map[[2]uint32]image.Point{
		{204, 98}: {1000, 2040}, {200, 400}: {2000, 980}, {300, 300}: stored, {0, 0}: stored, {72, 0}: stored, {1, 300}: stored,
	} {
		if got := findTrueSize(makeResolutionTags(resolution[0], resolution[1]), stored); got != want {
			t.Errorf("%v dpi gives %v, not %v", resolution, got, want)
		}
	}
	whole := makeResolutionTags(204, 98)
	for length := range len(whole) {
		if got := findTrueSize(whole[:length], stored); got != stored {
			t.Errorf("the first %d bytes give %v", length, got)
		}
	}
}
