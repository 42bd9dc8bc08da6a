package core

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/matcher/eval"
	"vigie/models"
)

// BenchmarkKernels measures the time from a portrait to its answer on nodes that see fewer instruction sets.
// Run it with make bench-kernels.
func BenchmarkKernels(b *testing.B) {
	b.Run("Recommended", func(b *testing.B) { compareKernels(b, models.RecommendedRecipe) })
	b.Run("Dlib", func(b *testing.B) { compareKernels(b, "") })
}

func compareKernels(b *testing.B, recipe string) {
	nodes := map[string]*measuredNode{
		"best": startNode(b, recipe, nil),
		"avx2": startNode(b, recipe, preload(b, "noavx512.so")),
		"v2":   startNode(b, recipe, preload(b, "noavx.so")),
	}
	// An administrator's answers are not padded. The nodes take turns, so that a changing load weighs on all.
	times := map[string][]time.Duration{}
	for range 200 {
		for name, n := range nodes {
			took, err := n.timeRequest(b.Context(), n.cluster.Admin.Key, "/v1/match", n.portrait.body)
			must(b, err)
			times[name] = append(times[name], took)
		}
	}
	for _, name := range []string{"avx2", "v2"} {
		b.ReportMetric(eval.Summarise(times[name]).P50/eval.Summarise(times["best"]).P50, name+"/best")
	}
}

// preload returns the environment of a process that loads a library of var/bench first. OpenBLAS then chooses its own kernels.
func preload(b *testing.B, library string) []string {
	path, err := filepath.Abs("../../var/bench/" + library)
	must(b, err)
	isForced := func(variable string) bool { return strings.HasPrefix(variable, "OPENBLAS_CORETYPE=") }
	return append(slices.DeleteFunc(os.Environ(), isForced), "LD_PRELOAD="+path)
}
