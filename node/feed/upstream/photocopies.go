package upstream

import (
	"context"
	"os"
	"time"

	"vigie/watchlist"
)

// fullPhotoWait is how long somebody waits for a full photo whose small copy is at hand. The fetch goes on for the next look.
const fullPhotoWait = 1500 * time.Millisecond

// PhotoOrCopy is Photo, except that an edge post returns its small copy if the full photo does not come at once.
func (s *Service) PhotoOrCopy(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	small := s.PhotoCopies.Read(e, id)
	if small == nil {
		return s.Photo(ctx, e, id)
	}
	ctx, cancel := context.WithTimeout(ctx, fullPhotoWait)
	defer cancel()
	if full, err := s.Photo(ctx, e, id); err == nil {
		return full, nil
	}
	return small, nil
}

// MayFetchCopies reports whether this edge post's home serves small copies, and has nothing of its list left to send.
func (s *Service) MayFetchCopies() bool {
	h := s.home()
	servesCopies := s.puller.HomeNews().Notes != "" // Notes and copies came with the same release.
	return !h.Removed && servesCopies && s.puller.Linked() && s.puller.HasWholeList(h)
}

// ConnectForCopies returns the source of this edge post's small copies.
func (s *Service) ConnectForCopies() (SmallPhotos, error) {
	return s.puller.OpenSmallPhotos(s.home())
}

func (s *Service) keepPhotoCopies(ctx context.Context) {
	if s.KeepsCopies {
		s.repeatAtPost(ctx, "copy photos", func(ctx context.Context, _ *watchlist.Home) error { return s.PhotoCopies.Update(ctx) })
	} else if err := os.RemoveAll(s.Dir.PhotoCopies()); err != nil {
		s.Log.Error("the small copies of photos are switched off, but could not be deleted: delete their folder", "error", err)
	}
}
