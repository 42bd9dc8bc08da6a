package sheet

import (
	"compress/flate"
	"context"
	"io"
)

func (l Limits) checkCancelled() error { return CheckCancelled(l.Done) }

// CheckCancelled fails with context.Canceled once done is closed, because nobody waits for the file any more.
func CheckCancelled(done <-chan struct{}) error {
	select {
	case <-done:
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
