package blob

import (
	"bytes"
	"context"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// A fetch that stored its copy before the damage came repairs nothing, so a scrub must not count on it.
func TestScrubBesideAnEarlierFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		peers := newNet(t, "b")
		want := photo(1000)
		id := Name(want)
		if err := peers.stores["b"].Accept(id, want); err != nil {
			t.Fatal(err)
		}
		s := openStore(t, t.TempDir(), peers)
		var once sync.Once
		stored := make(chan struct{})
		s.syncDir = func(string) error {
			once.Do(func() {
				close(stored)
				time.Sleep(time.Second) // The test's clock moves on only once the scrub waits for this fetch.
			})
			return nil
		}
		s.Want(id)
		<-stored
		if err := os.WriteFile(s.path(id), []byte("damaged"), 0o600); err != nil {
			t.Fatal(err)
		}
		if n, err := s.Scrub(context.Background()); n != 1 || err != nil {
			t.Errorf("the scrub repaired %d blobs, error %v; want 1", n, err)
		}
		if got, err := s.Local(id); err != nil || !bytes.Equal(got, want) {
			t.Errorf("after the scrub: %v", err)
		}
	})
}
