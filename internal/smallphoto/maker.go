package smallphoto

import (
	"context"
	"errors"
	"sync"
	"time"

	"vigie/internal/reencode"
	"vigie/watchlist"
)

const (
	// photoTimeout bounds the wait for a photo that another member or a partner has to send first.
	photoTimeout = 10 * time.Second
	// maxBoxes bounds the places of faces that are remembered.
	maxBoxes = 200_000
)

// Maker makes one copy at a time, so that edge posts never take more than one core from searches. It is safe for concurrent use.
type Maker struct {
	Photo    func(context.Context, watchlist.EntryID, watchlist.BlobID) ([]byte, error)
	Examiner *reencode.Examiner

	mu sync.Mutex
	// boxes spares the face engine a second look when the next post asks for the same photo.
	boxes map[faceKey]watchlist.Box
}

type faceKey struct {
	id    string
	photo watchlist.BlobID
}

// Make returns the small copy of an enrolled face's photo.
func (m *Maker) Make(ctx context.Context, e watchlist.EntryID, f watchlist.Face) ([]byte, error) {
	fetching, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	photo, err := m.Photo(fetching, e, f.Photo)
	if err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	box, err := m.locateFace(ctx, f)
	if err != nil {
		return nil, err
	}
	return shrink(photo, box)
}

// locateFace returns where the enrolled face is, or the zero value unless that is certain: a wrong cut would show a bystander.
func (m *Maker) locateFace(ctx context.Context, f watchlist.Face) (watchlist.Box, error) {
	key := faceKey{f.ID, f.Photo}
	if box, isKnown := m.boxes[key]; isKnown {
		return box, ctx.Err()
	}
	found, err := m.Examiner.Examine(ctx, f)
	if refusal, ok := errors.AsType[*watchlist.FaceError](err); ok && refusal.Code == watchlist.FaceEngineAbsent {
		return watchlist.Box{}, nil
	}
	if err != nil || found.Problem != "" {
		return watchlist.Box{}, err
	}
	if m.boxes == nil || len(m.boxes) >= maxBoxes {
		m.boxes = map[faceKey]watchlist.Box{}
	}
	m.boxes[key] = found.Sample.Box
	return found.Sample.Box, nil
}
