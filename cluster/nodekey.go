package cluster

import (
	"context"
	"fmt"
	"sync"
	"time"

	"vigie/watchlist"
)

const (
	// keysEvery is how often a node looks whether its keys are to be dealt with, and
	// keysRetry how long it rests after a failure.
	keysEvery = 2 * time.Second
	keysRetry = time.Minute
)

// KeyStatus says how the keys stand that this node's data is sealed with.
type KeyStatus struct {
	// Resealing: the node key was replaced, and old data is being sealed anew; Done counts
	// the values, photos and files that were looked at. Problem says why it does not go on.
	Resealing bool
	Done      int
	Problem   string
	// Retiring: the cluster key was replaced, and the earlier one goes once no member needs
	// it; WaitsFor names those that do, or can't be asked.
	Retiring bool
	WaitsFor []watchlist.NodeID
	// Renaming: the key by which the other nodes know this one is being replaced;
	// Unaware names the members that don't know the next one yet, or can't be asked.
	Renaming bool
	Unaware  []watchlist.NodeID
}

// rotation is the state of both replacements.
type rotation struct {
	// busy is held while a key is made.
	busy sync.Mutex
	mu   sync.Mutex
	now  KeyStatus
	// clean counts the looks in a row at which nobody needed an earlier cluster key.
	clean int
	// told is the raft index by which the members know this node's next key, 0 for none; of
	// certificateLoop.
	told uint64
}

func (r *rotation) change(f func(*KeyStatus)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f(&r.now)
}

// Keys tells how the keys stand.
func (n *Node) Keys() KeyStatus {
	n.rotation.mu.Lock()
	defer n.rotation.mu.Unlock()
	st := n.rotation.now
	n.id.Mu.RLock()
	defer n.id.Mu.RUnlock()
	st.Renaming = st.Renaming || n.id.NextKey != nil
	st.Resealing, st.Retiring = n.id.NodeKey.Len() > 1, n.id.ClusterKey.Len() > 1
	if setup, err := n.rep.Registry.Cluster(); err == nil && !n.id.ClusterKey.Newest() && n.id.ClusterKey.Current(setup.CAKey) {
		st.Retiring = false // the next key was given out and never used, since a member did not take it
	}
	return st
}

// RotateNodeKey makes another key for what this node stores. It seals from now on; what lies
// there is sealed anew in the background, after which the earlier key is destroyed. It fails
// with watchlist.ErrRotating while that goes on, and when the key file can't be written.
func (n *Node) RotateNodeKey() error {
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	if n.id.NodeKey.Len() > 1 {
		return watchlist.ErrRotating
	}
	next, err := n.id.NodeKey.Renewed()
	if err != nil {
		return err
	}
	// First the file: what the new key seals must open after a crash.
	if err := next.Save(n.cfg.NodeKeyFile); err != nil {
		return err
	}
	n.id.NodeKey.Become(next)
	n.rotation.change(func(st *KeyStatus) { st.Done, st.Problem = 0, "" })
	n.log.Info("the node key was replaced; what it sealed is sealed anew", "event", "node_key")
	return nil
}

// nodeKeyLoop finishes replacements of the node key, also those that a stop cut short.
func (n *Node) nodeKeyLoop(ctx context.Context) {
	pause := keysEvery
	for {
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		pause = keysEvery
		if n.id.NodeKey.Len() < 2 {
			continue
		}
		err := n.reseal(ctx)
		if ctx.Err() != nil {
			return
		}
		problem := ""
		if err != nil {
			pause, problem = keysRetry, err.Error()
			n.log.Error("old data could not be sealed anew; it is tried again", "error", err)
		}
		n.rotation.change(func(st *KeyStatus) { st.Problem = problem })
	}
}

// reseal seals all that an earlier node key sealed anew, and destroys that key.
func (n *Node) reseal(ctx context.Context) error {
	key := n.id.NodeKey
	done := func(k int) { n.rotation.change(func(st *KeyStatus) { st.Done += k }) }
	n.rotation.change(func(st *KeyStatus) { st.Done = 0 })
	if err := n.resealIdentity(); err != nil {
		return err
	}
	if err := n.rep.Registry.Reseal(ctx, key.Current, done); err != nil {
		return err
	}
	if err := n.provisional.Reseal(); err != nil {
		return fmt.Errorf("sealing provisional entries anew: %w", err)
	}
	if err := n.blobs.Reseal(ctx, key.Current, done); err != nil {
		return err
	}
	if n.cfg.Resealed != nil {
		if err := n.cfg.Resealed(ctx); err != nil {
			return fmt.Errorf("writing the indexes' files anew: %w", err)
		}
	}
	why := watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "sealAnew", Principal: actorNode, Outcome: "ok", Subject: string(n.id.Node), Reason: "the node key was replaced",
	}
	if err := n.audit.Reseal(ctx, why, key.Current, done); err != nil {
		return err
	}
	alone, err := key.Alone()
	if err != nil {
		return err
	}
	if err := alone.Save(n.cfg.NodeKeyFile); err != nil {
		return err
	}
	key.Become(alone)
	n.log.Info("all data is sealed under the new node key; the earlier one is destroyed", "event", "node_key_retired")
	return nil
}

// resealIdentity seals the node's TLS keys anew.
func (n *Node) resealIdentity() error {
	n.id.Mu.Lock()
	defer n.id.Mu.Unlock()
	return n.id.SaveTLSKeys(n.dir)
}
