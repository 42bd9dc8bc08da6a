package cluster

import (
	"context"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/replica"
	"vigie/cluster/replica/repair"
	"vigie/watchlist"
)

// The tests that run whole nodes lie in package cluster_test, because they import package node. This file lets them look inside.

// ReadUptime is the machine's uptime.
var ReadUptime = uptime

// SetSlack has raft wait so many times longer for a leader.
func (c *Config) SetSlack(times time.Duration) { c.slack = times }

// SetBoot names the boot from which the uptime counts.
func (c *Config) SetBoot(boot string) { c.boot = boot }

func (n *Node) RenewCertificate()                     { n.renew() }
func (n *Node) IsKnownWrong(id watchlist.NodeID) bool { return n.knownWrong(id) }
func (n *Node) CheckMayVote() error                   { return n.veto.vote() }
func (n *Node) Scrubber() *repair.Scrubber            { return n.scrubber }
func (n *Node) Transfers() *repair.Transfers          { return n.transfers }
func (n *Node) Transport() *replica.Transport         { return n.trans }
func (n *Node) ConfirmedAge() time.Duration           { return n.fresh.age() }
func (n *Node) ConfirmationLock() sync.Locker         { return &n.confirms.mu }
func (n *Node) ElectionTimeout() time.Duration        { return n.timing.election }
func (n *Node) BatchSize() int                        { return n.timing.batch }
func (n *Node) CountRestores() uint64                 { return n.tel.restores.Load() }
func (n *Node) CountRepairs() uint64                  { return n.tel.repairs.Load() }
func (n *Node) CountAppliedEntries() uint64           { return n.tel.entries.Load() }

func (n *Node) Survive(name string, f func(context.Context)) bool {
	return n.survive(context.Background(), name, f)
}

func (n *Node) ProveTerm(ctx context.Context, term uint64) error { return n.proveTerm(ctx, term) }

// StopWithoutHandover is Shutdown for a leader that hands nothing over.
func (n *Node) StopWithoutHandover() { n.stopOnce.Do(func() { n.stopErr = n.close() }) }

func (n *Node) AskIndex(ctx context.Context, leader watchlist.NodeID, isRecent bool) (uint64, error) {
	return n.askIndex(ctx, leader, indexRequest{Recent: isRecent})
}

func (n *Node) AskForTerm(ctx context.Context, id watchlist.NodeID) error {
	return n.post(ctx, id, pathTerm, struct{}{}, &termReply{})
}

func (n *Node) AskForProgress(ctx context.Context, id watchlist.NodeID) error {
	return n.post(ctx, id, pathProgress, struct{}{}, nil)
}

// ListDescribedMetrics returns the name of every metric of a node without partners, and whether it has a help text.
func ListDescribedMetrics() map[string]bool {
	all := map[string]bool{"proposals_total": true}
	blank := scrape{Status: Status{Members: make([]MemberStatus, 1)}}
	blank.sample(func(_ prometheus.ValueType, name string, _ float64, help string, _ []string) { all[name] = help != "" }, newTelemetry())
	for name, help := range durationHelp {
		all[name+"_seconds"] = help != ""
	}
	return all
}
