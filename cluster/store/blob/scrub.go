package blob

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"vigie/internal/wait"

	"vigie/watchlist"
)

// scrubPause is how long Scrub waits between two blobs, so that whoever needs the
// disk gets it.
const scrubPause = time.Millisecond

// Scrub reads every blob on this node's disk back. A damaged one is fetched again
// from another node; it returns how many were mended, and an error for those that
// no other node had.
func (s *Store) Scrub(ctx context.Context) (mended int, err error) {
	var bad []error
	for _, id := range s.local() {
		if wait.Sleep(ctx, scrubPause) != nil {
			return mended, fmt.Errorf("reading the blobs: %w", ctx.Err())
		}
		_, err := s.readLocal(id)
		if err == nil || errors.Is(err, watchlist.ErrNotFound) { // deleted meanwhile
			continue
		}
		s.opt.Logger.Error("blob store: a blob on disk is damaged, fetching it again", "blob", string(id), "error", err)
		if s.opt.Peers == nil {
			bad = append(bad, fmt.Errorf("blob %s: %w", id, err))
			continue
		}
		if err := s.replaceDamaged(ctx, id); err != nil {
			s.Want(id)
			bad = append(bad, fmt.Errorf("blob %s is damaged: %w", id, err))
			continue
		}
		mended++
	}
	return mended, errors.Join(bad...)
}

// replaceDamaged fetches a damaged blob again, and succeeds only if the copy on disk can then be read. It tries twice,
// because the first try may join a fetch that had stored its copy before the damage came.
func (s *Store) replaceDamaged(ctx context.Context, id watchlist.BlobID) (err error) {
	for range 2 {
		s.damaged(id)
		if err = s.bring(ctx, id); err != nil {
			return err
		}
		if _, err = s.readLocal(id); err == nil {
			return nil
		}
	}
	s.damaged(id)
	return err
}

// young is how old a blob must be before Keep may delete it: an entry that names it may
// be on its way through the log.
const young = time.Hour

// Keep deletes the blobs on this disk that wanted does not name, and says how many. It
// leaves those that were put, or put again, within the last hour. Pieces of fetches that were
// given up long ago go too.
func (s *Store) Keep(ctx context.Context, wanted func(watchlist.BlobID) bool) (dropped int, err error) {
	if err := s.dropOldPartials(time.Now().Add(-partialLife)); err != nil {
		return 0, err
	}
	for _, id := range s.local() {
		if wanted(id) {
			continue
		}
		if ctx.Err() != nil {
			return dropped, fmt.Errorf("deleting blobs: %w", ctx.Err())
		}
		gone, err := s.dropOld(id)
		if err != nil {
			return dropped, fmt.Errorf("deleting blob %s: %w", id, err)
		}
		if gone {
			dropped++
		}
	}
	return dropped, nil
}

// Pin keeps Keep from deleting any blob until unpin is called, so that a backup finds all that its view of the list names.
func (s *Store) Pin() (unpin func()) {
	add := func(n int) {
		s.touching.Lock()
		defer s.touching.Unlock()
		s.pins += n
	}
	add(1)
	return func() { add(-1) }
}

func (s *Store) dropOld(id watchlist.BlobID) (bool, error) {
	s.touching.Lock()
	defer s.touching.Unlock()
	if s.pins > 0 {
		return false, nil
	}
	st, err := os.Stat(s.path(id))
	// Either way: a clock that was ahead has dated a blob into the future.
	if err != nil || time.Since(st.ModTime()).Abs() < young {
		return false, err
	}
	s.cacheMu.Lock()
	if s.cacheID == id {
		s.cacheID, s.cacheData = "", nil
	}
	s.cacheMu.Unlock()
	return true, os.Remove(s.path(id))
}

// touch makes a blob young again; false when it is gone.
func (s *Store) touch(id watchlist.BlobID) bool {
	s.touching.Lock()
	defer s.touching.Unlock()
	now := time.Now()
	return os.Chtimes(s.path(id), now, now) == nil
}

// local lists the blobs on disk.
func (s *Store) local() []watchlist.BlobID {
	var out []watchlist.BlobID
	folders, err := os.ReadDir(s.dir)
	if err != nil {
		return nil
	}
	for _, f := range folders {
		list, err := os.ReadDir(s.dir + string(os.PathSeparator) + f.Name())
		if err != nil {
			continue
		}
		for _, e := range list {
			if id := watchlist.BlobID(e.Name()); id.Valid() {
				out = append(out, id)
			}
		}
	}
	return out
}
