package dossier

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"vigie/watchlist"
)

// shelf has some blobs.
type shelf map[watchlist.BlobID]error

func (s shelf) Get(_ context.Context, id watchlist.BlobID) ([]byte, error) {
	return []byte("photo"), s[id]
}

// TestPhotoOnNoNode: the file on a hit goes out without a photo that is nowhere, and says so.
func TestPhotoOnNoNode(t *testing.T) {
	h := &Hit{Entry: &watchlist.Entry{Faces: []watchlist.Face{{Photo: "a", Template: []byte{1}}, {Photo: "b"}, {}}}}
	files := map[string][]byte{}
	if err := addPhotos(t.Context(), shelf{"b": fmt.Errorf("on no node: %w", watchlist.ErrNotFound)}, h, files); err != nil {
		t.Fatal(err)
	}
	if len(files) != 1 || files[PhotoFile("a")] == nil || len(h.MissingPhotos) != 1 || h.MissingPhotos[0] != "b" ||
		h.Entry.Faces[0].Template != nil {
		t.Errorf("%v, missing %v", files, h.MissingPhotos)
	}
	broken := errors.New("the disk is broken")
	if err := addPhotos(t.Context(), shelf{"a": broken}, h, files); !errors.Is(err, broken) {
		t.Errorf("an error that says nothing of the photo: %v", err)
	}
}
