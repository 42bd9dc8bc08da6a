package webhook

import (
	"context"
	"log/slog"
	"reflect"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// pollInterval is how often the leader looks for changes. maxBackoff is the longest pause after a refused message.
	pollInterval = time.Second
	maxBackoff   = 5 * time.Minute
	// recordInterval is how often the receivers' progress is recorded. The pace is the same whether or not anything was
	// sent, because neither the raft index nor the log may reveal that a recent search raised an alert.
	recordInterval = 5 * time.Minute
	// batchSize is how many records are read at once.
	batchSize = 50
)

// List is this node's copy of the webhooks and of the second line's records.
type List interface {
	Webhooks() ([]watchlist.Webhook, error)
	Adjudications(watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
}

// Cluster is what a Dispatcher needs of the node.
type Cluster interface {
	Leads() bool
	ID() watchlist.NodeID
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// Dispatcher notifies the receivers while this node leads. After a change of leader, up to five minutes of messages
// are sent again under the same ids.
type Dispatcher struct {
	list      List
	cluster   Cluster
	log       *slog.Logger
	faulty    *prometheus.GaugeVec
	receivers map[string]*progress
}

// progress is one receiver's position in the records.
type progress struct {
	*Receiver
	cancel context.CancelFunc
	mu     sync.Mutex
	from   watchlist.AdjudicationPlace // from is guarded by mu, as is fault.
	// fault says why the last message was not accepted.
	fault string
}

// NewDispatcher returns a dispatcher and registers its metric with reg. Run does the work.
func NewDispatcher(l List, c Cluster, log *slog.Logger, reg prometheus.Registerer) *Dispatcher {
	t := &Dispatcher{list: l, cluster: c, log: log, receivers: map[string]*progress{}, faulty: prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "vigie_webhook_faulty", Help: "1 where a webhook's receiver did not take its last message, by its name, on the leader.",
	}, []string{"webhook"})}
	reg.MustRegister(t.faulty)
	return t
}

// Run dispatches messages until ctx ends.
func (t *Dispatcher) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	defer t.stopStale(nil)
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()
	noted := time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		var hooks []watchlist.Webhook
		if t.cluster.Leads() {
			var err error
			if hooks, err = t.list.Webhooks(); err != nil {
				t.log.Error("the webhooks could not be read", "error", err)
				continue
			}
		}
		t.stopStale(hooks)
		for i := range hooks {
			if w := &hooks[i]; t.receivers[w.Name] == nil {
				life, end := context.WithCancel(ctx)
				p := &progress{Receiver: NewReceiver(w), cancel: end, from: watchlist.AdjudicationPlace{Index: w.Index, Place: w.Place}}
				t.receivers[w.Name] = p
				running.Go(func() { t.follow(life, p) })
			}
		}
		if len(hooks) > 0 && time.Since(noted) >= recordInterval {
			noted = time.Now()
			t.recordProgress(ctx)
		}
	}
}

// stopStale stops the receivers whose webhook has been removed or changed.
func (t *Dispatcher) stopStale(hooks []watchlist.Webhook) {
	for name, p := range t.receivers {
		kept := false
		for i := range hooks {
			w := hooks[i] // A change of the receiver's progress alone does not count.
			w.Index, w.Place, w.TakenAt, w.Fault = p.hook.Index, p.hook.Place, p.hook.TakenAt, p.hook.Fault
			kept = kept || reflect.DeepEqual(w, p.hook)
		}
		if !kept {
			p.cancel()
			t.faulty.DeleteLabelValues(name)
			delete(t.receivers, name)
		}
	}
}

// follow sends changes to one receiver, in order, until ctx ends.
func (t *Dispatcher) follow(ctx context.Context, p *progress) {
	defer p.Close()
	pause := pollInterval
	for {
		timer := time.NewTimer(pause)
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-timer.C:
		}
		p.mu.Lock()
		from := p.from
		p.mu.Unlock()
		news, err := t.list.Adjudications(watchlist.AdjudicationQuery{From: from, Limit: batchSize})
		if err != nil {
			t.log.Error("the second line's records could not be read for a webhook", "webhook", p.hook.Name, "error", err)
		}
		pause = t.send(ctx, p, news, pause)
	}
}

// send posts records and returns the pause before the next poll, which doubles after each failure.
func (t *Dispatcher) send(ctx context.Context, p *progress, news []watchlist.Adjudication, pause time.Duration) time.Duration {
	for i := range news {
		id, m := newMessage(&news[i])
		err := p.Post(ctx, id, m)
		if ctx.Err() != nil {
			return pause
		}
		p.mu.Lock()
		if p.fault = ""; err == nil {
			p.from = watchlist.AdjudicationPlace{Index: news[i].Index, Place: news[i].Place}
		} else {
			p.fault = err.Error()
		}
		p.mu.Unlock()
		if err != nil {
			return min(2*pause, maxBackoff)
		}
	}
	return pollInterval
}

// recordProgress reports the receivers' progress to the cluster, the log and the metrics.
func (t *Dispatcher) recordProgress(ctx context.Context) {
	var c command.WebhooksTaken
	for name, p := range t.receivers {
		p.mu.Lock()
		x := command.WebhookTaken{Name: name, Index: p.from.Index, Place: p.from.Place, Fault: p.fault}
		p.mu.Unlock()
		c.Webhooks = append(c.Webhooks, x)
		faulty := 0.0
		if x.Fault != "" {
			faulty = 1
			t.log.Warn("a webhook's receiver does not take its messages; 'vigie hit webhook test' tries it", "event", "webhook",
				"webhook", name, "fault", x.Fault)
		}
		t.faulty.WithLabelValues(name).Set(faulty)
	}
	ctx, end := context.WithTimeout(ctx, timeout)
	defer end()
	if _, err := t.cluster.Propose(ctx, command.New(string(t.cluster.ID()), c)); err != nil && ctx.Err() == nil {
		t.log.Warn("how far webhooks are could not be noted", "error", err)
	}
}
