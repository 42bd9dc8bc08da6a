package upkeep

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"vigie/cluster/replica"
	"vigie/watchlist"
)

// dropAudit deletes the audit events older than kept and records that in the audit log. An event stays until a
// checkpoint covers it and its findings have reached the cluster.
func (s *Retention) dropAudit(ctx context.Context, kept time.Duration) error {
	sent, err := s.Cluster.Registry().SentOn(s.Cluster.ID())
	if err != nil {
		return fmt.Errorf("reading how far the audit log was looked at: %w", err)
	}
	vouched, err := s.Cluster.Registry().LastCheckpoint(s.Cluster.ID())
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return fmt.Errorf("reading the last checkpoint of the audit log: %w", err)
	}
	begin, err := s.Audit.Read(0, 1)
	if err != nil || len(begin) == 0 {
		return err
	}
	// Use the cluster's clock: a machine that starts years ahead would otherwise delete everything.
	now, err := s.Cluster.Registry().Clock()
	if err != nil {
		return fmt.Errorf("reading the cluster's clock: %w", err)
	}
	first, err := s.Audit.Drop(now-kept.Milliseconds(), func(e watchlist.AuditEvent) bool {
		return e.Seq > sent && len(e.Findings) > 0 || e.Seq > vouched.Last
	})
	if err != nil || first <= begin[0].Seq {
		return err
	}
	s.Log.Info("old events of the audit log were dropped", "event", "audit_dropped", "from", begin[0].Seq, "to", first-1)
	_, err = s.Audit.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "dropAudit", Principal: replica.NodeActor, Outcome: "ok", Subject: string(s.Cluster.ID()),
		Reason:  fmt.Sprintf("older than %s", kept),
		Changes: []string{"from=" + strconv.FormatUint(begin[0].Seq, 10), "to=" + strconv.FormatUint(first-1, 10)},
	})
	return err
}

// dropAuditCopies deletes the other machines' events that are older than kept.
func (s *Retention) dropAuditCopies(kept time.Duration) error {
	now, err := s.Cluster.Registry().Clock()
	if err != nil {
		return err
	}
	return s.AuditCopies.Expire(now-kept.Milliseconds(), now)
}
