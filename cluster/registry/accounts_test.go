package registry

import (
	"errors"
	"path/filepath"
	"sync"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

// TestAccountsAreNew: once a change of an account is applied, nobody is given the record
// from before it, also while others read all the time.
func TestAccountsAreNew(t *testing.T) {
	key, err := seal.NewKey()
	must(t, err)
	s, err := Open(filepath.Join(t.TempDir(), "registry.db"), key)
	must(t, err)
	defer s.Close()
	var wg sync.WaitGroup
	defer wg.Wait()
	done := make(chan struct{})
	defer close(done)
	for range 2 {
		wg.Go(func() {
			for {
				select {
				case <-done:
					return
				default:
					_, _ = s.APIKey("k")
				}
			}
		})
	}
	for i := range uint64(300) {
		err := s.Update(i+1, 1, func(tx *Tx) error {
			if i%10 == 9 {
				return tx.drop(APIKeys.bucket, []byte("k"))
			}
			return APIKeys.Put(tx, watchlist.APIKey{ID: "k", CreatedAt: int64(i)})
		})
		must(t, err)
		for range 2 {
			k, err := s.APIKey("k")
			if gone := errors.Is(err, watchlist.ErrNotFound); gone != (i%10 == 9) || !gone && k.CreatedAt != int64(i) {
				t.Fatalf("after change %d: %d, %v", i, k.CreatedAt, err)
			}
		}
	}
}
