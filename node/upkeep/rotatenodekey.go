package upkeep

import (
	"context"
	"fmt"

	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// RotateNodeKey begins to replace the key that seals what this node stores. The new key is used at once. Existing data
// is resealed in the background, and then the old key is destroyed. It fails with watchlist.ErrRotating until then.
func (s *Rotation) RotateNodeKey() error {
	s.busy.Lock()
	defer s.busy.Unlock()
	if s.ID.NodeKey.Len() > 1 {
		return watchlist.ErrRotating
	}
	next, err := s.ID.NodeKey.Renewed()
	if err != nil {
		return err
	}
	// The file is written first, so that data under the new key can be opened after a crash.
	if err := next.Save(s.Cluster.Config.NodeKeyFile); err != nil {
		return err
	}
	s.ID.NodeKey.Become(next)
	s.updateStatus(func(st *KeyStatus) { st.Done, st.Problem = 0, "" })
	s.Log.Info("the node key was replaced; what it sealed is sealed anew", "event", "node_key")
	return nil
}

// RunNodeKey finishes rotations of the node key, including those that a restart interrupted, until ctx ends.
func (s *Rotation) RunNodeKey(ctx context.Context) {
	for pause := keysEvery; wait.Beat(ctx, pause); {
		pause = keysEvery
		if s.ID.NodeKey.Len() < 2 {
			continue
		}
		err := s.reseal(ctx)
		if ctx.Err() != nil {
			return
		}
		problem := ""
		if err != nil {
			pause, problem = keysRetry, err.Error()
			s.Log.Error("old data could not be sealed anew; it is tried again", "error", err)
		}
		s.updateStatus(func(st *KeyStatus) { st.Problem = problem })
	}
}

// reseal seals everything again that an earlier node key sealed, and then destroys that key.
func (s *Rotation) reseal(ctx context.Context) error {
	key := s.ID.NodeKey
	done := func(k int) { s.updateStatus(func(st *KeyStatus) { st.Done += k }) }
	s.updateStatus(func(st *KeyStatus) { st.Done = 0 })
	if err := s.resealIdentity(); err != nil {
		return err
	}
	if err := s.Cluster.Registry().Reseal(ctx, key.Current, done); err != nil {
		return err
	}
	if err := s.Provisional.Reseal(); err != nil {
		return fmt.Errorf("sealing provisional entries anew: %w", err)
	}
	if err := s.RecordCopies.Reseal(); err != nil {
		return fmt.Errorf("sealing the copies of records again: %w", err)
	}
	if err := s.PhotoCopies.Reseal(ctx); err != nil {
		return fmt.Errorf("sealing the small copies of photos again: %w", err)
	}
	if err := s.Attachments.Reseal(); err != nil {
		return fmt.Errorf("sealing the attachments of referrals anew: %w", err)
	}
	if err := s.Cluster.Blobs.Reseal(ctx, key.Current, done); err != nil {
		return err
	}
	if s.Resealed != nil {
		if err := s.Resealed(ctx); err != nil {
			return fmt.Errorf("writing the indexes' files anew: %w", err)
		}
	}
	if err := s.AuditCopies.Reseal(ctx, key.Current); err != nil {
		return err
	}
	why := watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "sealAnew", Principal: replica.NodeActor, Outcome: "ok", Subject: string(s.ID.Node),
		Reason: "the node key was replaced",
	}
	if err := s.Audit.Reseal(ctx, why, key.Current, done); err != nil {
		return err
	}
	alone, err := key.Alone()
	if err != nil {
		return err
	}
	if err := alone.Save(s.Cluster.Config.NodeKeyFile); err != nil {
		return err
	}
	key.Become(alone)
	s.Log.Info("all data is sealed under the new node key; the earlier one is destroyed", "event", "node_key_retired")
	return nil
}

// resealIdentity seals the node's TLS keys with the current node key.
func (s *Rotation) resealIdentity() error {
	s.ID.Mu.Lock()
	defer s.ID.Mu.Unlock()
	return s.ID.SaveTLSKeys(s.Cluster.Dir)
}
