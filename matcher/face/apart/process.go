package apart

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"
)

// StartError says why the process can't work, and what to do.
type StartError struct{ Reason, Hint string }

// Error implements error.
func (e *StartError) Error() string { return e.Reason }

// process is one run of the worker.
type process struct {
	cmd   *exec.Cmd
	model string
	idle  chan line // as many as photos at once
	gone  chan struct{}
	err   error // of the process, once gone is closed
}

// start runs the process until it is ready.
func (e *Engine) start() (_ *process, err error) {
	p := &process{cmd: e.opt.Command(), idle: make(chan line, e.opt.Workers), gone: make(chan struct{})}
	var theirs []*os.File
	closeTheirs := func() {
		for _, f := range theirs {
			_ = f.Close()
		}
	}
	defer closeTheirs()
	var lines []line
	for range e.opt.Workers {
		in, requests, err := os.Pipe()
		if err != nil {
			return nil, fmt.Errorf("starting the face worker: %w", err)
		}
		replies, out, err := os.Pipe()
		if err != nil {
			return nil, errors.Join(fmt.Errorf("starting the face worker: %w", err), in.Close(), requests.Close())
		}
		theirs, lines = append(theirs, in, out), append(lines, line{in: replies, out: requests})
	}
	p.cmd.ExtraFiles = theirs
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting the face worker: %w", err)
	}
	closeTheirs() // While these ends are open here, no read notices that the process has ended.
	go func() {
		p.err = p.cmd.Wait()
		close(p.gone)
	}()
	var ready Ready
	first := lines[0]
	err = errors.Join(deadline(first, e.opt.Start), send(first.out, e.opt.Setup))
	if err == nil {
		err = receive(first.in, overhead, &ready)
	}
	switch {
	case err == nil && ready.Failed != "":
		err = &StartError{ready.Failed, ready.Hint}
	case err == nil && e.model != "" && ready.Model != e.model:
		err = fmt.Errorf("the face worker now makes templates of %q, not of %q: was the program replaced? Restart the node", ready.Model, e.model)
	case errors.Is(err, os.ErrDeadlineExceeded):
		err = fmt.Errorf("the face worker did not get ready within %s: free the processor, lower faces.workers or use a smaller encoder: %w",
			e.opt.Start, err)
	case err != nil:
		p.end()
		err = fmt.Errorf("the face worker ended before it was ready (%s): %w", p.why(), err)
	}
	for _, l := range lines {
		p.idle <- l
	}
	if err != nil {
		p.end()
		return nil, err
	}
	p.model = ready.Model
	e.detector.Store(&ready.Detector)
	return p, nil
}

// deadline bounds what is under way on a line; 0 ends that.
func deadline(l line, in time.Duration) error {
	var at time.Time
	if in > 0 {
		at = time.Now().Add(in)
	}
	return errors.Join(l.in.SetDeadline(at), l.out.SetDeadline(at))
}

// exchange sends a request and waits for the reply. After an error the process is
// ended.
func (p *process) exchange(req *request, out *reply, patience time.Duration) error {
	var l line
	select {
	case l = <-p.idle:
	case <-p.gone:
		return errors.New(p.why())
	}
	err := deadline(l, patience)
	if err == nil {
		err = send(l.out, req)
	}
	if err == nil {
		err = receive(l.in, maxReply, out)
	}
	p.idle <- l
	if err != nil {
		p.end()
	}
	return err
}

// maxReply is for a photo that an entry keeps, of 1280 px at most.
const maxReply = 8 << 20

// over reports whether the process has ended.
func (p *process) over() bool {
	select {
	case <-p.gone:
		return true
	default:
		return false
	}
}

// end ends the process, waits for that, and closes the pipes that nobody uses.
func (p *process) end() {
	_ = p.cmd.Process.Kill() // it may have ended
	<-p.gone
	for {
		select {
		case l := <-p.idle:
			_, _ = l.in.Close(), l.out.Close()
		default:
			return
		}
	}
}

// why says how the process ended.
func (p *process) why() string {
	if p.err == nil {
		return "it ended by itself"
	}
	return p.err.Error()
}
