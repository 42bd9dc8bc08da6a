package core

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/models"
)

// BenchmarkKernels measures the time from a portrait to its answer on nodes that see fewer instruction sets, and in the last release.
// Run it with make bench-kernels.
func BenchmarkKernels(b *testing.B) {
	if os.Getenv("VIGIE_LAST_RELEASE") == "" {
		b.Skip("make bench-kernels runs this")
	}
	b.Run("Recommended", func(b *testing.B) { compareKernels(b, models.RecommendedRecipe) })
	b.Run("Dlib", func(b *testing.B) { compareKernels(b, "") })
}

func compareKernels(b *testing.B, recipe string) {
	now, released := os.Getenv("VIGIE_BINARY"), os.Getenv("VIGIE_LAST_RELEASE")
	nodes := map[string]*measuredNode{
		"best":          startNodeOn(b, now, recipe, nil),
		"best-released": startNodeOn(b, released, recipe, nil),
		"avx2":          startNodeOn(b, now, recipe, preload(b, "noavx512.so")),
		"avx2-released": startNodeOn(b, released, recipe, preload(b, "noavx512.so")),
		"v2":            startNodeOn(b, now, recipe, preload(b, "noavx.so")),
	}
	for _, n := range nodes {
		must(b, n.fill(b.Context(), *listSize))
		must(b, benchmarks.AwaitTextIndex(b.Context(), n.cluster))
		awaitIdle(b, n.cluster.PID(0))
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
	findMedian := func(name string) float64 { return eval.Summarise(times[name]).P50 }
	b.ReportMetric(findMedian("best"), "ms-best")
	for _, pair := range [][2]string{{"v2", "best"}, {"avx2", "best"}, {"best", "best-released"}, {"avx2", "avx2-released"}} {
		b.ReportMetric(findMedian(pair[0])/findMedian(pair[1]), pair[0]+"/"+pair[1])
	}
}

// preload returns the environment of a process that loads a library of var/bench first. OpenBLAS then chooses its own kernels.
func preload(b *testing.B, library string) []string {
	path, err := filepath.Abs("../../var/bench/" + library)
	must(b, err)
	isForced := func(variable string) bool { return strings.HasPrefix(variable, "OPENBLAS_CORETYPE=") }
	return append(slices.DeleteFunc(os.Environ(), isForced), "LD_PRELOAD="+path)
}
