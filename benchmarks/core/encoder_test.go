package core

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"vigie/matcher/eval"
	"vigie/matcher/face"
	"vigie/matcher/face/onnx"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/watchlist"
)

// BenchmarkLargeEncoder compares the memory of a face engine with four workers and with one, for an encoder of ArcFace's size.
// Each engine runs in a process of its own, which is this benchmark again.
func BenchmarkLargeEncoder(b *testing.B) {
	if workers, err := strconv.Atoi(os.Getenv("ENCODER_WORKERS")); err == nil {
		runEncoder(b, os.Getenv("ENCODER_FILE"), workers)
		return
	}
	file := filepath.Join(b.TempDir(), "large.onnx")
	must(b, os.WriteFile(file, onnxtest.LargeModel(260e6), 0o600))
	var peak, resident [2]float64
	for i, workers := range []string{"1", "4"} {
		cmd := exec.CommandContext(b.Context(), os.Args[0], "-test.run=^$", "-test.bench=LargeEncoder", "-test.benchtime=1x")
		cmd.Env = append(os.Environ(), "ENCODER_WORKERS="+workers, "ENCODER_FILE="+file)
		out, _ := cmd.CombinedOutput()
		if _, err := fmt.Sscan(string(out), &peak[i], &resident[i]); err != nil {
			b.Fatalf("%v:\n%s", err, out)
		}
	}
	b.Logf("MB with one worker and with four: peak %.0f, resident %.0f", peak, resident)
	b.ReportMetric(peak[1]/peak[0], "peak-ratio")
	b.ReportMetric(resident[1]/resident[0], "resident-ratio")
}

// runEncoder keeps all workers busy for a while, and prints the peak and the resident memory.
func runEncoder(b *testing.B, file string, workers int) {
	second := &onnx.Options{Library: onnxtest.Runtime(b, "../.."), Model: file, Recipe: onnxtest.Recipe(128, "nchw")}
	content, err := os.Open(file)
	must(b, err)
	defer content.Close()
	digest := sha256.New()
	second.Recipe.File.Size, err = io.Copy(digest, content)
	must(b, err)
	second.Recipe.File.SHA256 = fmt.Sprintf("%x", digest.Sum(nil))
	engine, err := face.NewEngine(face.Options{ModelDir: "../../var/models", Workers: workers, Second: second})
	must(b, err)
	defer engine.Close()
	portrait := watchlist.Photo{Bytes: readPortrait(b, 1)}
	must(b, eval.RunQueue(workers, 12, func(int) error {
		_, _, err := engine.Extract(b.Context(), portrait)
		return err
	}))
	_, peak := readUsage(b, os.Getpid())
	now, err := resident(os.Getpid())
	must(b, err)
	fmt.Println(peak, now)
}
