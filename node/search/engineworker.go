package search

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"runtime"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/internal/hint"
	"vigie/matcher/face"
	"vigie/matcher/face/apart"
	"vigie/matcher/face/onnx"
	"vigie/node/config"
	"vigie/watchlist"
)

// workerSetup holds the settings that a node sends to its worker process.
type workerSetup struct {
	Faces config.Faces
	Log   config.Log
	Model string
	// Uncalibrated is a second encoder that is only tried, in place of that of Faces.
	Uncalibrated *onnx.Options
	// MayStayUnconfined lets the process work although it can't give up its rights.
	MayStayUnconfined bool
}

// EnvUnconfined is the environment variable by which a person accepts that photos are read without a sandbox, if it is "1".
const EnvUnconfined = "VIGIE_UNCONFINED"

// ConfinementHint says what to do on a machine that has no sandbox.
const ConfinementHint = "Use a Linux kernel with seccomp filters, and let a container make the system call seccomp. " +
	"A node can also do without photos (faces.engine: off). To read them without a sandbox all the same, set " + EnvUnconfined + "=1."

// WorkerCommand is the name of the hidden subcommand that calls RunWorker.
const WorkerCommand = "face-worker"

func openInWorker(s *workerSetup, log *slog.Logger) (FaceEngine, error) {
	if s.Uncalibrated != nil {
		e, err := face.NewEngine(face.Options{ModelDir: s.Faces.ModelsDir, Workers: s.Faces.Workers, Second: s.Uncalibrated, Logger: log})
		if err != nil {
			return nil, err
		}
		warnOfSelfTest(e, log)
		_, err = e.SecondTest()
		return e, err
	}
	second, err := LoadSecond(s.Faces.Second)
	if err != nil {
		return nil, err
	}
	return open(s.Faces, s.Model, second, log)
}

// StartWorker starts the configured engine in a sandboxed process. It fails if an engine or encoder that is configured
// can't run.
func StartWorker(c config.Faces, logs config.Log, model string, log *slog.Logger) (FaceEngine, error) {
	if c.Engine == "off" {
		return open(c, model, nil, log)
	}
	c.Workers = cmp.Or(c.Workers, runtime.GOMAXPROCS(0))
	worker, err := startWorker(workerSetup{Faces: c, Log: logs, Model: model, MayStayUnconfined: mayStayUnconfined()}, log)
	if err != nil {
		return nil, err
	}
	return worker, nil
}

func mayStayUnconfined() bool { return os.Getenv(EnvUnconfined) == "1" }

// StartEncoder starts a sandboxed process for a command that encodes many photos, with a second encoder unless that is nil.
func StartEncoder(modelsDir string, second *onnx.Options, workers int) (*apart.Engine, error) {
	setup := workerSetup{
		Faces: config.Default().Faces, Log: config.Log{Level: "warn", Format: "text"}, Uncalibrated: second,
		MayStayUnconfined: mayStayUnconfined(),
	}
	setup.Faces.ModelsDir, setup.Faces.Workers, setup.Faces.MaxQueue = modelsDir, workers, 1000
	return startWorker(setup, nil)
}

// StartDecoder starts a sandboxed process without models, for a command that only shrinks or scans a picture.
func StartDecoder() (*apart.Engine, error) { return startDecoder(mayStayUnconfined()) }

func startDecoder(mayStayUnconfined bool) (*apart.Engine, error) {
	faces := config.Faces{Engine: "off", Workers: 1, MaxBytes: config.Default().Faces.MaxBytes}
	return startWorker(workerSetup{Faces: faces, Log: config.Log{Level: "error"}, MayStayUnconfined: mayStayUnconfined}, nil)
}

// CheckConfinement fails unless a worker can give up its rights on this machine.
func CheckConfinement() error {
	worker, err := startDecoder(false)
	if err != nil {
		return err
	}
	return worker.Close()
}

func startWorker(s workerSetup, log *slog.Logger) (*apart.Engine, error) {
	c := s.Faces
	setup, err := json.Marshal(s)
	if err != nil {
		return nil, fmt.Errorf("tell the face worker its settings: %w", err)
	}
	program, err := executablePath()
	if err != nil {
		return nil, err
	}
	e, err := apart.Open(apart.Options{
		Command: func() *exec.Cmd {
			// The flags come first, so that a test's program refuses them. It would otherwise run its tests, and start itself without end.
			cmd := exec.Command(program, fmt.Sprintf("--workers=%d", c.Workers), fmt.Sprintf("--max-bytes=%d", c.MaxBytes), WorkerCommand)
			cmd.Stderr, cmd.Env = os.Stderr, workerEnv(os.Environ())
			return cmd
		},
		Setup: setup, Workers: c.Workers, Queue: c.MaxQueue, MaxBytes: c.MaxBytes, Logger: log,
	})
	if why, ok := errors.AsType[*apart.StartError](err); ok && why.Hint != "" {
		return nil, hint.Wrap(err, "%s", why.Hint)
	}
	return e, err
}

// executablePath returns a path to the file that this process runs, even if an upgrade has replaced the file since.
func executablePath() (string, error) {
	if runtime.GOOS == "linux" {
		return "/proc/self/exe", nil
	}
	return os.Executable()
}

// workerEnv removes Vigie's variables, which may hold credentials, from the worker's environment. VIGIE_MODELS stays.
func workerEnv(env []string) []string {
	return watchlist.Filter(env, func(kv string) bool {
		return !strings.HasPrefix(kv, "VIGIE_") || strings.HasPrefix(kv, "VIGIE_MODELS=")
	})
}

// WorkerCollector returns the metric that counts how often the worker process had to be restarted.
func WorkerCollector(e FaceEngine) prometheus.Collector {
	return prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "vigie_face_worker_ended_total", Help: "Face workers that ended by themselves or hung, and were started again.",
	}, func() float64 {
		if w, ok := e.(*apart.Engine); ok {
			return float64(w.Ended())
		}
		return 0
	})
}

// RunWorker is the body of the worker process: it takes its settings from the node, gives up its rights, and encodes
// photos until the node hangs up. It logs to stderr.
func RunWorker(workers int, maxBytes int64, stderr io.Writer) error {
	parent, b, err := apart.Greet(workers, maxBytes)
	if err != nil {
		return err
	}
	var setup workerSetup
	if err := json.Unmarshal(b, &setup); err != nil {
		return fmt.Errorf("read what the node says: %w", err)
	}
	log := setup.Log.Logger(stderr).With("part", WorkerCommand)
	engine, err := openInWorker(&setup, log)
	if err != nil {
		return parent.Answer(apart.Ready{Failed: err.Error(), Hint: hint.Of(err)})
	}
	if err := apart.Confine(workers); err != nil {
		if !setup.MayStayUnconfined {
			return parent.Answer(apart.Ready{Failed: "photos can't be read in a sandbox here: " + err.Error(), Hint: ConfinementHint})
		}
		log.Warn("photos are read with the node's rights: a photo made to take the decoder over could reach the list",
			"event", "face_worker_unconfined", "error", err)
	}
	if err := parent.Answer(apart.Ready{Model: engine.Model(), Detector: engine.Detector()}); err != nil {
		return err
	}
	return errors.Join(parent.Serve(engine), engine.Close())
}
