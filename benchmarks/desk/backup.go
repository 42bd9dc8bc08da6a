package desk

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/benchmarks"
	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
)

// writeInterval is the pause between two new entries while searches are timed.
const writeInterval = 100 * time.Millisecond

// BackupOptions say what MeasureBackup measures.
type BackupOptions struct {
	// Binary is the program, and Names the folder of labelled names.
	Binary, Names   string
	Entries, Passes int
	// Usual is how long searches are timed without a backup, in each pass.
	Usual time.Duration
	Seed  uint64
}

// BackupPass holds the times of searches without a backup, and during one.
type BackupPass struct {
	Usual  eval.Latency  `json:"usual"`
	During eval.Latency  `json:"during"`
	Took   time.Duration `json:"took_ns"`
	Bytes  int64         `json:"bytes"`
}

// BackupReport is the result of MeasureBackup.
type BackupReport struct {
	Entries int `json:"entries"`
	// TextIndex is how long after the import the text index was ready, and Drafts the time to list the drafts.
	TextIndex time.Duration `json:"text_index_ns"`
	Drafts    time.Duration `json:"drafts_ns"`
	Passes    []BackupPass  `json:"passes"`
}

// listState is a raft index with the hash of the state there, as stamps and backups give it.
type listState struct {
	Index uint64 `json:"index"`
	Hash  string `json:"state_hash"`
}

// nodeStatus is what the benchmark reads of a node's status.
type nodeStatus struct {
	Stamp struct {
		Index uint64 `json:"applied_index"`
		Hash  string `json:"state_hash"`
	}
}

// MeasureBackup times searches under write load, with and without a backup of the node. It fails if a search does, or if
// a backup has another state hash than the node had at its index.
func MeasureBackup(ctx context.Context, o BackupOptions) (report *BackupReport, err error) {
	s, list, err := drawList(o.Names, o.Seed, o.Entries)
	if err != nil {
		return nil, err
	}
	n, err := startWithList(ctx, o.Binary, list)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, n.close()) }()
	report = &BackupReport{Entries: o.Entries}
	if report.TextIndex, report.Drafts, err = n.timeAfterImport(ctx); err != nil {
		return nil, err
	}
	for range o.Passes {
		var pass BackupPass
		if pass.Usual, _, err = n.timeSearches(ctx, s, func() error { time.Sleep(o.Usual); return nil }); err != nil {
			return nil, err
		}
		var backedUp listState
		var seen map[listState]bool
		pass.During, seen, err = n.timeSearches(ctx, s, func() (err error) {
			backedUp, err = n.backUp(ctx, o.Binary, &pass)
			return err
		})
		if err != nil {
			return nil, err
		}
		if !seen[backedUp] {
			return nil, fmt.Errorf("the node was not seen in the state of the backup, %+v", backedUp)
		}
		report.Passes = append(report.Passes, pass)
	}
	return report, nil
}

// timeAfterImport waits for the text index, and lists the drafts, of which there are none.
func (n *node) timeAfterImport(ctx context.Context) (textIndex, drafts time.Duration, err error) {
	start, search := time.Now(), object{"text": "specimen", "purpose": "test", "reason": "benchmark"}
	if err := benchmarks.CallPatiently(ctx, n.cluster, 0, "POST", "/v1/entries/search", search, nil); err != nil {
		return 0, 0, err
	}
	textIndex, start = time.Since(start), time.Now()
	err = n.call(ctx, n.cluster.Admin.Key, "GET", "/v1/entries?status=draft", nil, &object{})
	return textIndex, time.Since(start), err
}

// timeSearches searches and writes for as long as beside runs. It also returns the states that the node was seen in.
func (n *node) timeSearches(ctx context.Context, s *stream, beside func() error) (eval.Latency, map[listState]bool, error) {
	key, err := n.makeKey(ctx, "supervisor")
	if err != nil {
		return eval.Latency{}, nil, err
	}
	var done atomic.Bool
	var times []time.Duration
	seen := map[listState]bool{}
	// The searches have a node and a stream of their own, since the writes change both.
	reader, travellers := *n, &stream{r: rand.New(rand.NewPCG(s.r.Uint64(), 0)), names: s.names}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { defer done.Store(true); return beside() })
	group.Go(func() error {
		for ; !done.Load(); time.Sleep(writeInterval) {
			var st nodeStatus
			if err := n.call(ctx, n.cluster.Admin.Key, "GET", "/v1/me", nil, &st); err != nil {
				return err
			}
			seen[listState(st.Stamp)] = true
			if err := n.enrol(ctx, []listedPerson{s.drawListed()}); err != nil {
				return err
			}
		}
		return nil
	})
	group.Go(func() error {
		// The pause leaves the machine as idle as a busy post does.
		for ; !done.Load(); time.Sleep(10 * time.Millisecond) {
			traveller, start := travellers.strangerPapers(), time.Now()
			if _, err := reader.search(ctx, key, traveller); err != nil {
				return err
			}
			times = append(times, time.Since(start))
		}
		return nil
	})
	err = group.Wait()
	return eval.Summarise(times), seen, err
}

// backUp runs 'vigie backup', which includes the trial restore, and returns the state that it restored.
func (n *node) backUp(ctx context.Context, binary string, pass *BackupPass) (listState, error) {
	key, err := seal.NewFileKey()
	if err != nil {
		return listState{}, err
	}
	file, start := filepath.Join(n.cluster.Dir(0), "backup.vigie"), time.Now()
	cmd := exec.CommandContext(ctx, binary, "backup", "--json", "--to", file, "--recipient", key.Recipient().String(),
		"--config", filepath.Join(n.cluster.Dir(0), "vigie.yaml"))
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return listState{}, fmt.Errorf("vigie backup: %w", err)
	}
	var made struct {
		listState
		Bytes int64
	}
	err = json.Unmarshal(out, &made)
	pass.Took, pass.Bytes = time.Since(start), made.Bytes
	return made.listState, errors.Join(err, os.Remove(file))
}

// Goals judges the slowest searches.
func (r *BackupReport) Goals() []eval.Goal {
	var ratios []float64
	for _, p := range r.Passes {
		ratios = append(ratios, p.During.P99/p.Usual.P99)
	}
	name := fmt.Sprintf("search p99 during a backup over the usual, %d entries", r.Entries)
	return []eval.Goal{eval.Goal{What: name, Want: 2, AtMost: true, Unit: "x"}.Judge(ratios...)}
}

// Markdown lists the passes.
func (r *BackupReport) Markdown() string {
	var b eval.Page
	b.Head("usual p50, p99 (ms) | during a backup | searches during it | backup")
	for _, p := range r.Passes {
		b.Rowf("%.1f, %.1f | %.1f, %.1f | %d | %.0f s, %d MB",
			p.Usual.P50, p.Usual.P99, p.During.P50, p.During.P99, p.During.Count, p.Took.Seconds(), p.Bytes/1e6)
	}
	return b.String() + fmt.Sprintf("\nThe text index was ready %.0f s after the import. Listing the drafts took %d ms.\n",
		r.TextIndex.Seconds(), r.Drafts.Milliseconds())
}
