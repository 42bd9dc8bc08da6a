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

	"golang.org/x/sys/cpu"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval"
	"vigie/matcher/ocr/ocrtest"
	"vigie/models"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

var listSize = flag.Int("entries", 100_000, "the number of entries on a node")

// measuredNode is a node with a face on every entry, with the keys of a gate and of an officer.
type measuredNode struct {
	cluster       *clustertest.Cluster
	gate, officer string
	portrait      photo
}

// BenchmarkNode measures a node with the recommended models, idle and beside a busy gate. Run it with make bench-load.
func BenchmarkNode(b *testing.B) {
	n := startNode(b, models.RecommendedRecipe, nil)
	b.Logf("%d entries; AVX-512: %v", *listSize, cpu.X86.HasAVX512F)
	b.Run("Zone", n.measureZones)
	b.Run("Stages", n.measureStages)
	b.Run("GateAlone", n.measureGateAlone)
	b.Run("Officer", n.measureOfficer)
}

var must = testkit.Must

func readPortrait(b *testing.B, number int) []byte {
	file, err := os.ReadFile(fmt.Sprintf("../../var/demo-faces/profile-picture-%d.jpg", number))
	must(b, err)
	return file
}

// startCluster starts one node of the program that make names.
func startCluster(b *testing.B, opt clustertest.Options) *clustertest.Cluster {
	if opt.Binary = os.Getenv("VIGIE_BINARY"); opt.Binary == "" {
		b.Skip("make bench-load or make bench-kernels runs this")
	}
	opt.Nodes, opt.Workers, opt.ModelsDir = 1, runtime.NumCPU(), os.Getenv("VIGIE_MODELS")
	c, err := benchmarks.StartCluster(b.Context(), opt)
	must(b, err)
	b.Cleanup(func() { must(b, benchmarks.RemoveCluster(c)) })
	return c
}

// startNode starts and fills a node in an environment, with the second encoder of a recipe or with dlib alone.
func startNode(b *testing.B, recipe string, env []string) *measuredNode {
	settings := map[string]string{"faces.second.recipe": recipe}
	n := &measuredNode{cluster: startCluster(b, clustertest.Options{Faces: true, Env: env, Set: settings})}
	for label, key := range map[string]*string{"gate": &n.gate, "desk": &n.officer} {
		var made struct{ Secret string }
		must(b, benchmarks.Call(b.Context(), n.cluster, 0, "POST", "/v1/keys", map[string]any{"label": label, "role": "officer"}, &made))
		*key = made.Secret
	}
	photos, err := makePhotos(readPortrait(b, 1))
	must(b, err)
	n.portrait = photos[0]
	must(b, fill(b.Context(), n.cluster, recipe, *listSize))
	awaitIdle(b, n.cluster.PID(0))
	return n
}

func (n *measuredNode) timeRequest(ctx context.Context, key, path string, body json.RawMessage) (time.Duration, error) {
	start := time.Now()
	err := benchmarks.Request{Method: "POST", URL: n.cluster.URL(0) + path, APIKey: key}.Call(ctx, n.cluster.Client(), body, nil)
	return time.Since(start), err
}

// measureStages reports the median time of each stage of a search by portrait.
func (n *measuredNode) measureStages(b *testing.B) {
	times := map[string][]time.Duration{}
	for range 200 {
		var lead struct{ Stages []watchlist.StageTime }
		must(b, benchmarks.Call(b.Context(), n.cluster, 0, "POST", "/v1/match", n.portrait.body, &lead))
		for _, s := range lead.Stages {
			times[s.Stage] = append(times[s.Stage], time.Duration(s.Micros)*time.Microsecond)
		}
	}
	for stage, took := range times {
		b.ReportMetric(eval.Summarise(took).P50, "ms-"+stage)
	}
}

// measureZones reports the median time to read a tablet's picture of a passport.
func (n *measuredNode) measureZones(b *testing.B) {
	random := rand.New(rand.NewPCG(5, 6))
	var readings []time.Duration
	for i := range 60 {
		portrait, err := jpeg.Decode(bytes.NewReader(readPortrait(b, 1+i%4)))
		must(b, err)
		page := ocrtest.Tablet.Photograph(random, ocrtest.DrawPage(random, ocrtest.RandomLines(random), portrait))
		took, err := n.timeRequest(b.Context(), n.cluster.Admin.Key, "/v1/mrz/scan", benchmarks.EncodeJSON(map[string]any{"image": page}))
		if err != nil && !strings.Contains(err.Error(), mrz.CodeNotFound) {
			b.Fatal(err)
		}
		readings = append(readings, took)
	}
	b.ReportMetric(eval.Summarise(readings).P50, "ms")
}

func encodeSearch(list, field string, value any) json.RawMessage {
	return benchmarks.EncodeJSON(map[string]any{list: []map[string]any{{field: value}}, "purpose": "border_check", "reason": "benchmark"})
}
