package webhook

import (
	"bytes"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// pollInterval is how often the leader looks for changes.
	pollInterval = time.Second
	// recordInterval is how often the receivers' progress is recorded. The pace is the same whether or not anything was
	// sent, because neither the raft index nor the log may reveal that a recent search raised an alert.
	recordInterval = 30 * time.Second
	// batchSize is how many records are read at once.
	batchSize = 50
	// reportSize keeps the command that records the progress of all receivers below the size of a log entry.
	reportSize = 25
)

// List is this node's copy of the webhooks, the second line's records and the hit reports.
type List interface {
	Webhooks() ([]watchlist.Webhook, error)
	Adjudications(watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
	HitReports() ([]watchlist.HitReport, error)
	Position() (index, term uint64, stateHash string)
}

// Cluster is what a Dispatcher needs of the node.
type Cluster interface {
	Leads() bool
	ID() watchlist.NodeID
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// Dispatcher notifies the receivers while this node leads. After a change of leader, the messages since the last record
// of progress are sent again under the same ids.
type Dispatcher struct {
	list      List
	cluster   Cluster
	log       *slog.Logger
	metrics   metrics
	followers map[string]*follower
}

// follower is the goroutine that serves one receiver.
type follower struct {
	hook   watchlist.Webhook
	queue  *queue
	cancel context.CancelFunc
	// logged is the last fault that was written to the log.
	logged string
	// disabled is true once the cluster knows that the receiver is gone.
	disabled bool
}

// NewDispatcher returns a dispatcher and registers its metrics with reg. Run does the work.
func NewDispatcher(l List, c Cluster, log *slog.Logger, reg prometheus.Registerer) *Dispatcher {
	return &Dispatcher{list: l, cluster: c, log: log, followers: map[string]*follower{}, metrics: newMetrics(reg)}
}

// Run dispatches messages until ctx ends.
func (t *Dispatcher) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	defer t.stopStale(nil)
	noted := time.Now()
	for {
		if !wait.Beat(ctx, pollInterval) {
			return
		}
		hooks, err := t.list.Webhooks()
		if err != nil {
			t.log.Error("the webhooks could not be read", "error", err)
			continue
		}
		t.metrics.show(hooks)
		if !t.cluster.Leads() {
			hooks = nil
		}
		t.stopStale(hooks)
		for i := range hooks {
			w := &hooks[i]
			if t.followers[w.Name] == nil {
				life, end := context.WithCancel(ctx)
				receiver := NewReceiver(w)
				f := &follower{hook: *w, queue: newQueue(w, t.list, receiver.Post, time.Now), cancel: end}
				t.followers[w.Name] = f
				running.Go(func() {
					defer receiver.Close()
					t.follow(life, f)
				})
			}
			t.followers[w.Name].disabled = w.Disabled()
			t.followers[w.Name].queue.progress.learnSetAside(w.SetAside)
		}
		if len(hooks) > 0 && time.Since(noted) >= recordInterval {
			noted = time.Now()
			t.recordProgress(ctx)
		}
	}
}

// stopStale stops the followers whose webhook has been removed or set again. Setting a webhook always draws a new secret.
func (t *Dispatcher) stopStale(hooks []watchlist.Webhook) {
	for name, f := range t.followers {
		if !slices.ContainsFunc(hooks, func(w watchlist.Webhook) bool { return w.Name == name && bytes.Equal(w.Secret, f.hook.Secret) }) {
			f.cancel()
			t.metrics.faulty.DeleteLabelValues(name)
			delete(t.followers, name)
		}
	}
}

// follow sends changes to one receiver until ctx ends.
func (t *Dispatcher) follow(ctx context.Context, f *follower) {
	for {
		if !wait.Beat(ctx, pollInterval) {
			return
		}
		if err := f.queue.deliver(ctx); err != nil && ctx.Err() == nil {
			t.log.Error("the second line's records could not be read for a webhook", "webhook", f.hook.Name, "error", err)
		}
	}
}

// recordProgress reports the receivers' progress to the cluster, the log and the metrics.
func (t *Dispatcher) recordProgress(ctx context.Context) {
	for name, f := range t.followers {
		fault := f.queue.progress.report(0).Fault
		if fault != "" && fault != f.logged {
			t.log.Warn("a webhook's receiver does not take its messages; 'vigie hit webhook test' tries it", "event", "webhook",
				"webhook", name, "fault", fault)
		}
		f.logged = fault
		t.metrics.faulty.WithLabelValues(name).Set(countIf(fault != ""))
	}
	if err := t.proposeProgress(ctx); err != nil && ctx.Err() == nil {
		t.log.Warn("how far webhooks are could not be noted", "error", err)
	}
}

// proposeProgress proposes the progress of all receivers, with at most reportSize newly refused and settled messages each.
func (t *Dispatcher) proposeProgress(ctx context.Context) error {
	var c command.WebhooksTaken
	for _, f := range t.followers {
		if !f.disabled { // A repeated report could cross the command that sets the webhook again, and disable it anew.
			c.Webhooks = append(c.Webhooks, f.queue.progress.report(reportSize))
		}
	}
	ctx, end := context.WithTimeout(ctx, timeout)
	defer end()
	if _, err := t.cluster.Propose(ctx, command.New(string(t.cluster.ID()), c)); err != nil {
		return err
	}
	for _, x := range c.Webhooks {
		if x.Refusals == nil {
			continue
		}
		t.followers[x.Name].queue.progress.forget(x.Refusals)
		if len(x.Refusals.SetAside) > 0 {
			t.log.Warn("a webhook's receiver refuses some messages; 'vigie hit webhook list' names them", "event", "webhook",
				"webhook", x.Name, "set_aside", len(x.Refusals.SetAside))
		}
	}
	return nil
}
