package apart

import (
	"bytes"
	"context"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// PageWorker is a Worker that also reads pictures of documents; *face.Engine is one.
type PageWorker interface {
	ScanPage(ctx context.Context, picture []byte) (mrz.Scan, error)
	ConvertToJPEG(ctx context.Context, photo []byte) ([]byte, error)
}

// ScanPage calls the method of that name in the process.
func (e *Engine) ScanPage(ctx context.Context, picture []byte) (mrz.Scan, error) {
	r, err := e.work(ctx, &request{Task: taskScanPage, Photo: watchlist.Photo{Bytes: picture}})
	if err != nil {
		return mrz.Scan{}, err
	}
	return *r.Scan, nil
}

// ConvertToJPEG calls the method of that name in the process.
func (e *Engine) ConvertToJPEG(ctx context.Context, photo []byte) ([]byte, error) {
	r, err := e.work(ctx, &request{Task: taskConvert, Photo: watchlist.Photo{Bytes: photo}})
	return r.Kept, err
}

// doPageTask fills the reply to taskScanPage or taskConvert.
func doPageTask(ctx context.Context, w Worker, req *request, out *reply) (err error) {
	pages, ok := w.(PageWorker)
	switch {
	case !ok:
		err = errors.New("the face worker does not read documents")
	case req.Task == taskConvert:
		out.Kept, err = pages.ConvertToJPEG(ctx, req.Photo.Bytes)
	default:
		out.Scan = new(mrz.Scan)
		*out.Scan, err = pages.ScanPage(ctx, req.Photo.Bytes)
	}
	return err
}

// checkScan refuses a reading that the engine never gives, since the process may have been taken over.
func checkScan(scan *mrz.Scan) error {
	if scan == nil || len(scan.Portrait) > 0 && !isJPEG(scan.Portrait) {
		return errors.New("the face worker gives no reading, or a portrait that is no JPEG")
	}
	return scan.Validate()
}

func isJPEG(b []byte) bool { return len(b) >= 4 && bytes.HasPrefix(b, []byte{0xff, 0xd8}) }
