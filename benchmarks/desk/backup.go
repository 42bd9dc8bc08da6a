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

	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/matcher/eval/evalnames"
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
	Entries int          `json:"entries"`
	Passes  []BackupPass `json:"passes"`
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
	officials, err := evalnames.ReadOfficials(o.Names)
	if err != nil {
		return nil, err
	}
	s := &stream{r: rand.New(rand.NewPCG(o.Seed, 0)), names: officials}
	n, err := startWithList(ctx, o.Binary, s, o.Entries)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, n.close()) }()
	report = &BackupReport{Entries: o.Entries}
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

// Markdown lists the passes.
func (r *BackupReport) Markdown() string {
	var b eval.Page
	b.Head(fmt.Sprintf("among %d entries: usual p50, p99 (ms) | during a backup | searches during it | backup", r.Entries))
	for _, p := range r.Passes {
		b.Rowf("%.1f, %.1f | %.1f, %.1f | %d | %.0f s, %d MB",
			p.Usual.P50, p.Usual.P99, p.During.P50, p.During.P99, p.During.Count, p.Took.Seconds(), p.Bytes/1e6)
	}
	return b.String()
}
