package apart

import (
	"context"

	"vigie/watchlist"
)

// DetectorWorker is a Worker that may have another detector beside dlib's; *face.Engine is one.
type DetectorWorker interface {
	Detector() string
	EnrolWithHOG(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
}

// Detector names what finds the faces in the process that was started last.
func (e *Engine) Detector() string { return *e.detector.Load() }

// EnrolWithHOG calls the method of that name in the process.
func (e *Engine) EnrolWithHOG(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	r, err := e.work(ctx, &request{Task: taskEnrolHOG, Photo: p})
	return r.Sample, r.Kept, err
}
