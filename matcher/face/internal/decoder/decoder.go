package decoder

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
)

const program, greeting = "vigie-decode", "vigie-decode 1\n"

// These are the tasks of a Request.
const (
	MeasureTIFF = iota
	DecodeTIFF
	DrawPDF
)

// Request asks for so many Rows of RowBytes each. Run sets FileBytes.
type Request struct {
	Task, FileBytes, RowBytes, Rows int64
	// Page, from 0, is drawn at DPI from the pixel at Left and Top.
	Page, Left, Top int64
	DPI             float64
}

// These are the errors of Run.
var (
	ErrMissing      = errors.New(program + " is missing, does not start, or is of another release")
	ErrDamaged      = errors.New(program + " can't read the file")
	ErrRare         = errors.New(program + " does not know the coding")
	ErrSeveralPages = errors.New(program + " finds several pages")
	ErrOverLimit    = errors.New(program + " ran out of memory or time")
)

// outcomes holds the error for each status that ends an answer. The next status announces a row.
var outcomes = []error{nil, ErrDamaged, ErrRare, ErrSeveralPages, ErrOverLimit}

// These belong to the whole process, as its confinement does. reserved holds the idle programs, and is nil without Reserve.
var (
	reserved chan *process
	lost     atomic.Bool
)

// Find returns the program's path.
func Find() (string, error) {
	if self, err := os.Executable(); err == nil {
		if path, err := exec.LookPath(filepath.Join(filepath.Dir(self), program)); err == nil {
			return path, nil
		}
	}
	return exec.LookPath(program)
}

// Reserve starts up to n programs, which serve all later calls of Run and end with this process. It must not be called
// beside Run. If none starts, Run reports that.
func Reserve(n int) {
	idle := make(chan *process, n)
	for range n {
		if p, err := start(context.Background()); err == nil {
			idle <- p
			reserved = idle
		}
	}
}

// Lost reports whether a reserved program was found to have ended. Only a new process can replace it.
func Lost() bool { return lost.Load() }

// Run calls put with each row that the program makes of the file. It may be called concurrently. ctx ends the work, except
// in a reserved program, which has only its own limit of 25 s.
func Run(ctx context.Context, r Request, file []byte, put func(y int, row []byte)) (err error) {
	var p *process
	if reserved != nil {
		p = <-reserved
		defer func() { reserved <- p }()
	} else {
		if p, err = start(ctx); err != nil {
			return errors.Join(context.Cause(ctx), fmt.Errorf("%w: %w", ErrMissing, err))
		}
		defer p.stop()
	}
	status, err := p.exchange(r, file, put)
	if err != nil {
		lost.Store(reserved != nil)
		return errors.Join(context.Cause(ctx), fmt.Errorf("%s ended: %w", program, err))
	}
	return outcomes[status]
}

// process is a running program, which works on one file at a time.
type process struct {
	cmd      *exec.Cmd
	requests io.Writer
	answers  *bufio.Reader
}

func start(ctx context.Context) (*process, error) {
	path, err := Find()
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, path)
	cmd.Env = []string{"LD_LIBRARY_PATH=" + os.Getenv("LD_LIBRARY_PATH")} // Other variables may hold credentials.
	requests, errIn := cmd.StdinPipe()
	answers, errOut := cmd.StdoutPipe()
	if err := errors.Join(errIn, errOut); err != nil {
		return nil, err
	} else if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &process{cmd, requests, bufio.NewReader(answers)}
	if line, _ := p.answers.ReadString('\n'); line != greeting {
		p.stop()
		return nil, fmt.Errorf("%s greets with %q", path, line)
	}
	return p, nil
}

func (p *process) stop() {
	_ = p.cmd.Process.Kill() // It may have ended.
	_ = p.cmd.Wait()
}

// exchange sends a request and reads its answer to the end.
func (p *process) exchange(r Request, file []byte, put func(y int, row []byte)) (status byte, err error) {
	r.FileBytes = int64(len(file))
	if err := binary.Write(p.requests, binary.NativeEndian, r); err != nil {
		return 0, err
	} else if _, err := p.requests.Write(file); err != nil {
		return 0, err
	}
	for y, row := 0, make([]byte, r.RowBytes); ; y++ {
		if status, err = p.answers.ReadByte(); err != nil || int(status) < len(outcomes) {
			return status, err
		} else if _, err := io.ReadFull(p.answers, row); err != nil {
			return 0, err
		}
		put(y, row)
	}
}
