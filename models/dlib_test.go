package models

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"testing"

	"vigie/watchlist"
)

func TestPackedModelIsCheckedUnpacked(t *testing.T) {
	packed, _ := base64.StdEncoding.DecodeString("QlpoOTFBWSZTWW7v8Y8AAAGBAAYGoAAhg0GaAlxxdyRThQkG7v8Y8A==")
	from := t.TempDir()
	if err := os.WriteFile(filepath.Join(from, "a.dat.bz2"), packed, 0o600); err != nil {
		t.Fatal(err)
	}
	for expected, isRight := range map[string]bool{"model": true, "other": false} {
		to := t.TempDir()
		f := File{Name: "a.dat", Size: 5, SHA256: watchlist.Digest([]byte(expected))}
		err := installFromSource(f, FolderSource(from).openPackedOrPlain, to)
		written, _ := os.ReadFile(filepath.Join(to, f.Name))
		if (err == nil) != isRight || (string(written) == "model") != isRight {
			t.Errorf("expecting %q: wrote %q, %v", expected, written, err)
		}
	}
}
