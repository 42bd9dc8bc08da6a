package evidence

import (
	"context"
	"errors"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	indexEvery = 3 * time.Second
	// indexRetry is the pause after a failure, so that a damaged segment is not read again and again.
	indexRetry = 5 * time.Minute
)

// keepIndexes keeps the logs on this node indexed until ctx ends. It logs when they first are.
func (s *Service) keepIndexes(ctx context.Context) {
	isAnnounced := false
	for pause := indexEvery; wait.Beat(ctx, pause); {
		pause = indexEvery
		isReady := true
		for _, log := range s.listHeldLogs() {
			isReady = s.checkpointFullPages(ctx, log) && isReady
			if err := errors.Join(log.UpdateIndex(ctx), s.prepareProofs(ctx, log)); err != nil && ctx.Err() == nil {
				s.Log.Warn("an audit log could not be indexed, so reading it is slow; 'vigie fsck' tells more", "log", string(log.id),
					"error", err)
				pause, isReady = indexRetry, false
			}
		}
		if isReady && !isAnnounced && ctx.Err() == nil {
			isAnnounced = true
			s.Log.Info("the audit logs are indexed", "event", "audit_indexed")
		}
	}
}

func (s *Service) listHeldLogs() []heldLog {
	logs := []heldLog{s.ownLog()}
	for _, e := range s.Earlier {
		if e.Log != nil {
			logs = append(logs, heldLog{Log: e.Log, id: e.Node})
		}
	}
	for _, m := range s.groupCopies() {
		logs = append(logs, m.logs...)
	}
	return logs
}

func (s *Service) ownLog() heldLog { return heldLog{Log: s.Audit, id: s.Cluster.ID()} }

// checkpointFullPages leaves a search at most one checkpoint to make. It reports whether that is so.
func (s *Service) checkpointFullPages(ctx context.Context, log heldLog) bool {
	g, err := s.readLedger(log.id)
	if err != nil || log.Count() < g.lastEnd().seq+checkpointPage || !s.isInCharge(log) {
		return err == nil
	}
	if s.Cluster.Linearizable(ctx) != nil { // A node that is cut off must not read its log again and again.
		return false
	}
	_, err = s.checkpointLog(ctx, log, false)
	return err == nil
}

func (s *Service) prepareProofs(ctx context.Context, log heldLog) error {
	g, err := s.readLedger(log.id)
	state := s.findState(log.id)
	for number := max(state.prepared+1, g.number); number < g.findNumber(log.Count()+1) && ctx.Err() == nil; number++ {
		state.prepared = number
		c, failed := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(log.id, number))
		if failed == nil && c.First >= log.First() {
			failed = log.PrepareProofs(&c)
		}
		if failed != nil && !errors.Is(failed, watchlist.ErrNotFound) {
			err = failed
		}
	}
	return err
}
