package search

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestUnreadablePhoto: a file that is no photo is a verdict of its own, and the rest of
// a folder is judged; any other refusal ends the command.
func TestUnreadablePhoto(t *testing.T) {
	advice := client.Advice{Fr: "Envoyez une photo JPEG."}
	v, err := verdictIfUnreadable(nil,
		hint.Wrap(&cli.ProblemError{Problem: client.Problem{Code: watchlist.FaceUnsupported, Advice: advice}}, "a hint"))
	if err != nil || v.Accepted || v.Code != watchlist.FaceUnsupported || v.Advice != advice {
		t.Errorf("%+v, %v", v, err)
	}
	for _, fault := range []error{
		errors.New("no connection"), hint.Wrap(&cli.ProblemError{Problem: client.Problem{Code: "forbidden"}}, "a hint"),
	} {
		if _, err := verdictIfUnreadable(nil, fault); !errors.Is(err, fault) {
			t.Errorf("%v became %v", fault, err)
		}
	}
}

// TestRefusedHere: files whose size no node takes get a verdict without being sent.
func TestRefusedHere(t *testing.T) {
	path := filepath.Join(t.TempDir(), "photo.jpg")
	if _, err := checkFileSize(path); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("no file: %v", err)
	}
	writeFile(t, path, nil)
	for size, want := range map[int64]string{
		0: watchlist.FaceCorrupt, 1: "", cli.MaxPhotoBytes: "", cli.MaxPhotoBytes + 1: watchlist.FaceImageTooLarge,
	} {
		if err := os.Truncate(path, size); err != nil {
			t.Fatal(err)
		}
		v, err := checkFileSize(path)
		if err != nil || (v == nil) != (want == "") || v != nil && (v.Accepted || v.Code != want || v.Detail == "" || v.Advice.Fr == "") {
			t.Errorf("%d bytes: %+v, %v", size, v, err)
		}
	}
}

var writeFile = testkit.WriteFile
