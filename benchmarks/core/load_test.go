package core

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/matcher/eval"
)

// photosInFlight is how many searches the gate sends at once.
const photosInFlight = 64

// gateLoad counts the answers to a gate that sends photos without a pause.
type gateLoad struct {
	senders           sync.WaitGroup
	isStopped         atomic.Bool
	answered, refused atomic.Int64
}

func (n *measuredNode) startGate(ctx context.Context) *gateLoad {
	g := new(gateLoad)
	for range photosInFlight {
		g.senders.Go(func() {
			for !g.isStopped.Load() {
				if _, err := n.timeRequest(ctx, n.gate, "/v1/match", n.portrait.body); err != nil {
					g.refused.Add(1)
					time.Sleep(time.Second) // as Retry-After asks
					continue
				}
				g.answered.Add(1)
			}
		})
	}
	time.Sleep(time.Second) // The queue fills.
	return g
}

func (g *gateLoad) stop() {
	g.isStopped.Store(true)
	g.senders.Wait()
}

func measureGateAlone(b *testing.B, now, released *measuredNode) {
	rates := map[*measuredNode]float64{}
	for range rounds {
		for _, n := range []*measuredNode{now, released} {
			start := time.Now()
			g := n.startGate(b.Context())
			time.Sleep(2 * time.Second)
			g.stop()
			rates[n] += float64(g.answered.Load()) / time.Since(start).Seconds() / rounds
		}
	}
	b.ReportMetric(rates[now], "photos/s")
	b.ReportMetric(rates[now]/rates[released], "ratio")
}

// officerTimes are an officer's answers by the kind of search, and the node's largest memory after any of them.
type officerTimes struct {
	took      map[string][]time.Duration
	refused   int64
	megabytes float64
}

func (n *measuredNode) timeOfficer(b *testing.B, searches int) officerTimes {
	times := officerTimes{took: map[string][]time.Duration{}}
	for i, name := range eval.Names(uint64(n.entries)+7, searches) {
		byName := encodeSearch("names", "full", eval.Misspell(uint64(i), name))
		for kind, body := range map[string]json.RawMessage{"name": byName, "photo": n.portrait.body} {
			took, err := n.timeRequest(b.Context(), n.officer, "/v1/match", body)
			if err != nil {
				times.refused++
			}
			times.took[kind] = append(times.took[kind], took)
		}
		megabytes, err := resident(n.cluster.PID(0))
		must(b, err)
		times.megabytes = max(times.megabytes, megabytes)
	}
	return times
}

// measureOfficer reports an officer's 95th percentile beside the gate, over that at an idle node.
func measureOfficer(b *testing.B, n *measuredNode, searches int) {
	idle := n.timeOfficer(b, searches)
	g := n.startGate(b.Context())
	busy := n.timeOfficer(b, searches)
	g.stop()
	for kind := range idle.took {
		p95 := eval.Summarise(busy.took[kind]).P95
		b.ReportMetric(p95, "ms-"+kind)
		b.ReportMetric(p95/eval.Summarise(idle.took[kind]).P95, "ratio-"+kind)
	}
	b.ReportMetric(float64(idle.refused+busy.refused+g.refused.Load()), "refused")
	b.ReportMetric(idle.megabytes, "MB-idle")
	b.ReportMetric(busy.megabytes, "MB")
}
