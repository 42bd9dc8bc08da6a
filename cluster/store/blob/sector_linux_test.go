package blob

import (
	"errors"
	"os"
	"syscall"
	"testing"
)

// TestUnreadableBlobIsMended: a photo on a bad sector can't be read at all; it is fetched again
// like one with a flipped bit.
func TestUnreadableBlobIsMended(t *testing.T) {
	n := newNet(t, "b")
	id, err := n.stores["b"].Put(t.Context(), photo(1000))
	if err != nil {
		t.Fatal(err)
	}
	s := openStore(t, t.TempDir(), n)
	if _, err := s.Get(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Remove(s.path(id)), os.Symlink("/proc/self/mem", s.path(id))); err != nil {
		t.Fatal(err)
	}
	if _, err := s.readLocal(id); !errors.Is(err, syscall.EIO) {
		t.Fatalf("no I/O error: %v", err)
	}
	if mended, err := s.Scrub(t.Context()); err != nil || mended != 1 {
		t.Errorf("%d mended, %v", mended, err)
	}
	if _, err := s.readLocal(id); err != nil {
		t.Error(err)
	}
}
