package conditions

import (
	"bytes"
	"image/png"
	"testing"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

func TestDrawingsFollowTheSeed(t *testing.T) {
	var photo bytes.Buffer
	if err := png.Encode(&photo, dlib.Specimen()); err != nil {
		t.Fatal(err)
	}
	box := watchlist.Box{Left: 80, Top: 90, Right: 240, Bottom: 250}
	for _, c := range All {
		draw := func(seed uint64) []byte {
			drawn, at, err := c.Draw(photo.Bytes(), box, seed)
			if err != nil || (at != box) != (c == Thumbnail) {
				t.Fatalf("%s: box %v, %v", c, at, err)
			}
			return drawn
		}
		if first := draw(1); !bytes.Equal(first, draw(1)) || c != Thumbnail && bytes.Equal(first, draw(2)) {
			t.Errorf("%s does not follow its seed", c)
		}
	}
}
