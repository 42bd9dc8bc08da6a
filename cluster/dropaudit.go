package cluster

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"vigie/watchlist"
)

// dropAudit drops the oldest events of this node's audit log once they are older than
// Config.AuditKept, and notes that in the log. What the cluster has not got yet stays.
func (n *Node) dropAudit(ctx context.Context) error {
	if n.cfg.AuditKept <= 0 {
		return nil
	}
	sent, err := n.rep.Registry.SentOn(n.id.Node)
	if err != nil {
		return fmt.Errorf("reading how far the audit log was looked at: %w", err)
	}
	vouched, err := n.rep.Registry.LastCheckpoint(n.id.Node)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return fmt.Errorf("reading the last checkpoint of the audit log: %w", err)
	}
	begin, err := n.audit.Read(0, 1)
	if err != nil || len(begin) == 0 {
		return err
	}
	// The cluster's clock, not this machine's: one that starts years ahead would lose all.
	now, err := n.rep.Registry.Clock()
	if err != nil {
		return fmt.Errorf("reading the cluster's clock: %w", err)
	}
	first, err := n.audit.Drop(now-n.cfg.AuditKept.Milliseconds(), func(e watchlist.AuditEvent) bool {
		return e.Seq > sent && len(e.Findings) > 0 || e.Seq > vouched.Last
	})
	if err != nil || first <= begin[0].Seq {
		return err
	}
	n.log.Info("old events of the audit log were dropped", "event", "audit_dropped", "from", begin[0].Seq, "to", first-1)
	_, err = n.audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "dropAudit", Principal: actorNode, Outcome: "ok", Subject: string(n.id.Node),
		Reason:  fmt.Sprintf("older than %s", n.cfg.AuditKept),
		Changes: []string{"from=" + strconv.FormatUint(begin[0].Seq, 10), "to=" + strconv.FormatUint(first-1, 10)},
	})
	return err
}
