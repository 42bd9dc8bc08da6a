package apart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os/exec"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"vigie/watchlist"
)

// Options set up an Engine. Command and Workers are required.
type Options struct {
	// Command makes the process, not yet started, without extra files; it calls Greet
	// with Workers and MaxBytes. Setup is what Greet gives it.
	Command func() *exec.Cmd
	Setup   []byte
	// Workers is how many photos are worked on at once, Queue how many may wait.
	Workers, Queue int
	// MaxBytes is the largest photo.
	MaxBytes int64
	// Start bounds the start of the process, default 60 s, and Patience the work on a
	// photo, default 30 s: then the process is ended.
	Start, Patience time.Duration
	Logger          *slog.Logger
}

// Engine is a face engine in another process. Its methods may be called concurrently.
type Engine struct {
	opt      Options
	model    string
	detector atomic.Pointer[string]
	inside   atomic.Int64
	ended    atomic.Uint64
	tickets  *semaphore.Weighted // one for each photo; all for one that must be alone

	mu     sync.Mutex // guards the rest, and is held while a process starts
	proc   *process
	closed bool
	failed time.Time // the last start that failed
}

// errEnded: the process ended, or was ended, over a photo.
var errEnded = errors.New("the face worker ended")

// again is how long a start that failed keeps the next from being tried.
const again = time.Second

// Open starts the process and waits until it is ready. It fails with a *StartError
// when the process says why it can't work.
func Open(opt Options) (*Engine, error) {
	opt.Start = cmp.Or(opt.Start, time.Minute)
	opt.Patience = cmp.Or(opt.Patience, 30*time.Second)
	if opt.Logger == nil {
		opt.Logger = slog.New(slog.DiscardHandler)
	}
	e := &Engine{opt: opt, tickets: semaphore.NewWeighted(int64(opt.Workers))}
	p, err := e.start()
	if err != nil {
		return nil, err
	}
	e.proc, e.model = p, p.model
	return e, nil
}

// Model names the encoder and its recipe.
func (e *Engine) Model() string { return e.model }

// Ended counts the processes that ended by themselves, or hung.
func (e *Engine) Ended() uint64 { return e.ended.Load() }

// PID is the id of the process, 0 when none runs.
func (e *Engine) PID() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.proc == nil || e.proc.over() {
		return 0
	}
	return e.proc.cmd.Process.Pid
}

// Close ends the process.
func (e *Engine) Close() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.closed = true
	if e.proc != nil {
		e.proc.end()
	}
	return nil
}

// Extract is that of the engine in the process.
func (e *Engine) Extract(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	r, err := e.work(ctx, &request{Task: taskExtract, Photo: p})
	return r.Sample, r.Stages, err
}

// Enrol is that of the engine in the process.
func (e *Engine) Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	r, err := e.work(ctx, &request{Task: taskEnrol, Photo: p})
	return r.Sample, r.Kept, err
}

// Judge is that of the engine in the process.
func (e *Engine) Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error) {
	what := taskJudge
	if reference {
		what = taskEnrolOK
	}
	r, err := e.work(ctx, &request{Task: what, Photo: p})
	return r.Sample, err
}

// work has one photo worked on, and once more alone when the process ended over it or
// over another photo.
func (e *Engine) work(ctx context.Context, req *request) (reply, error) {
	if int64(len(req.Photo.Bytes)) > e.opt.MaxBytes {
		return reply{}, &watchlist.FaceError{Code: watchlist.FaceImageTooLarge, Detail: fmt.Sprintf("The file has more than %d bytes: send a smaller one.", e.opt.MaxBytes)}
	}
	defer e.inside.Add(-1)
	if e.inside.Add(1) > int64(e.opt.Workers+e.opt.Queue) {
		return reply{}, busy(nil)
	}
	r, err := e.try(ctx, req, 1)
	if !errors.Is(err, errEnded) {
		return r, err
	}
	if r, err = e.try(ctx, req, int64(e.opt.Workers)); errors.Is(err, errEnded) {
		e.opt.Logger.Error("a photo ended the face worker twice, and is refused", "event", "photo_refused", "bytes", len(req.Photo.Bytes), "error", err)
		return reply{}, &watchlist.FaceError{Code: watchlist.FaceCorrupt, Detail: "The image file is damaged: send it again, or take the photo again.", Err: err}
	}
	return r, err
}

// busy is a refusal that asks to come again.
func busy(cause error) error {
	return &watchlist.FaceError{Code: watchlist.FaceEngineOverload, Detail: "All face workers are busy: try again in a few seconds.", Err: cause}
}

// try has a photo worked on with so many of the tickets. A photo that nobody waits for
// any more keeps them until it is done.
func (e *Engine) try(ctx context.Context, req *request, tickets int64) (reply, error) {
	if err := e.tickets.Acquire(ctx, tickets); err != nil {
		return reply{}, busy(err)
	}
	type answer struct {
		reply reply
		err   error
	}
	done := make(chan answer, 1)
	go func() {
		defer e.tickets.Release(tickets)
		var a answer
		p, err := e.running()
		if err != nil {
			a.err = busy(err)
		} else if a.err = p.exchange(req, &a.reply, e.opt.Patience); a.err != nil {
			a.err = fmt.Errorf("%w: %w", errEnded, a.err)
		} else if a.err = a.reply.error(); a.err == nil {
			a.err = e.check(req, &a.reply)
		}
		done <- a
	}()
	select {
	case a := <-done:
		return a.reply, a.err
	case <-ctx.Done():
		return reply{}, busy(ctx.Err())
	}
}

// check refuses answers that the engine never gives: the process may have been taken
// over.
func (e *Engine) check(req *request, r *reply) error {
	enrols := req.Task == taskEnrol || req.Task == taskEnrolHOG
	wantsTemplate := req.Task == taskExtract || req.Task == taskBoth || enrols
	switch {
	case req.Task == taskScanPage || req.Task == taskScanZone:
		return checkScan(r.Scan)
	case wantsTemplate && r.Sample.Model != e.model:
		return errors.New("the face worker answers with a template of another model")
	case wantsTemplate:
		if err := watchlist.CheckTemplate(r.Sample.Template); err != nil {
			return fmt.Errorf("the face worker's answer: %w", err)
		}
	}
	if (enrols || req.Task == taskConvert || req.Task == taskShrink) && !isJPEG(r.Kept) {
		return errors.New("the face worker gives no JPEG to keep")
	}
	return nil
}

// running gives the process, started again if it ended.
func (e *Engine) running() (*process, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case e.closed:
		return nil, errors.New("the face engine is closed")
	case !e.proc.over():
		return e.proc, nil
	case time.Since(e.failed) < again:
		return nil, errors.New("the face worker did not start a moment ago")
	}
	e.ended.Add(1)
	e.opt.Logger.Error("the face worker ended and is started again", "event", "face_worker_ended", "reason", e.proc.why())
	p, err := e.start()
	if err != nil {
		e.failed = time.Now()
		e.opt.Logger.Error("the face worker does not start", "event", "face_worker_absent", "error", err)
		return nil, err
	}
	e.proc = p
	return p, nil
}
