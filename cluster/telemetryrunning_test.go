package cluster_test

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster"
	"vigie/watchlist"
)

// lockedBuffer is a log that several nodes write to.
type lockedBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *lockedBuffer) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(b)
}

func (l *lockedBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// TestCountsOfACluster writes, takes snapshots and moves leadership; metrics,
// status and events tell of it.
func TestCountsOfACluster(t *testing.T) {
	t.Parallel()
	var log lockedBuffer
	var mu sync.Mutex
	regs := map[string]*prometheus.Registry{} // by data folder
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		cfg.SnapshotThreshold, cfg.SnapshotInterval, cfg.TrailingLogs = 5, 20*time.Millisecond, 1000
		cfg.Logger = slog.New(slog.NewTextHandler(&log, nil))
		reg := prometheus.NewPedanticRegistry()
		mu.Lock()
		defer mu.Unlock()
		cfg.Registerer, regs[cfg.DataDir] = reg, reg
	})
	leader := c.leader()
	const writes = 20
	for i := range writes {
		leader.mustPut(i)
	}
	c.sameState()
	c.eventually("no snapshot was written", func() bool { return leader.node.Cluster.Status().Replication.Snapshots > 0 })
	leader = c.leader()
	if err := leader.node.Cluster.Members.TransferLeadership(ctxFor(t), ""); err != nil && !errors.Is(err, watchlist.ErrNoLeader) {
		t.Fatal(err)
	}
	c.eventually("the old leader hears of no other one", func() bool { return leader.node.Cluster.Status().Replication.LeaderChanges >= 2 })
	c.eventually("the members' lists don't become current", func() bool {
		for _, m := range leader.node.Cluster.Status().Members {
			if m.ListAge < 0 || m.ListAge > time.Minute {
				return false
			}
		}
		return true
	})
	got := map[string]float64{} // of all nodes together
	mu.Lock()
	for _, reg := range regs {
		for name, v := range samples(t, reg) {
			got[name] += v
		}
	}
	mu.Unlock()
	for name, least := range map[string]float64{
		"elections_won_total": 1, "leader_changes_total": 2, "applied_entries_total": writes, "snapshots_total": 1, "snapshot_bytes": 1000,
		"snapshot_index": 5, `proposals_total{outcome="committed"}`: writes, "commit_seconds_count": writes, "apply_seconds_count": 5,
		"snapshot_freeze_seconds_count": 1,
		"leaderless_seconds_total":      0.0001,
	} {
		if got["vigie_cluster_"+name] < least {
			t.Errorf("%s is %v, want at least %v", name, got["vigie_cluster_"+name], least)
		}
	}
	for _, m := range leader.node.Cluster.Status().Members {
		if _, ok := got[fmt.Sprintf(`vigie_cluster_member_lag_entries{name=%q,node=%q}`, m.Name, m.ID)]; !ok {
			t.Errorf("no metrics of %s", m.Name)
		}
	}
	for _, n := range c.nodes {
		r := n.node.Cluster.Status().Replication
		if (r.Commits > 0) != (r.CommitP50 > 0) || r.CommitP99 < r.CommitP50 || r.ApplyP50 <= 0 ||
			r.LeaderSince.IsZero() || r.NotWritten != 0 {
			t.Errorf("%+v", r)
		}
	}
	for _, event := range []string{"event=election_won", "event=leader ", "event=snapshot "} {
		if !strings.Contains(log.String(), event) {
			t.Errorf("the log has no %s", event)
		}
	}
	if strings.Contains(log.String(), "PLANTED") {
		t.Error("the log names somebody")
	}
}

// samples gives every sample by its name with labels, of histograms the count.
func samples(t *testing.T, reg *prometheus.Registry) map[string]float64 {
	t.Helper()
	families, err := reg.Gather()
	must(t, err)
	out := map[string]float64{}
	for _, f := range families {
		for _, m := range f.GetMetric() {
			name := f.GetName()
			var labels []string
			for _, l := range m.GetLabel() {
				labels = append(labels, fmt.Sprintf("%s=%q", l.GetName(), l.GetValue()))
			}
			if h := m.GetHistogram(); h != nil {
				out[name+"_count"] = float64(h.GetSampleCount())
				continue
			}
			if len(labels) > 0 {
				name += "{" + strings.Join(labels, ",") + "}"
			}
			out[name] = m.GetGauge().GetValue() + m.GetCounter().GetValue()
		}
	}
	return out
}

// TestEveryMetricIsDescribed: the collector sends what it describes, all of it.
func TestEveryMetricIsDescribed(t *testing.T) {
	t.Parallel()
	reg := prometheus.NewPedanticRegistry()
	newCluster(t, 1, func(cfg *cluster.Config) { cfg.Registerer = reg })
	got := map[string]bool{}
	for name := range samples(t, reg) {
		name, _, _ = strings.Cut(name, "{")
		got[strings.TrimPrefix(strings.TrimSuffix(name, "_count"), "vigie_cluster_")] = true
	}
	if diff := cmp.Diff(cluster.ListDescribedMetrics(), got); diff != "" {
		t.Error(diff)
	}
}
