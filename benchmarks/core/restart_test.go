package core

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// searches is how many searches make one figure.
const searches = 200

// killedNode is a voter with a full list.
type killedNode struct {
	*testing.B
	cluster *clustertest.Cluster
	names   []string
	// portrait is nil without a face engine.
	portrait []byte
}

// BenchmarkKill measures a voter after kill -9: its memory with three lists, and its times with the longest. Run it with make bench-load.
// The start of a voter without faces is timed by make bench-width.
func BenchmarkKill(b *testing.B) {
	for _, size := range []int{*listSize / 50, *listSize / 5, *listSize} {
		b.Run(fmt.Sprint("Papers/", size), func(b *testing.B) {
			n := fillVoter(b, size, false)
			if size == *listSize {
				n.timeFirstWords("name", n.names[size/2])
				n.timeFirstWords("case", fmt.Sprint("DKR-", size/2))
			}
			n.measureUntilWarm(false)
		})
		b.Run(fmt.Sprint("Faces/", size), func(b *testing.B) { fillVoter(b, size, true).measureUntilWarm(size == *listSize) })
	}
}

// fillVoter starts a voter. Each entry has a name, a birth, a nationality and a passport.
func fillVoter(b *testing.B, size int, hasFaces bool) *killedNode {
	model, err := findModel(models.RecommendedRecipe)
	must(b, err)
	n := &killedNode{B: b, names: eval.Names(listSeed, size)}
	draw, settings := func() []float32 { return nil }, map[string]string{}
	if hasFaces {
		settings["faces.second.recipe"] = models.RecommendedRecipe
		n.portrait = readPortrait(b, 1)
		draw, err = prepareTemplates(model, listSeed)
		must(b, err)
	}
	n.cluster = startCluster(b, clustertest.Options{Faces: hasFaces, Set: settings})
	_, err = benchmarks.Import(b.Context(), n.cluster, "bench", size, func(i int) map[string]any {
		e := benchmarks.MakeEntry(n.names[i], draw(), model)
		e["births"], e["documents"] = []any{describeBirth(i)}, describePassport(i)
		e["case_reference"], e["nationalities"] = fmt.Sprint("DKR-", i), []string{"SEN"}
		return e
	})
	must(b, err)
	// The first backup follows the first entry by a minute, and would fall into some figure. A stop brings the indexes' files up to date.
	must(b, n.cluster.Run(b.Context(), nil, "backup", "now"))
	n.awaitIdle()
	must(b, n.cluster.Stop(0))
	must(b, n.cluster.Restart(b.Context(), 0))
	n.awaitIdle()
	b.ReportMetric(0, "ns/op")
	return n
}

// killAndStart returns after the first right answer.
func (n *killedNode) killAndStart() {
	n.cluster.Kill9(0)
	must(n.B, n.cluster.Restart(n.Context(), 0))
	n.searchPapers(len(n.names) - 1)
}

func describeBirth(i int) map[string]any {
	return map[string]any{"date": fmt.Sprintf("%d-%02d-%02d", 1960+i%41, 1+i%12, 2+i%25)}
}

func describePassport(i int) []map[string]any {
	return []map[string]any{{"type": "passport", "issuer": "SEN", "number": benchmarks.MakePassportNumber(i)}}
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

// timeFirstWords times a keeper's first search in the console after a start, by words that find the middle entry.
func (n *killedNode) timeFirstWords(kind, words string) {
	n.killAndStart()
	n.timeSearches(searches, n.searchPapers)
	var found []byte
	began := time.Now()
	n.call("/v1/entries/search", map[string]any{"words": words, "purpose": "test", "reason": "benchmark"}, &found)
	n.ReportMetric(time.Since(began).Seconds(), "s-first-search-by-"+kind)
	if !bytes.Contains(found, fmt.Appendf(nil, `"DKR-%d"`, len(n.names)/2)) {
		n.Fatalf("the middle entry is not found:\n%s", found)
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

// measureUntilWarm kills and starts the node, and gives it every kind of work. It reports the peaks of memory, and the times if asked.
func (n *killedNode) measureUntilWarm(reportsTimes bool) {
	n.killAndStart()
	pid, times := n.cluster.PID(0), map[string]float64{}
	times["CPU-s-to-first-answer"], _ = readUsage(n.B, pid)
	afterStart := n.timeSearches(searches, n.searchPapers)
	n.awaitIdle()
	times["CPU-s-until-idle"], _ = readUsage(n.B, pid)
	idle := n.timeSearches(searches, n.searchPapers)
	times["p95-after-start/idle"] = afterStart.P95 / idle.P95
	if n.portrait != nil {
		n.timeSearches(40, func(int) { n.call("/v1/match", encodeSearch("photos", "image", n.portrait), nil) })
	}
	stop := n.startExports()
	times["p95-beside-exports/idle"] = n.timeSearches(searches, n.searchPapers).P95 / idle.P95
	stop()
	_, peak := readUsage(n.B, pid)
	n.ReportMetric(peak, "peak-MB")

	n.searchText(0)
	n.awaitIdle()
	times["ms-keeper's-search"] = n.timeSearches(searches, n.searchText).P50
	_, peak = readUsage(n.B, pid)
	n.ReportMetric(peak, "peak-MB-with-text-index")
	if reportsTimes {
		for unit, figure := range times {
			n.ReportMetric(figure, unit)
		}
	}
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
