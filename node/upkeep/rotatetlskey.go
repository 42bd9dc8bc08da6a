package upkeep

import (
	"context"
	"errors"
	"fmt"

	"vigie/internal/wait"

	"vigie/cluster/member/pki"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RotateTLSKey begins to replace the key by which the other members know this node. RunCertificate switches to the new
// key once all members know it. It fails with watchlist.ErrRotating until the rotation is over.
func (s *Rotation) RotateTLSKey() error {
	s.busy.Lock()
	defer s.busy.Unlock()
	if s.Keys().Renaming {
		return watchlist.ErrRotating
	}
	key, err := pki.NewKey()
	if err != nil {
		return err
	}
	s.ID.Mu.Lock()
	defer s.ID.Mu.Unlock()
	// The current key may be stored only in NextKeyFile, which is overwritten below; see useNextKey.
	if err := s.ID.SaveTLSKeys(s.Cluster.Dir); err != nil {
		return err
	}
	// The file is written first, because the members may know the key by the next start.
	sealed, err := s.ID.SealTLSKey(key)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(s.Cluster.Dir.IdentityFile(datadir.NextKeyFile), sealed, 0o600); err != nil {
		return err
	}
	s.ID.NextKey = key
	return nil
}

// RunCertificate advances rotations of the authority and of this node's TLS key, until ctx ends.
func (s *Rotation) RunCertificate(ctx context.Context) {
	if s.Cluster.TLS == nil {
		return
	}
	for wait.Beat(ctx, keysEvery) {
		err := s.FollowAuthority(ctx)
		if err == nil {
			err = s.followTLSKey(ctx)
		}
		if err != nil && ctx.Err() == nil && !errors.Is(err, watchlist.ErrNoLeader) {
			s.Log.Warn("the node's certificate could not be brought up to date; it is tried again", "error", err)
		}
	}
}

// followTLSKey takes the next step after RotateTLSKey: publish the new key, switch to it, and withdraw the old key.
func (s *Rotation) followTLSKey(ctx context.Context) error {
	self, err := s.Cluster.Registry().Member(s.ID.Node)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil // not yet a member, or removed
	} else if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	present, next, err := s.ownPins()
	if err != nil {
		return err
	}
	s.updateStatus(func(st *KeyStatus) { st.Renaming = next != "" || self.NextSPKI != "" })
	switch {
	case next == "" && self.NextSPKI == "":
		return nil
	case next == "":
		// The new key is in use. The old key stays pinned while connections that were opened with it remain.
		if s.Cluster.TLS.Stale() > 0 {
			return nil
		}
		if err := s.publishKeys(ctx, func(k *command.MemberKeys) { k.SPKI, k.NextSPKI = present, "" }); err != nil {
			return err
		}
		s.Log.Info("this node's earlier TLS key counts no more", "event", "tls_key_retired")
		return nil
	case self.NextSPKI != next:
		s.publishedAt = 0
		return s.publishKeys(ctx, func(k *command.MemberKeys) { k.NextSPKI = next })
	}
	if s.publishedAt == 0 {
		s.publishedAt, _, _ = s.Cluster.Registry().Position()
	}
	var waits []watchlist.NodeID
	for _, m := range s.Cluster.Directory.Others() {
		if s.Cluster.FindPeer(m.ID).Applied < s.publishedAt {
			waits = append(waits, m.ID)
		}
	}
	s.updateStatus(func(st *KeyStatus) { st.Unaware = waits })
	if len(waits) > 0 {
		return nil
	}
	return s.useNextKey()
}

// useNextKey makes the next TLS key the current one.
func (s *Rotation) useNextKey() error {
	err := func() error {
		s.ID.Mu.Lock()
		defer s.ID.Mu.Unlock()
		if err := s.ID.Certify(s.Cluster.Dir, s.ID.NextKey, s.ID.Authorities().Issuer(s.ID.Cert), s.Cluster.Now()); err != nil {
			return err
		}
		s.ID.NextKey = nil
		if err := s.ID.SaveTLSKeys(s.Cluster.Dir); err != nil { // a start still finds the key in NextKeyFile
			s.Log.Warn("the node's TLS key could not be put in its place; it stays in the file of the next one", "error", err)
		}
		return nil
	}()
	if err != nil {
		return err
	}
	s.publishedAt = 0
	s.Cluster.TLS.Renew()
	s.Log.Info("this node's TLS key was replaced", "event", "tls_key")
	return nil
}

// ownPins returns the hashes of this node's TLS keys, in the form of Member.SPKI.
func (s *Rotation) ownPins() (present, next string, err error) {
	s.ID.Mu.RLock()
	defer s.ID.Mu.RUnlock()
	if s.ID.NextKey != nil {
		if next, err = pki.KeySPKI(&s.ID.NextKey.PublicKey); err != nil {
			return "", "", err
		}
	}
	return pki.SPKI(s.ID.Cert), next, nil
}

// publishKeys changes the keys in this node's member record and waits until the change is applied.
func (s *Rotation) publishKeys(ctx context.Context, change func(*command.MemberKeys)) error {
	if err := s.Cluster.Linearizable(ctx); err != nil {
		return err
	}
	m, err := s.Cluster.Registry().Member(s.ID.Node)
	if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	keys := command.MemberKeys{ID: m.ID, SPKI: m.SPKI, NextSPKI: m.NextSPKI, Trusts: m.Trusts, Issuer: m.Issuer}
	change(&keys)
	res, err := s.Cluster.Propose(ctx, command.New(replica.NodeActor, keys))
	if err == nil && res.Code != command.OK {
		err = errors.New("recording this node's keys: " + string(res.Code))
	}
	if err != nil {
		return err
	}
	return s.Cluster.WaitIndex(ctx, res.Index)
}
