package search

import (
	"context"
	"errors"

	"vigie/watchlist"
)

// LocateFaces returns where the faces are in the stored photo of f. It returns none without an engine, and if the only face that it
// finds is not the enrolled one. An error means that ctx has ended or that the engine is busy.
func (x *Examiner) LocateFaces(ctx context.Context, f watchlist.Face, photo []byte) ([]watchlist.Box, error) {
	x.Traffic.yield(ctx)
	sample, _, err := x.Engine.Enrol(ctx, watchlist.Photo{Bytes: photo})
	refusal, refused := errors.AsType[*watchlist.FaceError](err)
	switch {
	case refused && refusal.Code == watchlist.FaceMultiple:
		return refusal.Boxes, nil
	case refused && refusal.Code == watchlist.FaceEngineAbsent:
		return nil, nil
	case err != nil:
		return nil, findTransient(ctx, err)
	case measureLikeness(f, sample) < sameSample:
		return nil, nil
	}
	return []watchlist.Box{sample.Box}, nil
}
