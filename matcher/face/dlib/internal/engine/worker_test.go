//go:build cgo && !nodlib

// A test inside the package would have the C++ compiled a second time.

package engine_test

import (
	"math/rand/v2"
	"os"
	"testing"

	"golang.org/x/sys/cpu"

	"vigie/matcher/face/dlib/internal/engine"
)

func TestAVX512GivesTheSameBits(t *testing.T) {
	const modelDir = "../../../../../var/models"
	if _, err := os.Stat(modelDir); err != nil || !cpu.X86.HasAVX512F {
		t.Skip("SKIPPED: this needs a CPU with AVX-512, and `make models`")
	}
	chip := make([]byte, engine.ChipBytes)
	_, _ = rand.NewChaCha8([32]byte{}).Read(chip)
	encode := func(avx512 bool) [128]float32 {
		w, err := engine.Open(modelDir, avx512)
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		template, err := w.Embed(chip)
		if err != nil {
			t.Fatal(err)
		}
		return template
	}
	if narrow, wide := encode(false), encode(true); narrow != wide {
		t.Errorf("AVX2 gives %v, AVX-512 gives %v", narrow, wide)
	}
}
