//go:build cgo && !nodlib

package onnx

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"sync/atomic"

	ort "github.com/yalue/onnxruntime_go"
	"golang.org/x/sys/unix"

	"vigie/models"
)

// environment is the ONNX Runtime of this process: the library knows one only,
// and it stays loaded.
var environment struct {
	sync.Mutex
	library string // "" until one is loaded
}

// load verifies the library, and loads it once for the process.
func load(o Options) error {
	verified, err := o.freezeLibrary()
	if err != nil {
		return err
	}
	defer verified.Close()
	path, err := filepath.Abs(o.Library)
	if err != nil {
		return fmt.Errorf("the ONNX Runtime's library: %w", err)
	}
	environment.Lock()
	defer environment.Unlock()
	switch environment.library {
	case path:
		return nil
	case "":
	default:
		return fmt.Errorf("the ONNX Runtime is loaded from %s already, and a process can have one only", environment.library)
	}
	ort.SetSharedLibraryPath(fmt.Sprintf("/proc/self/fd/%d", verified.Fd()))
	if err := ort.InitializeEnvironment(ort.WithLogLevelError()); err != nil {
		return fmt.Errorf("load the ONNX Runtime from %s: %w", path, err)
	}
	environment.library = path
	return nil
}

// freezeLibrary returns a verified copy of the library in memory, which nobody can change between its check and its use.
func (o Options) freezeLibrary() (*os.File, error) {
	fd, err := unix.MemfdCreate("onnxruntime", unix.MFD_CLOEXEC|unix.MFD_ALLOW_SEALING)
	if err != nil {
		return nil, fmt.Errorf("make room for the ONNX Runtime's library: %w", err)
	}
	frozen := os.NewFile(uintptr(fd), "onnxruntime")
	if err = o.copyLibrary(frozen); err == nil {
		_, err = unix.FcntlInt(frozen.Fd(), unix.F_ADD_SEALS, unix.F_SEAL_WRITE|unix.F_SEAL_GROW|unix.F_SEAL_SHRINK|unix.F_SEAL_SEAL)
	}
	if err != nil {
		return nil, errors.Join(err, frozen.Close())
	}
	return frozen, nil
}

// sharedSession holds a model's weights for all workers. The runtime lets them run it at the same time.
type sharedSession struct {
	*ort.DynamicAdvancedSession
	input, output ort.Shape
	users         atomic.Int32
}

func (s *sharedSession) release() {
	if s.users.Add(-1) == 0 {
		_ = s.Destroy()
	}
}

// Encoder is one worker. Calls are serialised.
type Encoder struct {
	recipe models.Recipe

	mu      sync.Mutex
	session *sharedSession // nil once closed
	input   *ort.Tensor[float32]
	output  *ort.Tensor[float32]
}

// Available tells whether this build can run ONNX models.
func Available() bool { return true }

// Open verifies library and model, loads them and makes n workers, which share
// the weights. The library stays loaded until the process ends, and a
// second path is refused. Every error names the file that it is about.
func Open(o Options, n int) ([]*Encoder, error) {
	if err := o.Recipe.Check(); err != nil {
		return nil, fmt.Errorf("second encoder: %w", err)
	}
	if err := load(o); err != nil {
		return nil, fmt.Errorf("second encoder: %w", err)
	}
	model, err := readModel(o.Model, o.Recipe.File)
	if err != nil {
		return nil, fmt.Errorf("second encoder: the model of recipe %s: %w", o.Recipe.ID, err)
	}
	defer debug.FreeOSMemory() // The runtime has copied the file's bytes.
	session, err := openSharedSession(model, o.Recipe)
	if err != nil {
		return nil, fmt.Errorf("second encoder: the model %s of recipe %s: %w", o.Model, o.Recipe.ID, err)
	}
	defer session.release()
	var out []*Encoder
	for range n {
		session.users.Add(1)
		e := &Encoder{recipe: o.Recipe, session: session}
		out = append(out, e)
		if e.input, err = ort.NewEmptyTensor[float32](session.input); err == nil {
			e.output, err = ort.NewEmptyTensor[float32](session.output)
		}
		if err != nil {
			for _, e := range out {
				e.Close()
			}
			return nil, fmt.Errorf("second encoder: %w", err)
		}
	}
	return out, nil
}

// openSharedSession returns a session whose only user is the caller.
func openSharedSession(model []byte, r models.Recipe) (*sharedSession, error) {
	var in, out ort.InputOutputInfo
	err := withoutDenormals(func() (err error) {
		in, out, err = shapes(model, r)
		return err
	})
	if err != nil {
		return nil, err
	}
	s := &sharedSession{input: in.Dimensions, output: out.Dimensions}
	s.users.Store(1)
	s.DynamicAdvancedSession, err = openSession(model, in.Name, out.Name)
	return s, err
}

func openSession(model []byte, input string, outputs ...string) (session *ort.DynamicAdvancedSession, _ error) {
	options, err := newSessionOptions()
	if err != nil {
		return nil, err
	}
	err = withoutDenormals(func() (err error) {
		session, err = ort.NewDynamicAdvancedSessionWithONNXData(model, []string{input}, outputs, options)
		return err
	})
	return session, errors.Join(err, options.Destroy())
}

func makeInputShape(in models.RecipeInput) ort.Shape {
	side := int64(in.Pixels())
	if in.Layout == "nhwc" {
		return ort.NewShape(1, side, side, 3)
	}
	return ort.NewShape(1, 3, side, side)
}

// newSessionOptions asks for one thread: the workers fill the cores already, and sums keep their order.
func newSessionOptions() (*ort.SessionOptions, error) {
	options, err := ort.NewSessionOptions()
	if err != nil {
		return nil, err
	}
	err = errors.Join(options.SetIntraOpNumThreads(1), options.SetInterOpNumThreads(1),
		options.SetExecutionMode(ort.ExecutionModeSequential), options.AddSessionConfigEntry("session.set_denormal_as_zero", "1"))
	if err != nil {
		return nil, errors.Join(err, options.Destroy())
	}
	return options, nil
}

// shapes finds the recipe's input and output in the model and gives them with
// the shape for one face.
func shapes(model []byte, r models.Recipe) (in, out ort.InputOutputInfo, err error) {
	ins, outs, err := ort.GetInputOutputInfoWithONNXData(model)
	if err != nil {
		return in, out, err
	}
	if in, err = pick("input", ins, r.Input.Name, makeInputShape(r.Input)); err != nil {
		return in, out, err
	}
	out, err = pick("output", outs, r.Output.Name, ort.NewShape(1, int64(r.Output.Dim)))
	return in, out, err
}

func pick(what string, list []ort.InputOutputInfo, name string, want ort.Shape) (ort.InputOutputInfo, error) {
	for _, i := range list {
		if name != "" && i.Name != name {
			continue
		}
		if name == "" && len(list) != 1 {
			return i, fmt.Errorf("it has %d %ss: the recipe must name one", len(list), what)
		}
		for len(want) < len(i.Dimensions) { // A row may come as [1 512 1 1].
			want = append(want, 1)
		}
		fits := len(i.Dimensions) == len(want) && i.DataType == ort.TensorElementDataTypeFloat
		for k := range want {
			fits = fits && (i.Dimensions[k] == want[k] || i.Dimensions[k] < 1)
		}
		if !fits {
			return i, fmt.Errorf("its %s is %v of %v, and the recipe's is %v of float32", what, i.Dimensions, i.DataType, want)
		}
		i.Dimensions = want
		return i, nil
	}
	return ort.InputOutputInfo{}, fmt.Errorf("it has no %s %q", what, name)
}

// Embed encodes a chip: the recipe's Output.Dim values, finite, as the model gives
// them, and zeros up to the recipe's TemplateDim.
func (e *Encoder) Embed(c *Chip) ([]float32, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.session == nil {
		return nil, ErrClosed
	}
	c.fill(e.input.GetData(), e.recipe.Input)
	run := func() error { return e.session.Run([]ort.Value{e.input}, []ort.Value{e.output}) }
	if err := withoutDenormals(run); err != nil {
		return nil, fmt.Errorf("second encoder: %w", err)
	}
	out := make([]float32, e.recipe.TemplateDim())
	copy(out, e.output.GetData())
	zero := true
	for _, v := range out {
		if isNotFinite(v) {
			return nil, errors.New("second encoder: the model gives values that are not finite")
		}
		zero = zero && v == 0
	}
	if zero {
		return nil, errors.New("second encoder: the model gives zeros only")
	}
	return out, nil
}

// Close frees the worker. It is safe to call more than once. The destroyers of
// the library only fail on what was never made.
func (e *Encoder) Close() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.session != nil {
		e.session.release()
		e.session = nil
	}
	for _, t := range []**ort.Tensor[float32]{&e.input, &e.output} {
		if *t != nil {
			_ = (*t).Destroy()
			*t = nil
		}
	}
}
