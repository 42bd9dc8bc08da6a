//go:build cgo && !nodlib

package onnx_test

import (
	"encoding/binary"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/x448/float16"

	"vigie/matcher/face/onnx"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

// A network with every layer that can be converted, and with an input size and a dimension of its own, gives the values
// that are worked out here, and then zeros.
func TestConvertedModel(t *testing.T) {
	graph, err := os.ReadFile(root + "/models/testdata/specimen.xml")
	if err != nil {
		t.Fatal(err)
	}
	var w [141]float64
	var weights []byte
	for i := range w {
		w[i] = float64(i*7%19-9) / 16
		weights = binary.LittleEndian.AppendUint16(weights, float16.Fromfloat32(float32(w[i])).Bits())
	}
	model, err := models.ConvertOpenVINO(graph, weights)
	if err != nil {
		t.Fatal(err)
	}
	o := onnx.Options{Library: onnxtest.Runtime(t, root), Model: filepath.Join(t.TempDir(), "m.onnx"), Recipe: onnxtest.Recipe(128, "nchw")}
	if err := os.WriteFile(o.Model, model, 0o600); err != nil {
		t.Fatal(err)
	}
	o.Recipe.File.Size, o.Recipe.File.SHA256, o.Recipe.Input.Side, o.Recipe.Output.Dim = int64(len(model)), sum(t, o.Model), 64, 32
	chip := new(onnx.Chip)
	for i := range chip {
		chip[i] = float32(1 + i%3)
	}
	got, err := openEncoder(t, o).Embed(chip)
	if err != nil || len(got) != 128 {
		t.Fatalf("%d values, %v", len(got), err)
	}
	const inside = 31.0 / 32 // The kernel's first row and column lie on the padding in one of 32 places.
	for i, v := range got {
		want := 0.0
		if i < 32 {
			want = w[108+i]
			for c := range 3 {
				want += w[12+3*i+c] * float64(1+c) * (w[4*c]*inside*inside + (w[4*c+1]+w[4*c+2])*inside + w[4*c+3])
			}
			want = (max(want, 0) + w[140]*min(want, 0)) / (1 + math.Exp(-want))
		}
		if math.Abs(float64(v)-want) > 1e-4 {
			t.Errorf("value %d is %v, not %v", i, v, want)
		}
	}
}

// The model computes without denormal numbers on every thread, and the caller computes with them afterwards.
func TestDenormalsAreZero(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("only x86 processors are slowed by denormal numbers")
	}
	o := onnx.Options{Library: onnxtest.Runtime(t, root), Model: onnxtest.Write(t, 128, "nchw"), Recipe: onnxtest.Recipe(128, "nchw")}
	e, chip := openEncoder(t, o), new(onnx.Chip)
	for i := range chip {
		chip[i] = 1e-40
	}
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			if _, err := e.Embed(chip); err == nil || !strings.Contains(err.Error(), "zeros only") {
				t.Errorf("denormal levels count: %v", err)
			}
			if math.Float32bits(chip[0]+chip[1]) == 0 {
				t.Error("the thread is left without denormal numbers")
			}
		})
	}
	wg.Wait()
}

func openEncoder(t *testing.T, o onnx.Options) *onnx.Encoder {
	t.Helper()
	pool, err := onnx.Open(o, 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pool[0].Close)
	return pool[0]
}
