package core

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/cpu"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval"
	"vigie/matcher/face/dlib"
	"vigie/matcher/ocr/ocrtest"
	"vigie/models"
	"vigie/watchlist/mrz"
)

var listSize = flag.Int("entries", 100_000, "the number of entries, each with a face, on the nodes of BenchmarkNode")

// rounds is how often the two nodes take turns.
const rounds = 4

// measuredNode is a node with the recommended models and a full list, with the keys of a gate and of an officer.
type measuredNode struct {
	*bench
	gate, officer string
	portrait      photo
}

// BenchmarkNode measures this tree beside the last release, whose figures end in "-released". Run it with make bench-load.
func BenchmarkNode(b *testing.B) {
	if os.Getenv("VIGIE_LAST_RELEASE") == "" {
		b.Skip("make bench-load runs this")
	}
	b.Logf("%d entries; AVX-512: %v", *listSize, cpu.X86.HasAVX512F)
	now, released := startNode(b, os.Getenv("VIGIE_BINARY")), startNode(b, os.Getenv("VIGIE_LAST_RELEASE"))
	nodes := map[string]*measuredNode{"": now, "-released": released}
	var imports errgroup.Group
	for _, n := range nodes {
		imports.Go(func() error { return n.fill(b.Context(), *listSize) })
	}
	must(b, imports.Wait())
	for _, n := range nodes {
		must(b, benchmarks.AwaitTextIndex(b.Context(), n.cluster))
		awaitIdle(b, n.cluster.PID(0))
	}
	b.Run("Zone", func(b *testing.B) { measureZones(b, nodes) })
	b.Run("Portrait", func(b *testing.B) { measurePortraits(b, nodes) })
	b.Run("GateAlone", func(b *testing.B) { measureGateAlone(b, now, released) })
	b.Run("Officer", func(b *testing.B) { measureOfficer(b, now, 100) })
	b.Run("Officer-released", func(b *testing.B) { measureOfficer(b, released, 6) })
}

var must = testkit.Must

func readPortrait(b *testing.B, number int) []byte {
	file, err := os.ReadFile(fmt.Sprintf("../../var/demo-faces/profile-picture-%d.jpg", number))
	must(b, err)
	return file
}

func startNode(b *testing.B, binary string) *measuredNode {
	return startNodeOn(b, binary, models.RecommendedRecipe, nil)
}

// startNodeOn starts a node in an environment, with the second encoder of a recipe or with dlib alone.
func startNodeOn(b *testing.B, binary, second string, env []string) *measuredNode {
	opt := Options{ModelsDir: os.Getenv("VIGIE_MODELS"), Portrait: readPortrait(b, 1), Photos: 25}
	n := &measuredNode{bench: &bench{Options: opt, report: &Report{}, model: models.DlibModel}}
	if second != "" {
		recipe, err := models.OpenRecipe(second)
		must(b, err)
		n.model = recipe.CompositeModel()
	}
	var err error
	n.cluster, err = benchmarks.StartCluster(b.Context(), clustertest.Options{
		Binary: binary, Nodes: 1, Faces: true, Workers: runtime.NumCPU(), ModelsDir: opt.ModelsDir, Env: env,
		Set: map[string]string{"faces.second.recipe": second},
	})
	must(b, err)
	b.Cleanup(func() { must(b, benchmarks.RemoveCluster(n.cluster)) })
	for label, key := range map[string]*string{"gate": &n.gate, "desk": &n.officer} {
		var made struct{ Secret string }
		must(b, benchmarks.Call(b.Context(), n.cluster, 0, "POST", "/v1/keys", map[string]any{"label": label, "role": "officer"}, &made))
		*key = made.Secret
	}
	photos, err := n.pictures()
	must(b, err)
	n.portrait = photos[0]
	return n
}

func (n *measuredNode) timeRequest(ctx context.Context, key, path string, body json.RawMessage) (time.Duration, error) {
	start := time.Now()
	err := benchmarks.Request{Method: "POST", URL: n.cluster.URL(0) + path, APIKey: key}.Call(ctx, n.cluster.Client(), body, nil)
	return time.Since(start), err
}

// measurePortraits reports the time from a portrait to its answer over go-face's time, by their medians.
func measurePortraits(b *testing.B, nodes map[string]*measuredNode) {
	ref, err := dlib.OpenReference(nodes[""].ModelsDir)
	must(b, err)
	defer ref.Close()
	queries := map[string]*Query{"": {}, "-released": {}}
	var goFace float64
	for range rounds {
		for suffix, n := range nodes {
			must(b, n.photoPass(b.Context(), ref, n.portrait, queries[suffix]))
			goFace += n.report.PhotoPasses[len(n.report.PhotoPasses)-1].GoFace.P50 / (2 * rounds)
		}
	}
	b.ReportMetric(goFace, "ms-go-face")
	for suffix, q := range queries {
		q.sum()
		b.ReportMetric(q.Latency.P50/goFace, "ratio"+suffix)
		b.Logf("stages%s, ms: %v", suffix, q.Stages)
	}
}

// measureZones reports the median time to read a tablet's picture of a passport, and its ratio to a search by its portrait.
func measureZones(b *testing.B, nodes map[string]*measuredNode) {
	random := rand.New(rand.NewPCG(5, 6))
	readings, searches := map[string][]time.Duration{}, map[string][]time.Duration{}
	for i := range 60 {
		file := readPortrait(b, 1+i%4)
		portrait, err := jpeg.Decode(bytes.NewReader(file))
		must(b, err)
		page := ocrtest.Tablet.Photograph(random, ocrtest.DrawPage(random, ocrtest.RandomLines(random), portrait))
		for suffix, n := range nodes {
			took, err := n.timeRequest(
				b.Context(), n.cluster.Admin.Key, "/v1/mrz/scan", benchmarks.EncodeJSON(map[string]any{"image": page}),
			)
			if err != nil && !strings.Contains(err.Error(), mrz.CodeNotFound) {
				b.Fatal(err)
			}
			readings[suffix] = append(readings[suffix], took)
			took, err = n.timeRequest(b.Context(), n.cluster.Admin.Key, "/v1/match", encodeSearch("photos", "image", file))
			must(b, err)
			searches[suffix] = append(searches[suffix], took)
		}
	}
	for suffix := range nodes {
		median := eval.Summarise(readings[suffix]).P50
		b.ReportMetric(median, "ms"+suffix)
		b.ReportMetric(median/eval.Summarise(searches[suffix]).P50, "ratio"+suffix)
	}
}

func encodeSearch(list, field string, value any) json.RawMessage {
	return benchmarks.EncodeJSON(map[string]any{list: []map[string]any{{field: value}}, "purpose": "border_check", "reason": "benchmark"})
}
