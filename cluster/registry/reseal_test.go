package registry_test

import (
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

// TestReseal: the registry that was sealed anew holds what it held, and opens with the new
// key alone.
func TestReseal(t *testing.T) {
	key, err := seal.NewKey()
	must(t, err)
	path := filepath.Join(t.TempDir(), "registry.db")
	s, err := registry.Open(path, key)
	must(t, err)
	put := func(index uint64, n int) {
		t.Helper()
		must(t, s.Update(index, 1, func(tx *registry.Tx) error {
			for i := range n {
				if err := registry.Sessions.Put(tx,
					watchlist.Session{TokenHash: string(rune('a'+index)) + string(rune(1000+i)), User: "u"}); err != nil {
					return err
				}
			}
			return nil
		}))
	}
	put(1, 1300)
	next, err := key.Renewed()
	must(t, err)
	key.Become(next)
	put(2, 10)
	_, _, hash := s.Position()
	looked := 0
	must(t, s.Reseal(t.Context(), key.Current, func(n int) { looked += n }))
	if looked < 1310 {
		t.Errorf("looked at %d values", looked)
	}
	alone, err := key.Alone()
	must(t, err)
	key.Become(alone)
	put(3, 10)
	must(t, s.Close())
	if s, err = registry.Open(path, alone); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Verify(t.Context()); err != nil {
		t.Error(err)
	}
	if index, _, now := s.Position(); index != 3 || now == hash {
		t.Errorf("at %d", index)
	}
	if _, err := s.Session("b" + string(rune(2299))); err != nil {
		t.Error(err)
	}
}
