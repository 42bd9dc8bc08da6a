package blob

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"vigie/internal/wait"

	"vigie/watchlist"
)

// Reseal seals every blob on this disk anew that current does not accept, and drops pieces
// of unfinished fetches, which begin again. told is called after each blob. A damaged one is
// left to Scrub.
func (s *Store) Reseal(ctx context.Context, current func(sealed []byte) bool, told func(n int)) error {
	if err := s.dropOldPartials(time.Now()); err != nil {
		return err
	}
	// What was sealed just before the key changed may be put in place after the list was
	// made: again, until nothing is left.
	for changed := true; changed; {
		changed = false
		for _, id := range s.local() {
			done, err := s.reseal(id, current)
			if err != nil {
				return err
			}
			told(1)
			if !done {
				continue
			}
			changed = true
			if wait.Sleep(ctx, scrubPause) != nil {
				return fmt.Errorf("sealing the blobs anew: %w", ctx.Err())
			}
		}
	}
	return ctx.Err()
}

// reseal tells whether it wrote the blob.
func (s *Store) reseal(id watchlist.BlobID, current func([]byte) bool) (bool, error) {
	s.touching.Lock() // nobody deletes it meanwhile
	defer s.touching.Unlock()
	sealed, err := os.ReadFile(s.path(id))
	if errors.Is(err, fs.ErrNotExist) || err == nil && current(sealed) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("reading a blob: %w", err)
	}
	plain, err := s.opt.Sealer.Open(sealed, []byte(id))
	if err != nil {
		s.opt.Logger.Error("blob store: a damaged blob can't be sealed anew", "blob", string(id))
		return false, nil
	}
	err = s.writeSealed(id, plain)
	return err == nil, err
}
