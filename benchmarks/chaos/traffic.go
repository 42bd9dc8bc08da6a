package chaos

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

const writers = 2

// writerPrefix begins the name of each entry that a writer makes.
const writerPrefix = "CHAOS-"

// probe is what the searchers ask.
const probe = `{"purpose":"test","reason":"chaos","names":[{"full":"Specimen Nobody"}]}`

// traffic is the clients: writers, and a searcher per node.
type traffic struct {
	c        *clustertest.Cluster
	machines []machine
	wg       sync.WaitGroup
	end      context.CancelFunc
	gate     sync.RWMutex // writers hold it for reading during a write

	mu        sync.Mutex
	ids       map[string]string
	index     uint64
	answered  int
	unstamped int // of the answered ones
	failed    map[string]int
	// broken counts, per node, the faults that take its process down now; epoch
	// changes with each.
	broken []int
	epoch  []int
}

func startTraffic(ctx context.Context, c *clustertest.Cluster, machines []machine) *traffic {
	ctx, cancel := context.WithCancel(ctx)
	t := &traffic{
		c: c, machines: machines, end: cancel, ids: map[string]string{}, failed: map[string]int{},
		broken: make([]int, len(machines)), epoch: make([]int, len(machines)),
	}
	for w := range writers {
		t.wg.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				t.write(ctx, w, fmt.Sprintf("%s%d-%06d", writerPrefix, w, n))
			}
		})
	}
	t.wg.Go(func() { t.watchHalts(ctx) })
	for i := range machines {
		t.wg.Go(func() {
			tick := time.NewTicker(50 * time.Millisecond)
			defer tick.Stop()
			for ctx.Err() == nil {
				t.search(ctx, i)
				_ = eval.Await(ctx, tick.C) // The loop sees that ctx has ended.
			}
		})
	}
	return t
}

// halted is a pause of this process that no scheduler makes: the machine was suspended,
// or all that runs on it halted. Answers that were under way then say nothing.
const halted = 2 * time.Second

func (t *traffic) watchHalts(ctx context.Context) {
	tick := time.NewTicker(halted / 20)
	defer tick.Stop()
	for last := time.Now(); eval.Await(ctx, tick.C) == nil; {
		if time.Since(last) > halted {
			for i := range t.machines {
				t.mark(i, 0)
			}
		}
		last = time.Now()
	}
}

func (t *traffic) stop() {
	t.end()
	t.wg.Wait()
}

// pause holds the writers between two writes until resume is called.
func (t *traffic) pause() (resume func()) {
	t.gate.Lock()
	return t.gate.Unlock
}

// down says that a node's process is about to end, up that it is ready again.
func (t *traffic) down(node int) { t.mark(node, 1) }

func (t *traffic) up(node int) { t.mark(node, -1) }

func (t *traffic) mark(node, by int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.broken[node] += by
	t.epoch[node]++
}

// alive is the node's epoch, -1 while it is down.
func (t *traffic) alive(node int) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.broken[node] > 0 {
		return -1
	}
	return t.epoch[node]
}

// write sends one entry until some node acknowledges it.
func (t *traffic) write(ctx context.Context, node int, ref string) {
	e := benchmarks.MakeEntry(ref, nil, "")
	e["case_reference"] = ref
	body := benchmarks.EncodeJSON(e)
	for ; ctx.Err() == nil; node++ {
		t.gate.RLock()
		status, answer, err := benchmarks.Send(ctx, t.c, node%t.c.Len(), "POST", "/v1/entries", body, ref)
		t.gate.RUnlock()
		if err == nil && status == http.StatusCreated {
			var out struct {
				ID    string `json:"id"`
				Index uint64 `json:"index"`
			}
			// It is acknowledged, whatever the body: one without an id fails the check.
			_ = json.Unmarshal(answer, &out)
			t.mu.Lock()
			t.ids[ref], t.index = out.ID, max(t.index, out.Index)
			t.mu.Unlock()
			return
		}
		_ = eval.Sleep(ctx, 10*time.Millisecond) // The loop sees that ctx has ended.
	}
}

// search asks one node and counts what a living one does not answer.
func (t *traffic) search(ctx context.Context, node int) {
	before := t.alive(node)
	if before < 0 {
		return
	}
	status, answer, err := t.machines[node].search(ctx)
	if err != nil {
		_ = eval.Sleep(ctx, halted/10) // until a halt would have been seen
	}
	if ctx.Err() != nil || t.alive(node) != before {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case err != nil:
		t.failed["no_answer"]++
	case status == http.StatusOK:
		t.answered++
		if !stamped(answer) {
			t.unstamped++
		}
	default:
		var p struct {
			Code string `json:"code"`
		}
		_ = json.Unmarshal(answer, &p)
		t.failed[p.Code]++
	}
}

func (t *traffic) count() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.ids)
}

func (t *traffic) last() uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.index
}

// stamped tells whether a lead says which list it saw, and how old that was.
func stamped(lead []byte) bool {
	var l struct {
		Stamp struct {
			Node      string `json:"node"`
			Applied   uint64 `json:"applied_index"`
			Age       *int64 `json:"age_ms"`
			Connected *bool  `json:"connected"`
		} `json:"stamp"`
	}
	return json.Unmarshal(lead, &l) == nil && l.Stamp.Node != "" && l.Stamp.Applied > 0 && l.Stamp.Age != nil && l.Stamp.Connected != nil
}

// list reads all entries of a node's own copy.
func list(ctx context.Context, c *clustertest.Cluster, node int) ([]entry, error) {
	items, err := benchmarks.ListEntries(ctx, c, node, "consistency=local&limit=500")
	var all []entry
	for _, e := range items {
		if len(e.Names) > 0 {
			all = append(all, entry{e.ID, e.Names[0].Full})
		}
	}
	return all, err
}
