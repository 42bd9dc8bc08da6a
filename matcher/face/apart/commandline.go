package apart

import (
	"context"
	"errors"

	"vigie/matcher/face"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// Shrink calls face.Shrink in the process, which needs no models for it.
func (e *Engine) Shrink(ctx context.Context, photo []byte, long int) ([]byte, error) {
	r, err := e.work(ctx, &request{Task: taskShrink, Photo: watchlist.Photo{Bytes: photo}, Long: long})
	return r.Kept, err
}

// ScanZone calls face.ScanZone in the process, which needs no models for it.
func (e *Engine) ScanZone(ctx context.Context, picture []byte) (mrz.Scan, error) {
	r, err := e.work(ctx, &request{Task: taskScanZone, Photo: watchlist.Photo{Bytes: picture}})
	if err != nil {
		return mrz.Scan{}, err
	}
	return *r.Scan, nil
}

// Both calls the method of that name in the process, whose Worker must be a *face.Engine.
func (e *Engine) Both(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []float32, []watchlist.StageTime, error) {
	r, err := e.work(ctx, &request{Task: taskBoth, Photo: p})
	return r.Sample, r.Reference, r.Stages, err
}

// doCommandLineTask fills the reply to taskShrink, taskScanZone or taskBoth.
func doCommandLineTask(ctx context.Context, w Worker, req *request, out *reply) (err error) {
	switch engine, hasModels := w.(*face.Engine); {
	case req.Task == taskShrink:
		out.Kept, err = face.Shrink(ctx, req.Photo.Bytes, req.Long)
	case req.Task == taskScanZone:
		out.Scan = new(mrz.Scan)
		*out.Scan, err = face.ScanZone(ctx, req.Photo.Bytes)
	case hasModels:
		out.Sample, out.Reference, out.Stages, err = engine.Both(ctx, req.Photo)
	default:
		err = errors.New("the face worker has no models")
	}
	return err
}
