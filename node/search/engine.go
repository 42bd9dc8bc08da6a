package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"vigie/cluster/store/seal"
	"vigie/index/face/kernel"
	"vigie/internal/hint"
	"vigie/internal/wrap"
	"vigie/matcher/face"
	"vigie/matcher/face/apart"
	"vigie/matcher/face/dlib"
	"vigie/matcher/population"
	"vigie/models"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// FaceEngine turns photos into templates. *face.Engine implements it.
type FaceEngine interface {
	photoReader
	apart.PageWorker
	Model() string
	Detector() string
	Close() error
}

// photoReader is the part of an Engine that reads photos.
type photoReader interface {
	Extract(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error)
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
}

// open loads the configured engine in this process, with the second encoder unless second is nil. An engine or encoder
// that is configured but can't run is an error, because the node would otherwise answer with other scores than its
// configuration promises.
func open(c config.Faces, model string, second *SecondEncoder, log *slog.Logger) (FaceEngine, error) {
	if c.Engine == "off" {
		log.Warn("the face engine is off: photos are refused, templates and names match", "key", "faces.engine")
		return disabled{model}, nil
	}
	if !dlib.Available() {
		return nil, hint.Wrap(ErrNotBuilt,
			"Build it with cgo (`make build`), or set faces.engine to \"off\" to serve names, documents and templates only.")
	}
	dir, err := models.FindDir(c.ModelsDir)
	if err != nil {
		return nil, err
	}
	workers := cmp.Or(c.Workers, runtime.GOMAXPROCS(0))
	opt := face.Options{
		ModelDir: dir, Workers: workers, Queue: c.MaxQueue, MaxBytes: c.MaxBytes, MaxPixels: c.MaxPixels, Logger: log,
		GoFace: c.Engine == "go-face",
	}
	if second != nil {
		opt.Second = &second.Options
	}
	e, err := face.NewEngine(opt)
	if errors.Is(err, face.ErrSecond) {
		return nil, hint.Wrap(fmt.Errorf("start the face engine: %w", err), secondHint)
	} else if err != nil {
		return nil, fmt.Errorf("start the face engine: %w", err)
	}
	if second != nil {
		if err := testSecond(e, second, log); err != nil {
			return nil, errors.Join(err, e.Close())
		}
	}
	forward := warnOfSelfTest(e, log)
	log.Info("the face engine is ready", "engine", c.Engine, "workers", workers, "forward_pass", forward.String(), "model", e.Model(),
		"detector", e.Detector())
	return e, nil
}

// warnOfSelfTest logs what is wrong with the engine, and returns the time of a forward pass.
func warnOfSelfTest(e *face.Engine, log *slog.Logger) time.Duration {
	forward, warning := e.SelfTest()
	if warning != "" {
		log.Warn("the face engine is not what it should be; see 'vigie doctor'", "warning", warning, "forward_pass", forward.String())
	}
	return forward
}

// testSecond runs the second encoder's self-test before the first photo arrives, and logs which encoder it is.
func testSecond(e *face.Engine, s *SecondEncoder, log *slog.Logger) error {
	forward, err := e.SecondTest()
	if err != nil {
		return hint.Wrap(fmt.Errorf("start the face engine: %w", err), secondHint)
	}
	log.Info("a second face encoder is ready", "recipe", s.Recipe.ID, "licence", s.Recipe.File.Licence,
		"calibration", s.Calibration.Version(), "forward_pass", forward.String())
	if s.Recipe.Use == models.UseEvaluation {
		log.Warn(EvaluationOnly, "recipe", s.Recipe.ID)
	}
	return nil
}

// EvaluationOnly is the warning about a second encoder whose training data is undocumented.
const EvaluationOnly = "the second encoder is for evaluation only: its training data is not documented; " +
	"measure with it, but base no decision about a person on it"

// disabled is the Engine of a node with faces.engine off. It refuses every photo.
type disabled struct{ model string }

func (disabled) refuse() error {
	return &watchlist.FaceError{
		Code: watchlist.FaceEngineAbsent, Detail: "this node runs without the face engine; ask another node, or send a template",
	}
}

func (n disabled) Extract(context.Context, watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	return watchlist.FaceSample{}, nil, n.refuse()
}

func (n disabled) Enrol(context.Context, watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	return watchlist.FaceSample{}, nil, n.refuse()
}

func (n disabled) Judge(context.Context, watchlist.Photo, bool) (watchlist.FaceSample, error) {
	return watchlist.FaceSample{}, n.refuse()
}

func (n disabled) ScanPage(context.Context, []byte) (mrz.Scan, error) { return mrz.Scan{}, n.refuse() }

func (n disabled) ConvertToJPEG(context.Context, []byte) ([]byte, error) { return nil, n.refuse() }

func (n disabled) Model() string { return n.model }

func (disabled) Detector() string { return "" }

func (disabled) Close() error { return nil }

// ErrNotBuilt means that the face engine is not compiled in.
var ErrNotBuilt = errors.New("this vigie was built without the face engine")

// ModelsDir finds and verifies the folder of the models, and returns its absolute path. It fails with ErrNotBuilt if
// there is no engine to use the models.
func ModelsDir(configured string) (string, error) {
	if !dlib.Available() {
		return "", ErrNotBuilt
	}
	dir, err := models.FindDir(configured)
	if err != nil {
		return "", err
	}
	for _, problem := range models.Verify(dir) {
		err = errors.Join(err, problem)
	}
	if dir, aerr := filepath.Abs(dir); err == nil {
		return dir, aerr
	}
	return "", err
}

// OpenPopulation reads a population file that is sealed with the cluster key.
func OpenPopulation(path string, key *seal.Key) (*population.Population, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	held, err := population.Read(f, key)
	return held, wrap.Error(err, path)
}

// Kernel returns the search kernel that match.kernel names. "auto" is the fastest kernel that this CPU can run.
func Kernel(name string) (*kernel.Set, error) {
	if name == "auto" {
		return kernel.Best(), nil
	}
	k, err := kernel.ByName(name)
	if err != nil {
		return nil, hint.Wrap(err, "Set match.kernel to \"auto\", or to one that this CPU has.")
	}
	return k, nil
}

// KernelNames lists the kernels that this CPU can run, the fastest first.
func KernelNames() string {
	return strings.Join(watchlist.Map(kernel.Available(), (*kernel.Set).Name), ", ")
}
