package search

import (
	"context"
	"sync"
	"time"

	"vigie/watchlist"
)

const (
	// photoTimeout bounds the wait for a photo that another member or a partner has to send first.
	photoTimeout = 10 * time.Second
	// maxBoxes bounds the places of faces that are remembered.
	maxBoxes = 200_000
)

// SmallPhotoMaker makes one copy at a time, so that edge posts never take more than one core from searches. It is safe for concurrent use.
type SmallPhotoMaker struct {
	Photo    func(context.Context, watchlist.EntryID, watchlist.BlobID) ([]byte, error)
	Examiner *Examiner

	mu sync.Mutex
	// boxes spares the face engine a second look when the next post asks for the same photo.
	boxes map[photoKey][]watchlist.Box
}

type photoKey struct {
	entry watchlist.EntryID
	photo watchlist.BlobID
}

// Make returns the small copy of an enrolled face's photo. That of a group keeps all faces: posts do not fetch it again if
// another of them turns out to be the listed person's.
func (m *SmallPhotoMaker) Make(ctx context.Context, e watchlist.EntryID, f watchlist.Face) ([]byte, error) {
	fetching, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	photo, err := m.Photo(fetching, e, f.Photo)
	if err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	key := photoKey{e, f.Photo}
	faces, isKnown := m.boxes[key]
	if !isKnown {
		if faces, err = m.Examiner.LocateFaces(ctx, f, photo); err != nil {
			return nil, err
		}
		if m.boxes == nil || len(m.boxes) >= maxBoxes {
			m.boxes = map[photoKey][]watchlist.Box{}
		}
		m.boxes[key] = faces
	}
	return shrink(photo, faces...)
}
