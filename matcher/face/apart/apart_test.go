package apart

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// The test binary is the worker when this is set.
const asWorker = "VIGIE_TEST_FACE_WORKER"

func TestMain(m *testing.M) {
	if os.Getenv(asWorker) != "" {
		if err := worker(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(3)
		}
		return
	}
	os.Exit(m.Run())
}

func worker() error {
	parent, setup, err := Greet(2, 1000)
	if err != nil {
		return err
	}
	if bytes.Equal(setup, []byte("broken")) {
		return parent.Answer(Ready{Failed: "no models", Hint: "fetch them"})
	}
	if bytes.Equal(setup, []byte("dying")) {
		return errors.New("it ends without an answer")
	}
	if err := Confine(2); err != nil {
		return err
	}
	if err := parent.Answer(Ready{Model: "test"}); err != nil {
		return err
	}
	return parent.Serve(fake{})
}

// fake does what the photo says.
type fake struct{}

func (fake) Extract(_ context.Context, p watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	s := watchlist.FaceSample{Model: "test", Template: make([]float32, 128)}
	s.Template[0] = 1
	switch word, arg, _ := strings.Cut(string(p.Bytes), " "); word {
	case "crash":
		go func() { panic("taken over") }()
		select {}
	case "hang":
		select {}
	case "slow":
		time.Sleep(300 * time.Millisecond)
	case "long": // enough for a busy machine to send others
		time.Sleep(3 * time.Second)
	case "foreign":
		s.Model = "another"
	case "file":
		_, err := os.ReadFile("/etc/hostname")
		return s, nil, fmt.Errorf("open: %w", err)
	case "dial":
		_, err := net.Dial("tcp", "127.0.0.1:1")
		return s, nil, fmt.Errorf("dial: %w", err)
	case "run":
		return s, nil, fmt.Errorf("run: %w", exec.Command("/bin/true").Run())
	case "kill":
		victim, _ := strconv.Atoi(arg)
		return s, nil, fmt.Errorf("kill: %w", unix.Tgkill(victim, victim, unix.SIGKILL))
	case "signal": // a pipe that is read would have the kernel send it
		_, err := unix.FcntlInt(0, unix.F_SETOWN, os.Getppid())
		return s, nil, fmt.Errorf("signal: %w", err)
	case "fork":
		pid, _, err := unix.RawSyscall(unix.SYS_CLONE, uintptr(unix.SIGCHLD), 0, 0)
		if err == 0 && pid == 0 {
			unix.RawSyscall(unix.SYS_EXIT_GROUP, 0, 0, 0)
		}
		return s, nil, fmt.Errorf("fork: %w", err)
	case "memory":
		b := make([]byte, 8<<30)
		for i := 0; i < len(b); i += 4096 {
			b[i] = 1
		}
		runtime.KeepAlive(b)
	case "pid":
		return s, nil, fmt.Errorf("pid %d", os.Getpid())
	case "cores":
		return s, nil, fmt.Errorf("cores %d", runtime.GOMAXPROCS(0))
	case "none":
		return s, nil, &watchlist.FaceError{Code: watchlist.FaceNone, Detail: "none", Boxes: []watchlist.Box{{Left: 1}}, Err: errors.New("cause")}
	}
	return s, []watchlist.StageTime{{Stage: "a", Micros: 7}}, nil
}

func (f fake) Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error) {
	s, _, err := f.Extract(ctx, p)
	return s, p.Bytes, err
}

func (fake) Judge(_ context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error) {
	return watchlist.FaceSample{Quality: watchlist.FaceQuality{Flags: []string{fmt.Sprint(reference, p.Source, *p.Face)}}}, nil
}

func options(log *bytes.Buffer, setup string) Options {
	return Options{
		Command: func() *exec.Cmd {
			cmd := exec.Command(os.Args[0])
			cmd.Env = append(os.Environ(), asWorker+"=1")
			return cmd
		},
		Setup: []byte(setup), Workers: 2, Queue: 20, MaxBytes: 1000, Patience: 10 * time.Second,
		Logger: slog.New(slog.NewTextHandler(log, nil)),
	}
}

func open(t *testing.T, change ...func(*Options)) (*Engine, *bytes.Buffer) {
	t.Helper()
	log := &bytes.Buffer{}
	opt := options(log, "")
	for _, f := range change {
		f(&opt)
	}
	e, err := Open(opt)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = e.Close() })
	return e, log
}

func photo(text string) watchlist.Photo { return watchlist.Photo{Bytes: []byte(text)} }

func TestAnswersPassUnchanged(t *testing.T) {
	e, _ := open(t)
	want, stages, _ := fake{}.Extract(t.Context(), photo("x"))
	if got, s, err := e.Extract(t.Context(), photo("x")); err != nil || !reflect.DeepEqual(got, want) || !reflect.DeepEqual(s, stages) {
		t.Errorf("%+v %v %v", got, s, err)
	}
	if _, kept, err := e.Enrol(t.Context(), photo("\xff\xd8\xff\xe0")); err != nil || string(kept) != "\xff\xd8\xff\xe0" {
		t.Errorf("kept %q %v", kept, err)
	}
	box := watchlist.Box{Left: 1, Top: 2, Right: 3, Bottom: 4}
	for _, reference := range []bool{false, true} {
		s, err := e.Judge(t.Context(), watchlist.Photo{Bytes: []byte("x"), Face: &box, Source: watchlist.SourceLive}, reference)
		if want := fmt.Sprint(reference, watchlist.SourceLive, box); err != nil || len(s.Quality.Flags) != 1 || s.Quality.Flags[0] != want {
			t.Errorf("%+v %v, want %s", s, err, want)
		}
	}
	_, _, err := e.Extract(t.Context(), photo("none"))
	var face *watchlist.FaceError
	if !errors.As(err, &face) || face.Code != watchlist.FaceNone || len(face.Boxes) != 1 || face.Err == nil || face.Err.Error() != "cause" {
		t.Errorf("%#v", err)
	}
	if _, _, err := e.Extract(t.Context(), photo(strings.Repeat("x", 1001))); !errors.As(err, &face) || face.Code != watchlist.FaceImageTooLarge {
		t.Errorf("a photo that is too large: %v", err)
	}
}

// TestOnePhotoCostsNobodyElse: photos that end the process are refused, and all others
// are answered, also those that were in it.
func TestOnePhotoCostsNobodyElse(t *testing.T) {
	e, log := open(t)
	var all sync.WaitGroup
	for i := range 12 {
		text := []string{"slow", "crash", "x"}[i%3]
		all.Go(func() {
			_, _, err := e.Extract(t.Context(), photo(text))
			var face *watchlist.FaceError
			if refused := errors.As(err, &face) && face.Code == watchlist.FaceCorrupt; refused != (text == "crash") || err != nil && !refused {
				t.Errorf("%s: %v", text, err)
			}
		})
	}
	all.Wait()
	if e.Ended() < 4 || e.PID() == 0 && log.Len() == 0 {
		t.Errorf("%d ends counted\n%s", e.Ended(), log)
	}
}

func TestHungWorkerIsEnded(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	e, _ := open(t, func(o *Options) { o.Patience = 3 * time.Second })
	var face *watchlist.FaceError
	if _, _, err := e.Extract(t.Context(), photo("hang")); !errors.As(err, &face) || face.Code != watchlist.FaceCorrupt {
		t.Errorf("%v", err)
	}
	if _, _, err := e.Extract(t.Context(), photo("x")); err != nil {
		t.Errorf("after it: %v", err)
	}
}

func TestQueueIsBounded(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	e, _ := open(t, func(o *Options) { o.Queue = 1 })
	var face *watchlist.FaceError
	refused, all := make(chan error, 6), sync.WaitGroup{}
	for range 6 {
		all.Go(func() {
			if _, _, err := e.Extract(t.Context(), photo("long")); err != nil {
				refused <- err
			}
		})
	}
	all.Wait()
	if len(refused) != 3 {
		t.Errorf("%d of 6 were refused, want those beyond two workers and one place to wait", len(refused))
	}
	if err := <-refused; !errors.As(err, &face) || face.Code != watchlist.FaceEngineOverload {
		t.Error(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if _, _, err := e.Extract(ctx, photo("slow")); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%v", err)
	}
}

// TestConfined: what a photo may do that took the process over.
func TestConfined(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux confines")
	}
	e, _ := open(t)
	victim := exec.Command("sleep", "60")
	if err := victim.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() { _, _ = victim.Process.Kill(), victim.Wait() }()
	for _, what := range []string{"file", "dial", "run", "kill " + strconv.Itoa(victim.Process.Pid), "signal", "fork"} {
		if _, _, err := e.Extract(t.Context(), photo(what)); err == nil || !strings.Contains(err.Error(), "operation not permitted") {
			t.Errorf("%s: %v", what, err)
		}
	}
	var face *watchlist.FaceError
	if _, _, err := e.Extract(t.Context(), photo("memory")); !errors.As(err, &face) || face.Code != watchlist.FaceCorrupt {
		t.Errorf("8 GiB: %v", err)
	}
	for _, text := range []string{"foreign"} {
		if _, _, err := e.Extract(t.Context(), photo(text)); err == nil {
			t.Errorf("%s: taken", text)
		}
	}
	if _, _, err := e.Enrol(t.Context(), photo("<script>")); err == nil {
		t.Error("something that is no JPEG is kept")
	}
}

func TestStartThatFails(t *testing.T) {
	_, err := Open(options(&bytes.Buffer{}, "broken"))
	var why *StartError
	if !errors.As(err, &why) || why.Reason != "no models" || why.Hint != "fetch them" {
		t.Errorf("%v", err)
	}
}

func TestWorkerThatEndsWhileStartingIsNotWaitedFor(t *testing.T) {
	_, err := Open(options(&bytes.Buffer{}, "dying"))
	if errors.Is(err, os.ErrDeadlineExceeded) || !strings.Contains(fmt.Sprint(err), "ended before it was ready (exit status 3)") {
		t.Errorf("got %v, want the worker's end and its status", err)
	}
}
