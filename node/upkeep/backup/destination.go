package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"vigie/node/config"
)

// store is an open folder of files, on this machine or another.
type store interface {
	// list returns the size of each file by its name.
	list(ctx context.Context) (map[string]int64, error)
	// put stores a file of a known size. The name appears only once the file is whole.
	put(ctx context.Context, name string, r io.Reader, size int64) error
	get(ctx context.Context, name string, w io.Writer) error
	remove(ctx context.Context, name string) error
}

// ErrStalled means that a destination has made no progress within its timeout.
var ErrStalled = errors.New("the destination has stopped answering")

// Destination is a place for backups, with what opens it. Each method connects anew, and gives up a destination that hangs.
type Destination struct {
	config.Destination
	Secret string
}

// ParseDestination returns the destination that the settings backup.to and backup.secret describe.
func ParseDestination(to, secret string) (Destination, error) {
	d, err := config.ParseDestination(to)
	return Destination{d, secret}, err
}

// List returns the backups at the destination, the newest first.
func (d Destination) List(ctx context.Context) ([]File, error) {
	files, err := visit(ctx, d, new(progress), func(ctx context.Context, s store) ([]File, error) { return listFiles(ctx, s) })
	return slices.DeleteFunc(files, func(f File) bool { return f.isPartial }), err
}

// Open begins to read a backup. Reading reports what fails, and the reader may take its time.
func (d Destination) Open(ctx context.Context, name string) io.ReadCloser {
	r, w := io.Pipe()
	go func() {
		p := new(progress)
		_, err := visit(ctx, d, p, func(ctx context.Context, s store) (any, error) { return nil, s.get(ctx, name, handOver{w, p}) })
		w.CloseWithError(err)
	}()
	return r
}

// visit connects to a destination and calls use. It does not wait for a call that hangs, as one on a dead network disk does for ever,
// so use must share nothing with its caller.
func visit[T any](ctx context.Context, d Destination, p *progress, use func(context.Context, store) (T, error)) (none T, _ error) {
	ctx, hangUp := context.WithCancel(ctx)
	defer hangUp()
	var result T
	done := make(chan error, 1)
	go func() {
		s, err := d.connect(ctx, p)
		if err == nil {
			result, err = use(ctx, s)
		}
		done <- err
	}()
	for {
		select {
		case err := <-done:
			return result, err
		case <-ctx.Done():
			return none, ctx.Err()
		case <-time.After(d.Timeout):
			if !p.hasMoved.Swap(false) && !p.awaitsReader.Load() {
				return none, fmt.Errorf("%w: nothing has moved for %s", ErrStalled, d.Timeout)
			}
		}
	}
}

// connect returns the destination's store, which is closed when ctx ends.
func (d Destination) connect(ctx context.Context, p *progress) (store, error) {
	switch {
	case d.Scheme == "":
		return folderStore(d.Path), nil
	case d.Secret == "":
		return nil, errors.New("its password or key is not given: set backup.secret")
	case d.Scheme == config.SchemeSFTP:
		return connectSFTP(ctx, d)
	}
	return connectS3(ctx, d, p)
}

// progress tells whether a transfer is alive. Only a file's bytes count, because a server whose disk hangs still answers pings.
type progress struct {
	hasMoved, awaitsReader atomic.Bool
}

// Write notes that bytes have moved.
func (p *progress) Write(b []byte) (int, error) {
	p.hasMoved.Store(true)
	return len(b), nil
}

// Read does the same in the form that minio-go calls.
func (p *progress) Read(b []byte) (int, error) { return p.Write(b) }

// handOver passes a download on, and does not blame the destination for the time that this takes.
type handOver struct {
	w io.Writer
	p *progress
}

// Write implements io.Writer.
func (h handOver) Write(b []byte) (int, error) {
	h.p.awaitsReader.Store(true)
	defer h.p.awaitsReader.Store(false)
	defer h.p.hasMoved.Store(true)
	return h.w.Write(b)
}
