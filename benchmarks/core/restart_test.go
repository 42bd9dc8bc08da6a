package core

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// restartCosts are the figures of one program on one machine, by their units.
type restartCosts map[string]float64

const (
	// searches is how many searches make one figure.
	searches   = 200
	afterStart = "p95 after a start, over idle"
)

// The two programs, by the variables that name them.
const releasedProgram, currentProgram = "VIGIE_LAST_RELEASE", "VIGIE_BINARY"

// killedNode is a voter or an edge post with a full list.
type killedNode struct {
	*testing.B
	cluster *clustertest.Cluster
	names   []string
	// portrait is nil without a face engine.
	portrait []byte
	isVoter  bool
}

// BenchmarkKill measures a voter and its edge post after kill -9, beside the last release. Run it with make bench-load.
// Each machine runs alone, so the post has no link.
func BenchmarkKill(b *testing.B) {
	if os.Getenv("VIGIE_LAST_RELEASE") == "" {
		b.Skip("make bench-load runs this")
	}
	b.Run("Papers", func(b *testing.B) { compareKills(b, false) })
	b.Run("Faces", func(b *testing.B) { compareKills(b, true) })
}

func compareKills(b *testing.B, hasFaces bool) {
	nodes := fillCountry(b, hasFaces)
	for _, n := range nodes {
		// Both programs begin with their indexes' files up to date. Each has its own copy, since the release opens no upgraded folder.
		must(b, n.cluster.Stop(0))
		must(b, eval.RunTool("cp", "-a", n.locate("data"), n.locate(releasedProgram)))
	}
	for _, n := range nodes {
		n.cluster.Install(0, os.Getenv(currentProgram))
		must(b, n.cluster.Restart(b.Context(), 0))
	}
	for _, n := range nodes {
		n.awaitIdle()
		must(b, n.cluster.Stop(0))
		must(b, os.Rename(n.locate("data"), n.locate(currentProgram)))
	}
	for i, role := range []string{"voter", "post"} {
		now, released := nodes[i].comparePrograms()
		for _, unit := range slices.Sorted(maps.Keys(now)) {
			b.Logf("%s, %s: %.2f, last release %.2f, ratio %.2f", role, unit, now[unit], released[unit], now[unit]/released[unit])
		}
	}
}

func (n *killedNode) locate(folder string) string { return filepath.Join(n.cluster.Dir(0), folder) }

// comparePrograms starts and kills the two programs in turn, so that a changing load weighs on both. The last round goes on until idle.
func (n *killedNode) comparePrograms() (now, released restartCosts) {
	const starts = 3
	costs := map[string]restartCosts{currentProgram: {}, releasedProgram: {}}
	for round := 1; round <= starts; round++ {
		for _, program := range []string{releasedProgram, currentProgram} {
			must(n.B, os.Rename(n.locate(program), n.locate("data")))
			n.cluster.Install(0, os.Getenv(program))
			must(n.B, n.cluster.Restart(n.Context(), 0))
			n.searchPapers(len(n.names) - 1)
			seconds, _ := readUsage(n.B, n.cluster.PID(0))
			costs[program]["CPU s to the first answer"] += seconds / starts
			if round < starts {
				costs[program][afterStart] += n.timeSearches(searches, n.searchPapers).P95 / (starts - 1)
				n.timeFirstWords(costs[program], round == 1)
			} else {
				n.measureUntilWarm(costs[program])
			}
			n.cluster.Kill9(0)
			must(n.B, os.Rename(n.locate("data"), n.locate(program)))
		}
	}
	return costs[currentProgram], costs[releasedProgram]
}

// fillCountry starts a voter and a post of the last release. Each entry has a name, a birth, a nationality and a passport.
func fillCountry(b *testing.B, hasFaces bool) []*killedNode {
	recipe, err := models.OpenRecipe(models.RecommendedRecipe)
	must(b, err)
	opt := clustertest.Options{Binary: os.Getenv("VIGIE_LAST_RELEASE"), Nodes: 1, Partners: true, Set: map[string]string{}}
	voter := killedNode{B: b, names: eval.Names(7, *listSize), isVoter: true}
	draw := func() []float32 { return nil }
	if hasFaces {
		opt.Faces, opt.Workers, opt.ModelsDir = true, runtime.NumCPU(), os.Getenv("VIGIE_MODELS")
		opt.Set["faces.second.recipe"] = models.RecommendedRecipe
		voter.portrait = readPortrait(b, 1)
		draw, err = prepareTemplates(recipe.CompositeModel(), 7)
		must(b, err)
	}
	voter.start(opt)
	var invited struct{ Invitation string }
	voter.call("/v1/edge-posts", map[string]any{"name": "kidira", "addresses": []string{voter.cluster.PartnerAddr(0)}}, &invited)
	post := killedNode{B: b, names: voter.names, portrait: voter.portrait}
	opt.Feed, opt.Partners = invited.Invitation, false
	post.start(opt)
	for at := 0; at < *listSize; at += benchmarks.ImportLines {
		voter.call("/v1/imports/bench/entries", benchmarks.EncodeImport(at, *listSize, func(i int) map[string]any {
			e := benchmarks.MakeEntry(voter.names[i], draw(), recipe.CompositeModel())
			e["births"], e["documents"] = []any{describeBirth(i)}, describePassport(i)
			e["case_reference"], e["nationalities"] = fmt.Sprint("DKR-", i), []string{"SEN"}
			return e
		}), nil)
	}
	must(b, eval.Poll(b.Context(), time.Second, func() (bool, error) {
		status, err := post.cluster.Status(b.Context(), 0)
		return status.Stamp.Entries == *listSize, err
	}))
	return []*killedNode{&voter, &post}
}

func describeBirth(i int) map[string]any {
	return map[string]any{"date": fmt.Sprintf("%d-%02d-%02d", 1960+i%41, 1+i%12, 2+i%25)}
}

func describePassport(i int) []map[string]any {
	return []map[string]any{{"type": "passport", "issuer": "SEN", "number": benchmarks.MakePassportNumber(i)}}
}

func (n *killedNode) start(opt clustertest.Options) {
	c, err := benchmarks.StartCluster(n.Context(), opt)
	must(n.B, err)
	n.Cleanup(func() { must(n.B, benchmarks.RemoveCluster(c)) })
	n.cluster = c
}

func (n *killedNode) call(path string, in, out any) {
	must(n.B, benchmarks.CallPatiently(n.Context(), n.cluster, 0, "POST", path, in, out))
}

// searchPapers searches for a listed person, who must be found.
func (n *killedNode) searchPapers(i int) {
	var lead []byte
	n.call("/v1/match", map[string]any{
		"names": []map[string]any{{"full": n.names[i]}}, "birth": describeBirth(i), "documents": describePassport(i),
		"purpose": "test", "reason": "benchmark",
	}, &lead)
	if !bytes.Contains(lead, []byte(`"document_same"`)) {
		n.Fatalf("entry %d is not found:\n%s", i, lead)
	}
}

func (n *killedNode) searchText(i int) {
	var found struct{ Total int }
	n.call("/v1/entries/search", map[string]any{"text": benchmarks.MakePassportNumber(i), "purpose": "test", "reason": "benchmark"}, &found)
	if found.Total != 1 {
		n.Fatalf("the passport of entry %d finds %d entries", i, found.Total)
	}
}

// timeFirstWords times a keeper's first search in the console after a start, by a name or by a case number.
func (n *killedNode) timeFirstWords(costs restartCosts, isByName bool) {
	wanted := len(n.names) / 2
	reference := fmt.Sprint("DKR-", wanted)
	unit, words := "s of a keeper's first search by case", reference
	if isByName {
		unit, words = "s of a keeper's first search by name", n.names[wanted]
	}
	var found []byte
	costs[unit] = n.timeSearches(1, func(int) {
		n.call("/v1/entries/search", map[string]any{"words": words, "purpose": "test", "reason": "benchmark"}, &found)
	}).P50 / 1000
	if !bytes.Contains(found, []byte(`"`+reference+`"`)) {
		n.Fatalf("entry %d is not found:\n%s", wanted, found)
	}
}

// timeSearches times searches one after another, with a pause between them as at a row of desks.
func (n *killedNode) timeSearches(count int, search func(i int)) eval.Latency {
	var times []time.Duration
	for i := range count {
		began := time.Now()
		search(i * len(n.names) / count)
		times = append(times, time.Since(began))
		time.Sleep(10 * time.Millisecond)
	}
	return eval.Summarise(times)
}

func (n *killedNode) measureUntilWarm(costs restartCosts) {
	n.awaitIdle()
	costs["CPU s until idle"], costs["peak MB until idle"] = readUsage(n.B, n.cluster.PID(0))
	idle := n.timeSearches(searches, n.searchPapers)
	costs[afterStart] /= idle.P95
	costs["ms by papers"] = idle.P50
	if n.portrait != nil {
		costs["ms by portrait"] = n.timeSearches(40, func(int) { n.call("/v1/match", encodeSearch("photos", "image", n.portrait), nil) }).P50
	}
	if n.isVoter { // A post owns no entries, so it exports none.
		stop := n.startExports()
		costs["p95 beside exports, over idle"] = n.timeSearches(searches, n.searchPapers).P95 / idle.P95
		stop()
	}
	_, costs["peak MB at work"] = readUsage(n.B, n.cluster.PID(0))

	costs["s of a keeper's first search by text"] = n.timeSearches(1, n.searchText).P50 / 1000
	n.awaitIdle()
	costs["ms of a keeper's search"] = n.timeSearches(searches, n.searchText).P50
	_, costs["peak MB with the text index"] = readUsage(n.B, n.cluster.PID(0))
}

// startExports has an administrator keep four exports of the whole list running.
func (n *killedNode) startExports() (stop func()) {
	ctx, cancel := context.WithCancel(n.Context())
	var exports sync.WaitGroup
	for range 4 {
		exports.Go(func() {
			for ctx.Err() == nil {
				err := benchmarks.Call(ctx, n.cluster, 0, "POST", "/v1/exports", map[string]any{"format": "xlsx", "reason": "for the benchmark"}, nil)
				if err != nil && ctx.Err() == nil {
					n.Errorf("export: %v", err)
					return
				}
			}
		})
	}
	return func() {
		cancel()
		exports.Wait()
	}
}

func (n *killedNode) awaitIdle() { awaitIdle(n.B, n.cluster.PID(0)) }

// awaitIdle waits until a node has used less than a twentieth of a core for three seconds.
func awaitIdle(b *testing.B, pid int) {
	const period = 3 * time.Second
	before, _ := readUsage(b, pid)
	for {
		time.Sleep(period)
		now, _ := readUsage(b, pid)
		if now-before < period.Seconds()/20 {
			return
		}
		before = now
	}
}

// readUsage returns the processor time and the peak memory of a node and its face worker, added up. Mapped files count.
func readUsage(b *testing.B, pid int) (seconds, megabytes float64) {
	const userTimeField, ticksPerSecond = 13, 100
	pids, err := family(pid)
	must(b, err)
	for _, pid := range pids {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		must(b, err)
		for _, field := range strings.Fields(string(stat))[userTimeField:][:2] {
			ticks, err := strconv.ParseFloat(field, 64)
			must(b, err)
			seconds += ticks / ticksPerSecond
		}
		megabytes += float64(eval.ReadKilobytes(fmt.Sprintf("/proc/%d/status", pid), "VmHWM")) * 1024 / 1e6
	}
	return seconds, megabytes
}
