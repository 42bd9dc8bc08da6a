package incident

import (
	"context"
	"log/slog"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// away is a cluster out of reach.
type away struct{}

func (away) ID() watchlist.NodeID { return "n1" }

func (away) Propose(context.Context, command.Envelope) (command.Result, error) {
	return command.Result{}, watchlist.ErrNoLeader
}

// emptyAudit is an audit log of its own.
func emptyAudit(t *testing.T) *audit.Log {
	t.Helper()
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	l, err := audit.Open(t.TempDir(), audit.Options{Sealer: key, Node: "n1", Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// TestAlertsWithoutACluster: at a post that is cut off, one alert does not hold up the next.
func TestAlertsWithoutACluster(t *testing.T) {
	l := emptyAudit(t)
	s := &Detector{
		auditor: l, cluster: away{}, log: slog.New(slog.DiscardHandler), wake: make(chan struct{}, 1),
		count: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "alerts"}, []string{"code"}),
	}
	life, stop := context.WithCancel(t.Context())
	var opening sync.WaitGroup
	opening.Go(func() { s.deliverPending(life) })
	for _, account := range []string{"awa", "binta", "codou"} {
		s.raise(life, &alert{Kind: kindEntries, Account: account, Count: 200})
	}
	events, err := l.Read(0, 10)
	if err != nil || len(events) != 3 || events[2].Subject != "codou" {
		t.Errorf("%d alerts in the log, %v", len(events), err)
	}
	stop()
	opening.Wait()
}
