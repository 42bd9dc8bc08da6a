package apart

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"

	"vigie/matcher/face/internal/decoder"
	"vigie/watchlist"
)

// Worker is what the process does with photos; *face.Engine is one.
type Worker interface {
	Extract(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error)
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
}

// Ready is what the process says once, when it can work or can't.
type Ready struct {
	// Model names the encoder.
	Model string `cbor:"1,keyasint"`
	// Failed says why it can't work, Hint what to do; "" when it can.
	Failed string `cbor:"2,keyasint,omitempty"`
	Hint   string `cbor:"3,keyasint,omitempty"`
	// Detector names what finds the faces.
	Detector string `cbor:"4,keyasint,omitempty"`
}

// Parent is the node, as its face worker sees it.
type Parent struct {
	lines []line
	limit int64
}

// line carries one photo at a time.
type line struct{ in, out *os.File }

// Greet gives the pipes that Open passes on to a process, and what it is set up with;
// maxBytes is the largest photo. It must be called once, before other files are opened.
func Greet(lines int, maxBytes int64) (*Parent, []byte, error) {
	p := &Parent{limit: maxBytes + overhead}
	for i := range lines {
		// The first three are standard input, output and error.
		p.lines = append(p.lines, line{os.NewFile(uintptr(3+2*i), "requests"), os.NewFile(uintptr(4+2*i), "replies")})
	}
	var setup []byte
	if len(p.lines) == 0 || p.lines[0].in == nil {
		return nil, nil, errors.New("this command is started by a node, not by hand")
	}
	err := receive(p.lines[0].in, overhead, &setup)
	return p, setup, err
}

// Answer says whether the process can work.
func (p *Parent) Answer(r Ready) error { return send(p.lines[0].out, r) }

// Serve works on photos until the node closes the pipes.
func (p *Parent) Serve(w Worker) error {
	errs := make([]error, len(p.lines))
	var all sync.WaitGroup
	for i, l := range p.lines {
		all.Go(func() { errs[i] = l.serve(w, p.limit) })
	}
	all.Wait()
	return errors.Join(errs...)
}

func (l line) serve(w Worker, limit int64) error {
	for {
		var req request
		err := receive(l.in, limit, &req)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		out := do(w, &req)
		if decoder.Lost() { // Hanging up has the node start a new worker, and try the photo there.
			return l.out.Close()
		}
		if err := send(l.out, out); err != nil {
			return err
		}
	}
}

func do(w Worker, req *request) *reply {
	// The node counts the time: it ends a process that takes too long.
	ctx, out := context.Background(), &reply{}
	var err error
	switch req.Task {
	case taskExtract:
		out.Sample, out.Stages, err = w.Extract(ctx, req.Photo)
	case taskEnrol:
		out.Sample, out.Kept, err = w.Enrol(ctx, req.Photo)
	case taskEnrolHOG:
		enrol := w.Enrol
		if d, ok := w.(DetectorWorker); ok {
			enrol = d.EnrolWithHOG
		}
		out.Sample, out.Kept, err = enrol(ctx, req.Photo)
	case taskJudge, taskEnrolOK:
		out.Sample, err = w.Judge(ctx, req.Photo, req.Task == taskEnrolOK)
	case taskScanPage, taskConvert:
		err = doPageTask(ctx, w, req, out)
	case taskShrink, taskScanZone, taskBoth:
		err = doCommandLineTask(ctx, w, req, out)
	default:
		err = errors.New("the face worker does not know this task: node and worker are of different releases")
	}
	out.fail(err)
	return out
}
