package search

import (
	"bytes"
	"crypto/sha3"
	"image"
	"image/jpeg"
	"testing"

	"vigie/watchlist"
)

func encodeNoise(t *testing.T, width, height int) []byte {
	noise := image.NewRGBA(image.Rect(0, 0, width, height))
	noise.Pix = sha3.SumSHAKE128(nil, len(noise.Pix))
	var out bytes.Buffer
	must(t, jpeg.Encode(&out, noise, nil))
	return out.Bytes()
}

func TestShrink(t *testing.T) {
	wide := encodeNoise(t, 600, 400)
	for face, isCut := range map[watchlist.Box]bool{
		{}: false, {Left: 480, Top: 100, Right: 620, Bottom: 240}: true, {Left: 900, Top: 900, Right: 950, Bottom: 950}: false,
	} {
		small, err := shrink(wide, face)
		must(t, err)
		size, err := jpeg.DecodeConfig(bytes.NewReader(small))
		if err != nil || len(small) > maxBytes || (size.Height > size.Width) != isCut {
			t.Errorf("%+v: %d bytes, %d by %d, %v", face, len(small), size.Width, size.Height, err)
		}
	}
	for i, bad := range [][]byte{nil, wide[:len(wide)/2], encodeNoise(t, 2049, 2048)} {
		if _, err := shrink(bad, watchlist.Box{}); err == nil {
			t.Errorf("bad photo %d was taken", i)
		}
	}
}
