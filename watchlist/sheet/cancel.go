package sheet

import (
	"compress/flate"
	"context"
	"io"
)

// checkCancelled fails once nobody waits for the file any more.
func (l Limits) checkCancelled() error {
	select {
	case <-l.Done:
		return context.Canceled
	default:
		return nil
	}
}

// openDeflated unpacks a part of an archive until Done is closed. A few kilobytes may unpack to many seconds of work.
func (l Limits) openDeflated(packed io.Reader) io.ReadCloser {
	return cancellableReader{flate.NewReader(packed), l}
}

type cancellableReader struct {
	io.ReadCloser
	limits Limits
}

// Read implements io.Reader.
func (r cancellableReader) Read(p []byte) (int, error) {
	if err := r.limits.checkCancelled(); err != nil {
		return 0, err
	}
	return r.ReadCloser.Read(p)
}
