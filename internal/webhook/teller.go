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
	// look is the pace at which the leader looks for changes, and longest the longest
	// pause after messages that were not taken.
	look    = time.Second
	longest = 5 * time.Minute
	// note is the pace at which it is noted how far the receivers are. It is the same
	// whether something was sent or not: neither the cluster's index nor the log must show
	// that a search a moment ago was an alert.
	note = 5 * time.Minute
	// batch is how many records are read at once.
	batch = 50
)

// List is this node's copy of the webhooks and of the second line's records.
type List interface {
	Webhooks() ([]watchlist.Webhook, error)
	Adjudications(watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
}

// Cluster is what a Teller needs of the node.
type Cluster interface {
	Leads() bool
	ID() watchlist.NodeID
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// Teller tells the receivers while this node leads. After a change of leader, up to five
// minutes of messages are sent again, under the same ids.
type Teller struct {
	list    List
	cluster Cluster
	log     *slog.Logger
	faulty  *prometheus.GaugeVec
	at      map[string]*progress
}

// progress is how far one receiver is.
type progress struct {
	*Receiver
	end  context.CancelFunc
	mu   sync.Mutex
	from watchlist.AdjudicationPlace // guarded by mu, as fault
	// fault is why the last message was not taken.
	fault string
}

// NewTeller makes one; Run does the work.
func NewTeller(l List, c Cluster, log *slog.Logger, reg prometheus.Registerer) *Teller {
	t := &Teller{list: l, cluster: c, log: log, at: map[string]*progress{}, faulty: prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "vigie_webhook_faulty", Help: "1 where a webhook's receiver did not take its last message, by its name, on the leader.",
	}, []string{"webhook"})}
	reg.MustRegister(t.faulty)
	return t
}

// Run works until ctx ends.
func (t *Teller) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	defer t.stop(nil)
	tick := time.NewTicker(look)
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
		t.stop(hooks)
		for i := range hooks {
			if w := &hooks[i]; t.at[w.Name] == nil {
				life, end := context.WithCancel(ctx)
				p := &progress{Receiver: NewReceiver(w), end: end, from: watchlist.AdjudicationPlace{Index: w.Index, Place: w.Place}}
				t.at[w.Name] = p
				running.Go(func() { t.follow(life, p) })
			}
		}
		if len(hooks) > 0 && time.Since(noted) >= note {
			noted = time.Now()
			t.note(ctx)
		}
	}
}

// stop ends what is not among the webhooks any more, or not as it was.
func (t *Teller) stop(hooks []watchlist.Webhook) {
	for name, p := range t.at {
		kept := false
		for i := range hooks {
			w := hooks[i] // how far it is, is not asked
			w.Index, w.Place, w.TakenAt, w.Fault = p.hook.Index, p.hook.Place, p.hook.TakenAt, p.hook.Fault
			kept = kept || reflect.DeepEqual(w, p.hook)
		}
		if !kept {
			p.end()
			t.faulty.DeleteLabelValues(name)
			delete(t.at, name)
		}
	}
}

// follow sends one receiver what changes, in order, until ctx ends.
func (t *Teller) follow(ctx context.Context, p *progress) {
	defer p.Close()
	pause := look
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
		news, err := t.list.Adjudications(watchlist.AdjudicationQuery{From: from, Limit: batch})
		if err != nil {
			t.log.Error("the second line's records could not be read for a webhook", "webhook", p.hook.Name, "error", err)
		}
		pause = t.send(ctx, p, news, pause)
	}
}

// send gives the pause until the next look: longer each time that the receiver does not
// answer as it should.
func (t *Teller) send(ctx context.Context, p *progress, news []watchlist.Adjudication, pause time.Duration) time.Duration {
	for i := range news {
		id, m := Changed(&news[i])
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
			return min(2*pause, longest)
		}
	}
	return look
}

// note tells the cluster, the log and the metrics how far the receivers are.
func (t *Teller) note(ctx context.Context) {
	var c command.WebhooksTaken
	for name, p := range t.at {
		p.mu.Lock()
		x := command.WebhookTaken{Name: name, Index: p.from.Index, Place: p.from.Place, Fault: p.fault}
		p.mu.Unlock()
		c.Webhooks = append(c.Webhooks, x)
		faulty := 0.0
		if x.Fault != "" {
			faulty = 1
			t.log.Warn("a webhook's receiver does not take its messages; 'vigie hit webhook test' tries it", "event", "webhook", "webhook", name, "fault", x.Fault)
		}
		t.faulty.WithLabelValues(name).Set(faulty)
	}
	ctx, end := context.WithTimeout(ctx, patience)
	defer end()
	if _, err := t.cluster.Propose(ctx, command.New(string(t.cluster.ID()), c)); err != nil && ctx.Err() == nil {
		t.log.Warn("how far webhooks are could not be noted", "error", err)
	}
}
