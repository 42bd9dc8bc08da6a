package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/seal"
	"vigie/cluster/snapshot"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// cleanLooks is how many looks in a row must find that nobody needs an earlier cluster key:
// what was sealed just before the change may still be on its way into a log.
const cleanLooks = 3

// keyOffer gives a member the cluster's keys, over TLS as when it joined.
type keyOffer struct {
	Keys []byte `cbor:"1,keyasint"`
}

// RotateClusterKey makes another key for what all members share: the log, snapshots and the
// authority's key. Every member must answer, since each gets the key before it is used. The
// earlier one is destroyed once no member's log and snapshots need it. It fails with
// watchlist.ErrRotating while an earlier rotation goes on, and with watchlist.ErrMemberAway when
// a member does not take the key.
func (n *Node) RotateClusterKey(ctx context.Context) error {
	if leader := n.leader(); leader == "" {
		return watchlist.ErrNoLeader
	} else if leader != n.id.Node {
		return rpc.ClassifyLeaderError(n.post(ctx, leader, pathRotate, struct{}{}, nil))
	}
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	term := n.rep.Raft.CurrentTerm()
	if n.id.ClusterKey.Len() > 1 && n.id.ClusterKey.Newest() {
		return watchlist.ErrRotating
	}
	setup, err := n.rep.Registry.Cluster()
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if len(setup.NextCert) > 0 {
		return watchlist.ErrRotating // its key would stay under the present one
	}
	authority, err := n.id.ClusterKey.Open(setup.CAKey, []byte(datadir.CAKeyContext))
	if err != nil {
		return fmt.Errorf("opening the authority key: %w", err)
	}
	next, err := n.id.ClusterKey.Renewed()
	if err != nil {
		return err
	}
	holders, err := n.shareKeys(ctx, next, setup.CAKey)
	if err != nil {
		return err
	}
	sealed, err := next.Seal(authority, []byte(datadir.CAKeyContext))
	if err != nil {
		return fmt.Errorf("sealing the authority key: %w", err)
	}
	if n.rep.Raft.CurrentTerm() != term {
		return watchlist.ErrNoLeader // another leader may have given out other keys
	}
	change := command.KeySwitch{CAKey: sealed, Holders: holders}
	inForce, err := n.rep.Registry.Reader()
	if err != nil {
		return fmt.Errorf("reading the reader version in force: %w", err)
	}
	if inForce >= command.AuthorityReader { // before, no authority is replaced
		change.Replaces = setup.CAKey
	}
	res, err := n.proposals.Apply(ctx, command.New(actorNode, change), nil)
	if err == nil && res.Code != command.OK {
		err = fmt.Errorf("a node joined or the authority was replaced meanwhile; begin again (%s)", res.Code)
	}
	return err
}

// shareKeys gives every member the next key beside the present one, which goes on sealing:
// it is the one that sealed a value.
func (n *Node) shareKeys(ctx context.Context, next *seal.Key, present []byte) ([]watchlist.NodeID, error) {
	both, err := next.Preferring(present)
	if err != nil {
		return nil, err
	}
	if err := n.takeKeys(both); err != nil {
		return nil, err
	}
	raw, err := both.Marshal()
	if err != nil {
		return nil, err
	}
	members, err := n.rep.Registry.Members()
	if err != nil {
		return nil, fmt.Errorf("reading the member list: %w", err)
	}
	var holders []watchlist.NodeID
	for _, m := range members {
		if m.ID != n.id.Node {
			err := n.post(ctx, m.ID, pathKeys, keyOffer{raw}, nil)
			if ce := (*rpc.CallError)(nil); errors.As(err, &ce) {
				err = fmt.Errorf("%w: %w", watchlist.ErrMemberAway, err)
			}
			if err != nil {
				return nil, fmt.Errorf("node %s did not take the new key, which all must have first: %w", m.Name, err)
			}
		}
		holders = append(holders, m.ID)
	}
	return holders, nil
}

// takeKeys makes a set of keys the node's, on disk first.
func (n *Node) takeKeys(k *seal.Key) error {
	if err := k.Save(n.cfg.ClusterKeyFile); err != nil {
		return err
	}
	n.id.ClusterKey.Become(k)
	return nil
}

func (n *Node) serveRotate(w http.ResponseWriter, r *http.Request) {
	if !n.leads() {
		rpc.Reply(w, nil, rpc.ErrNotLeader)
		return
	}
	rpc.Reply(w, struct{}{}, n.RotateClusterKey(r.Context()))
}

// serveKeys takes the keys that the leader gives out.
func (n *Node) serveKeys(w http.ResponseWriter, r *http.Request) {
	var offer keyOffer
	err := rpc.ReadRequest(r, &offer)
	if err == nil {
		err = n.mergeKeys(offer.Keys)
	}
	rpc.Reply(w, struct{}{}, err)
}

func (n *Node) mergeKeys(raw []byte) error {
	k, err := seal.Parse(raw)
	if err != nil {
		return err
	}
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	if !k.Covers(n.id.ClusterKey) {
		return fmt.Errorf("%w: the keys lack one that this node needs", rpc.ErrRefused)
	}
	return n.takeKeys(k)
}

// clusterKeyLoop has the node seal with the key that the cluster has decided on, and destroy
// earlier ones once nobody needs them.
func (n *Node) clusterKeyLoop(ctx context.Context) {
	tick := time.NewTicker(keysEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		err := n.followClusterKey()
		if err == nil && n.id.ClusterKey.Len() > 1 && n.id.ClusterKey.Newest() {
			err = n.retireClusterKey(ctx)
		}
		if err != nil && ctx.Err() == nil {
			n.log.Warn("the cluster key could not be dealt with; it is tried again", "error", err)
		}
	}
}

// followClusterKey: the key in force is the one that seals the authority's key.
func (n *Node) followClusterKey() error {
	setup, err := n.rep.Registry.Cluster()
	if errors.Is(err, watchlist.ErrNotFound) || n.book.behind() || err == nil && n.id.ClusterKey.Current(setup.CAKey) {
		return nil
	} else if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	k, err := n.id.ClusterKey.Preferring(setup.CAKey)
	if err != nil {
		return fmt.Errorf("the cluster's present key is not here: %w", err)
	}
	// The setup first: by the key that seals it is judged whether this is done, and the keys
	// that this node has open both.
	if err := n.id.SaveSetup(n.dir, setup); err != nil {
		return err
	}
	if err := n.takeKeys(k); err != nil {
		return err
	}
	n.log.Info("the cluster key was replaced", "event", "cluster_key")
	return nil
}

// retireClusterKey destroys earlier keys once no member holds anything that they seal.
func (n *Node) retireClusterKey(ctx context.Context) error {
	last, err := n.lastUnderOldKey()
	if err != nil {
		return err
	}
	n.oldKey.Store(last > 0)
	var waits []watchlist.NodeID
	if last > 0 {
		waits = append(waits, n.id.Node)
	}
	quiet := last > 0
	for _, m := range n.book.others() {
		p := n.progress.get(m.ID)
		if !p.ok || p.ClusterKey != n.id.ClusterKey.Name() || p.OldKey {
			waits = append(waits, m.ID)
		}
		quiet = quiet || p.ok && p.OldKey
	}
	n.rotation.change(func(st *KeyStatus) { st.WaitsFor = waits })
	if quiet && n.leads() {
		// A snapshot needs something new to be about, and this changes nothing.
		if _, err := n.proposals.Apply(ctx, command.New(actorNode, command.ReaderPut{Version: command.AccessReader}), nil); err != nil {
			return err
		}
	}
	if last > 0 {
		n.rotation.clean = 0
		return n.retention.CompactLog(ctx, last)
	}
	if len(waits) > 0 {
		n.rotation.clean = 0
		return nil
	}
	if n.rotation.clean++; n.rotation.clean < cleanLooks {
		return nil
	}
	n.rotation.busy.Lock()
	defer n.rotation.busy.Unlock()
	if !n.id.ClusterKey.Newest() {
		return nil // the next rotation has begun
	}
	alone, err := n.id.ClusterKey.Alone()
	if err != nil {
		return err
	}
	n.rotation.clean = 0
	n.log.Info("no member needs the earlier cluster key; it is destroyed", "event", "cluster_key_retired")
	return n.takeKeys(alone)
}

// lastUnderOldKey is the highest raft index of what this node's log and snapshots hold under
// an earlier cluster key, 0 for nothing.
func (n *Node) lastUnderOldKey() (last uint64, err error) {
	from, err := n.rep.Log.FirstIndex()
	if err != nil {
		return 0, fmt.Errorf("reading the raft log: %w", err)
	}
	to, err := n.rep.Log.LastIndex()
	if err != nil {
		return 0, fmt.Errorf("reading the raft log: %w", err)
	}
	for i := max(from, 1); i <= to; i++ {
		var e raft.Log
		if err := n.rep.Log.GetLog(i, &e); errors.Is(err, raft.ErrLogNotFound) {
			continue // shortened meanwhile
		} else if err != nil {
			return 0, fmt.Errorf("reading the raft log: %w", err)
		}
		if e.Type == raft.LogCommand && len(e.Data) > 0 && !n.id.ClusterKey.Current(e.Data) {
			last = i
		}
	}
	alone, err := n.id.ClusterKey.Alone()
	if err != nil {
		return 0, err
	}
	list, err := n.rep.Snapshots.List()
	if err != nil {
		return 0, fmt.Errorf("listing snapshots: %w", err)
	}
	for _, meta := range slices.Backward(list) {
		_, rc, err := n.rep.Snapshots.Open(meta.ID)
		if err != nil {
			return 0, fmt.Errorf("opening a snapshot: %w", err)
		}
		if _, err := snapshot.NewReader(rc, alone); err != nil {
			last = max(last, meta.Index)
		}
		if err := rc.Close(); err != nil {
			return 0, fmt.Errorf("closing a snapshot: %w", err)
		}
	}
	return last, nil
}
