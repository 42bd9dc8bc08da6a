package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/pki"
	"vigie/internal/durable"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RotateTLSKey replaces the key by which the other nodes know this one. It is used once all
// of them know it, which certificateLoop sees to; until then the present one goes on. It
// fails with watchlist.ErrRotating while that goes on.
func (n *Node) RotateTLSKey() error {
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	if n.Keys().Renaming {
		return watchlist.ErrRotating
	}
	key, err := pki.NewKey()
	if err != nil {
		return err
	}
	n.id.Mu.Lock()
	defer n.id.Mu.Unlock()
	// The present key may lie in the next one's file alone: see useNextKey.
	if err := n.id.SaveTLSKeys(n.dir); err != nil {
		return err
	}
	// First the file: the members may know the key by the next start.
	sealed, err := n.id.SealTLSKey(key)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(n.dir.IdentityFile(datadir.NextKeyFile), sealed, 0o600); err != nil {
		return err
	}
	n.id.NextKey = key
	return nil
}

// certificateLoop keeps up by which key, and by which authority's word, the members know this
// node.
func (n *Node) certificateLoop(ctx context.Context) {
	if n.tls == nil {
		return
	}
	tick := time.NewTicker(keysEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		err := n.followAuthority(ctx)
		if err == nil {
			err = n.followOwnKey(ctx)
		}
		if err != nil && ctx.Err() == nil && !errors.Is(err, watchlist.ErrNoLeader) {
			n.log.Warn("the node's certificate could not be brought up to date; it is tried again", "error", err)
		}
	}
}

// followOwnKey takes the next step of a replacement that RotateTLSKey has begun: members are
// told of the key, it is used, and the one before counts no more.
func (n *Node) followOwnKey(ctx context.Context) error {
	self, err := n.rep.Registry.Member(n.id.Node)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil // not there yet, or removed
	} else if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	present, next, err := n.ownPins()
	if err != nil {
		return err
	}
	n.rotation.change(func(st *KeyStatus) { st.Renaming = next != "" || self.NextSPKI != "" })
	switch {
	case next == "" && self.NextSPKI == "":
		return nil
	case next == "":
		// It is used. What is still under way was begun with the one before.
		if n.tls.Stale() > 0 {
			return nil
		}
		if err := n.say(ctx, func(k *command.MemberKeys) { k.SPKI, k.NextSPKI = present, "" }); err != nil {
			return err
		}
		n.log.Info("this node's earlier TLS key counts no more", "event", "tls_key_retired")
		return nil
	case self.NextSPKI != next:
		n.rotation.told = 0
		return n.say(ctx, func(k *command.MemberKeys) { k.NextSPKI = next })
	}
	if n.rotation.told == 0 {
		n.rotation.told, _, _ = n.rep.Registry.Position()
	}
	var waits []watchlist.NodeID
	for _, m := range n.book.others() {
		if n.progress.get(m.ID).Applied < n.rotation.told {
			waits = append(waits, m.ID)
		}
	}
	n.rotation.change(func(st *KeyStatus) { st.Unaware = waits })
	if len(waits) > 0 {
		return nil
	}
	return n.useNextKey()
}

// useNextKey has the next TLS key take the present one's place.
func (n *Node) useNextKey() error {
	err := func() error {
		n.id.Mu.Lock()
		defer n.id.Mu.Unlock()
		if err := n.id.Certify(n.dir, n.id.NextKey, n.id.Authorities().Issuer(n.id.Cert), n.Now()); err != nil {
			return err
		}
		n.id.NextKey = nil
		if err := n.id.SaveTLSKeys(n.dir); err != nil { // a start finds it in the next one's file
			n.log.Warn("the node's TLS key could not be put in its place; it stays in the file of the next one", "error", err)
		}
		return nil
	}()
	if err != nil {
		return err
	}
	n.rotation.told = 0
	n.tls.Renew()
	n.log.Info("this node's TLS key was replaced", "event", "tls_key")
	return nil
}

// ownPins gives the hashes of this node's TLS keys, as in Member.SPKI.
func (n *Node) ownPins() (present, next string, err error) {
	n.id.Mu.RLock()
	defer n.id.Mu.RUnlock()
	if n.id.NextKey != nil {
		if next, err = pki.KeySPKI(&n.id.NextKey.PublicKey); err != nil {
			return "", "", err
		}
	}
	return pki.SPKI(n.id.Cert), next, nil
}

// say changes what the members know of this node's keys.
func (n *Node) say(ctx context.Context, change func(*command.MemberKeys)) error {
	if err := n.Linearizable(ctx); err != nil {
		return err
	}
	m, err := n.rep.Registry.Member(n.id.Node)
	if err != nil {
		return fmt.Errorf("reading this node's record: %w", err)
	}
	keys := command.MemberKeys{ID: m.ID, SPKI: m.SPKI, NextSPKI: m.NextSPKI, Trusts: m.Trusts, Issuer: m.Issuer}
	change(&keys)
	res, err := n.Propose(ctx, command.New(actorNode, keys))
	if err == nil && res.Code != command.OK {
		err = errors.New("recording this node's keys: " + string(res.Code))
	}
	if err != nil {
		return err
	}
	return n.WaitIndex(ctx, res.Index)
}
