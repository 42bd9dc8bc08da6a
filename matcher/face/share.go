package face

import (
	"errors"

	"vigie/matcher/face/dlib"
)

// A photo that finds another worker idle has it do half of two steps: searching
// for faces, and encoding. When all are at work it does both halves itself. All
// workers give the same bits, so that the answer does not depend on it.

// idle gives a worker that nobody uses, if there is one. beside gives it back.
func (e *Engine) idle() (recogniser, bool) {
	select {
	case helper := <-e.workers:
		return helper, true
	default:
		return nil, false
	}
}

// outcome is how a helper fared.
type outcome struct {
	err      error
	panicked any
}

// beside runs theirs on the helper and ours in this goroutine, and gives the helper back.
func (e *Engine) beside(helper recogniser, theirs func(encoder) error, ours func() error) error {
	return runTogether(func() error {
		defer func() { e.workers <- helper }()
		return theirs(helper)
	}, ours)
}

// shareIfIdle runs two steps at once if a worker is idle, and else in turn. The workers thus bound the memory that steps take.
func (e *Engine) shareIfIdle(theirs, ours func() error) error {
	helper, ok := e.idle()
	if !ok {
		return errors.Join(theirs(), ours())
	}
	return e.beside(helper, func(encoder) error { return theirs() }, ours)
}

// runTogether runs theirs in another goroutine and ours in this one, and waits for both, whatever becomes of them.
func runTogether(theirs, ours func() error) error {
	done := make(chan outcome, 1)
	go func() {
		var o outcome
		defer func() {
			o.panicked = recover()
			done <- o
		}()
		o.err = theirs()
	}()
	var o outcome
	err := func() error {
		defer func() { o = <-done }() // theirs may use what the caller holds: wait, even in a panic
		return ours()
	}()
	if o.panicked != nil {
		panic(o.panicked) // in the job's goroutine, which answers for it
	}
	return errors.Join(err, o.err)
}

// scanLevels searches the levels of a picture's pyramid from first up to, not including, end, and returns the hits of
// finer levels first. An idle worker takes the two finest levels, which are as much work as all the others.
func (e *Engine) scanLevels(worker encoder, p dlib.Pixels, first, end int) ([]dlib.Hits, error) {
	if middle := min(first+2, end-1); middle > first {
		if helper, ok := e.idle(); ok {
			hits := make([]dlib.Hits, 2)
			return hits, e.beside(helper, func(w encoder) (err error) {
				hits[0], err = w.ScanLevels(p, first, middle)
				return err
			}, func() (err error) {
				hits[1], err = worker.ScanLevels(p, middle, end)
				return err
			})
		}
	}
	hits, err := worker.ScanLevels(p, first, end)
	return []dlib.Hits{hits}, err
}

// embed encodes crops of a face: those of the steady chip on another worker if
// one is idle.
func (e *Engine) embed(worker encoder, f *aligned, which []crop, out *encodings) error {
	some := func(worker encoder, steady bool) error {
		for _, c := range which {
			if c.steady() != steady {
				continue
			}
			chip, err := f.crop(worker, c)
			if err == nil {
				out[c], err = worker.Embed(chip)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	if len(which) == 1 {
		return some(worker, which[0].steady())
	}
	helper, ok := e.idle()
	if !ok {
		if err := some(worker, false); err != nil {
			return err
		}
		return some(worker, true)
	}
	return e.beside(helper,
		func(w encoder) error { return some(w, true) },
		func() error { return some(worker, false) })
}
