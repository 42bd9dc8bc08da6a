package cli

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"os"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
	"vigie/node/search"
	"vigie/watchlist"
)

func TestMain(m *testing.M) {
	// A command in this process starts this program again to decode a photo.
	if slices.Contains(os.Args, search.WorkerCommand) {
		if search.RunWorker(1, MaxPhotoBytes, os.Stderr) != nil {
			os.Exit(1)
		}
		return
	}
	m.Run()
}

// heavy is a photo of w x h px whose file has so many bytes.
func heavy(t *testing.T, w, h, size int) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, w, h)), nil); err != nil {
		t.Fatal(err)
	}
	return append(b.Bytes(), make([]byte, size-b.Len())...)
}

// TestPhotosFitTheRequest: two photos of a telephone go with an entry that a post takes
// while it is cut off; what fits is sent as it is.
func TestPhotosFitTheRequest(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	small, large := heavy(t, 600, 800, 100_000), heavy(t, 3000, 2000, 3_500_000)
	photos := [][]byte{large, small, large}
	if err := FitPhotos(t.Context(), nil, photos, MaxJSONPhotoBytes); err != nil {
		t.Fatal(err)
	}
	if n := len(photos[0]) + len(photos[1]) + len(photos[2]); n > MaxJSONPhotoBytes || longSide(photos[0]) != 2400 ||
		longSide(photos[2]) != 2400 || !bytes.Equal(photos[1], small) {
		t.Errorf("%d bytes, long sides %d and %d", n, longSide(photos[0]), longSide(photos[2]))
	}
	photos = [][]byte{large, small}
	if err := FitPhotos(t.Context(), nil, photos, MaxJSONPhotoBytes); err != nil || !bytes.Equal(photos[0], large) {
		t.Errorf("a photo that fits was changed, %v", err)
	}
	pictures := []client.Picture{
		{Bytes: heavy(t, 3000, 2000, 9_000_000), Source: client.PhotoInputSourceLive},
		{Bytes: heavy(t, 3000, 2000, 9_000_000)},
		{Bytes: heavy(t, 3000, 2000, 9_000_000)},
	}
	if err := FitPictures(t.Context(), nil, pictures); err != nil || len(pictures[0].Bytes) > 1_000_000 ||
		pictures[0].Source != client.PhotoInputSourceLive {
		t.Errorf("three photos of a probe: %v, the first has %d bytes", err, len(pictures[0].Bytes))
	}
	var refused *watchlist.FaceError
	if err := FitPhotos(t.Context(), nil, [][]byte{make([]byte, MaxJSONPhotoBytes+1)}, MaxJSONPhotoBytes); !errors.As(err, &refused) {
		t.Errorf("what is no photo: %v", err)
	}
}

// TestPickedFaceOfLargePhoto: the box that names one of several faces goes along with a
// photo that is made smaller.
func TestPickedFaceOfLargePhoto(t *testing.T) {
	box := client.Box{Left: 1000, Top: 500, Right: 1300, Bottom: 801}
	for size, want := range map[int]client.Box{
		5_000_000: box,
		9_000_000: {Left: 800, Top: 400, Right: 1040, Bottom: 641},
	} {
		in, err := PhotoWithFace(t.Context(), nil, heavy(t, 2000, 3000, size), box)
		if err != nil || in.Face != want || len(in.Image) > MaxJSONPhotoBytes {
			t.Errorf("%d bytes: %v, box %+v, %d bytes", size, err, in.Face, len(in.Image))
		}
	}
}
