package blob

import (
	"errors"
	"os"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestKeep: what nobody names is deleted once it is old, also from the cache, and putting
// it again makes it young.
func TestKeep(t *testing.T) {
	s := openStore(t, t.TempDir(), nil)
	ids := map[string]watchlist.BlobID{}
	for _, name := range []string{"named", "old", "again", "young", "ahead"} {
		id, err := s.Put(t.Context(), []byte(name))
		if err != nil {
			t.Fatal(err)
		}
		ids[name] = id
		if name != "young" {
			at := time.Now().Add(-2 * young)
			if name == "ahead" { // the clock was
				at = at.AddDate(10, 0, 0)
			}
			if err := os.Chtimes(s.path(id), at, at); err != nil {
				t.Fatal(err)
			}
		}
	}
	if _, _, err := s.Piece(ids["old"], 0); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Put(t.Context(), []byte("again")); err != nil {
		t.Fatal(err)
	}
	lost := Name([]byte("cut"))
	if err := s.savePartial(lost, 0, 3, []byte("cut")); err != nil {
		t.Fatal(err)
	}
	long := time.Now().Add(-2 * partialLife)
	if err := os.Chtimes(s.partialPath(lost, 0), long, long); err != nil {
		t.Fatal(err)
	}
	unpin := s.Pin()
	if n, err := s.Keep(t.Context(), func(watchlist.BlobID) bool { return false }); n != 0 || err != nil {
		t.Errorf("%d deleted during a backup, %v", n, err)
	}
	unpin()
	n, err := s.Keep(t.Context(), func(id watchlist.BlobID) bool { return id == ids["named"] })
	if n != 2 || err != nil {
		t.Errorf("%d deleted, %v", n, err)
	}
	if _, err := os.Lstat(s.partialPath(lost, 0)); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a piece of a fetch that was given up long ago: %v", err)
	}
	for name, id := range ids {
		_, err := s.Local(id)
		_, _, piece := s.Piece(id, 0)
		if gone := errors.Is(err, watchlist.ErrNotFound) && piece != nil; gone != (name == "old" || name == "ahead") {
			t.Errorf("%s: %v, %v", name, err, piece)
		}
	}
}

// TestWantedIsKept: a photo that is enrolled again while old ones are deleted stays.
func TestWantedIsKept(t *testing.T) {
	s := openStore(t, t.TempDir(), newNet(t))
	id := Name([]byte("again"))
	if err := s.Accept(id, []byte("again")); err != nil {
		t.Fatal(err)
	}
	past := time.Now().Add(-2 * young)
	if err := os.Chtimes(s.path(id), past, past); err != nil {
		t.Fatal(err)
	}
	s.Want(id)
	for s.Wanted() > 0 {
		time.Sleep(time.Millisecond)
	}
	if n, err := s.Keep(t.Context(), func(watchlist.BlobID) bool { return false }); n != 0 || err != nil || !s.Has(id) {
		t.Errorf("%d deleted, %v", n, err)
	}
}
