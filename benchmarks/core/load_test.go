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

func (n *measuredNode) measureGateAlone(b *testing.B) {
	start := time.Now()
	g := n.startGate(b.Context())
	time.Sleep(10 * time.Second)
	g.stop()
	b.ReportMetric(float64(g.answered.Load())/time.Since(start).Seconds(), "photos/s")
}

// timeOfficer returns the times of an officer's answers by the kind of search, and counts the refusals.
func (n *measuredNode) timeOfficer(b *testing.B) (times map[string][]time.Duration, refused int64) {
	times = map[string][]time.Duration{}
	for i, name := range eval.Names(listSeed, 100) {
		byName := encodeSearch("names", "full", eval.Misspell(uint64(i), name))
		for kind, body := range map[string]json.RawMessage{"name": byName, "photo": n.portrait.body} {
			took, err := n.timeRequest(b.Context(), n.officer, "/v1/match", body)
			if err != nil {
				refused++
			}
			times[kind] = append(times[kind], took)
		}
	}
	return times, refused
}

// measureOfficer reports an officer's 95th percentile beside the gate, over that at an idle node.
func (n *measuredNode) measureOfficer(b *testing.B) {
	idle, refusedIdle := n.timeOfficer(b)
	g := n.startGate(b.Context())
	busy, refusedBusy := n.timeOfficer(b)
	g.stop()
	for kind := range idle {
		b.ReportMetric(eval.Summarise(busy[kind]).P95/eval.Summarise(idle[kind]).P95, "ratio-"+kind)
	}
	b.ReportMetric(float64(refusedIdle+refusedBusy+g.refused.Load()), "refused")
}
