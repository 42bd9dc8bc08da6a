package upkeep

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"vigie/internal/wait"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/replica/snapshot"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// cleanChecks is how many consecutive checks must find that no member needs an earlier cluster key. A command sealed
// just before the switch may still be on its way into a log.
const cleanChecks = 3

// keyOffer carries the cluster's keys to a member, protected by TLS as in a join.
type keyOffer struct {
	Keys []byte `cbor:"1,keyasint"`
}

// RotateClusterKey begins to replace the key that seals the log, the snapshots and the authority's key. Every member
// receives the new key before it is used, and the old key is destroyed once no member needs it. It fails with
// watchlist.ErrRotating during another rotation, and with watchlist.ErrMemberAway if a member does not answer.
func (s *Rotation) RotateClusterKey(ctx context.Context) error {
	if leader := s.Cluster.Replica.Leader(); leader == "" {
		return watchlist.ErrNoLeader
	} else if leader != s.ID.Node {
		return transport.ClassifyLeaderError(transport.Post(ctx, s.Cluster.Net.Client(), leader, pathRotate, struct{}{}, nil))
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	term := s.Cluster.Replica.Raft.CurrentTerm()
	if s.ID.ClusterKey.Len() > 1 && s.ID.ClusterKey.Newest() {
		return watchlist.ErrRotating
	}
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	if len(setup.NextCert) > 0 {
		return watchlist.ErrRotating // the next authority's key would stay sealed with the old cluster key
	}
	authority, err := s.ID.ClusterKey.Open(setup.CAKey, []byte(datadir.CAKeyContext))
	if err != nil {
		return fmt.Errorf("opening the authority key: %w", err)
	}
	next, err := s.ID.ClusterKey.Renewed()
	if err != nil {
		return err
	}
	holders, err := s.shareKeys(ctx, next, setup.CAKey)
	if err != nil {
		return err
	}
	sealed, err := next.Seal(authority, []byte(datadir.CAKeyContext))
	if err != nil {
		return fmt.Errorf("sealing the authority key: %w", err)
	}
	if s.Cluster.Replica.Raft.CurrentTerm() != term {
		return watchlist.ErrNoLeader // another leader may have shared other keys
	}
	change := command.KeySwitch{CAKey: sealed, Holders: holders, Replaces: setup.CAKey}
	res, err := s.Cluster.Proposer.Apply(ctx, command.New(replica.NodeActor, change), nil)
	if err == nil && res.Code != command.OK {
		err = fmt.Errorf("a node joined or the authority was replaced meanwhile; begin again (%s)", res.Code)
	}
	return err
}

// shareKeys gives every member the next key and returns the members. Members go on sealing with the current key, the
// one that sealed the value present, until the switch is replicated.
func (s *Rotation) shareKeys(ctx context.Context, next *seal.Key, present []byte) ([]watchlist.NodeID, error) {
	both, err := next.Preferring(present)
	if err != nil {
		return nil, err
	}
	if err := s.saveClusterKeys(both); err != nil {
		return nil, err
	}
	raw, err := both.Marshal()
	if err != nil {
		return nil, err
	}
	members, err := s.Cluster.Registry().Members()
	if err != nil {
		return nil, fmt.Errorf("reading the member list: %w", err)
	}
	var holders []watchlist.NodeID
	for _, m := range members {
		if m.ID != s.ID.Node {
			err := transport.Post(ctx, s.Cluster.Net.Client(), m.ID, pathKeys, keyOffer{raw}, nil)
			if ce := (*transport.CallError)(nil); errors.As(err, &ce) {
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

// saveClusterKeys stores a set of cluster keys and then uses it.
func (s *Rotation) saveClusterKeys(k *seal.Key) error {
	if err := k.Save(s.Cluster.Config.ClusterKeyFile); err != nil {
		return err
	}
	s.ID.ClusterKey.Become(k)
	return nil
}

func (s *Rotation) serveRotate(w http.ResponseWriter, r *http.Request) {
	if !s.Cluster.Leads() {
		transport.Reply(w, nil, transport.ErrNotLeader)
		return
	}
	transport.Reply(w, struct{}{}, s.RotateClusterKey(r.Context()))
}

func (s *Rotation) mergeKeys(raw []byte) error {
	k, err := seal.Parse(raw)
	if err != nil {
		return err
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	if !k.Covers(s.ID.ClusterKey) {
		return fmt.Errorf("%w: the keys lack one that this node needs", transport.ErrRefused)
	}
	return s.saveClusterKeys(k)
}

// RunClusterKey follows the cluster's choice of key and destroys earlier keys that no member needs, until ctx ends.
func (s *Rotation) RunClusterKey(ctx context.Context) {
	for wait.Beat(ctx, keysEvery) {
		err := s.followClusterKey()
		if err == nil && s.ID.ClusterKey.Len() > 1 && s.ID.ClusterKey.Newest() {
			err = s.retireClusterKey(ctx)
		}
		if err != nil && ctx.Err() == nil {
			s.Log.Warn("the cluster key could not be dealt with; it is tried again", "error", err)
		}
	}
}

// followClusterKey switches to the cluster key in force, which is the key that seals the authority's key in the
// registry.
func (s *Rotation) followClusterKey() error {
	setup, err := registry.Cluster.Get(s.Cluster.Registry())
	if errors.Is(err, watchlist.ErrNotFound) || s.Cluster.Directory.IsBehind() || err == nil && s.ID.ClusterKey.Current(setup.CAKey) {
		return nil
	} else if err != nil {
		return fmt.Errorf("reading the cluster setup: %w", err)
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	k, err := s.ID.ClusterKey.Preferring(setup.CAKey)
	if err != nil {
		return fmt.Errorf("the cluster's present key is not here: %w", err)
	}
	// The setup is saved first, because switching the key marks this step as done. The node's keys open both setups.
	if err := s.ID.SaveSetup(s.Cluster.Dir, setup); err != nil {
		return err
	}
	if err := s.saveClusterKeys(k); err != nil {
		return err
	}
	s.Log.Info("the cluster key was replaced", "event", "cluster_key")
	return nil
}

// retireClusterKey destroys the earlier keys once no member holds anything sealed with them.
func (s *Rotation) retireClusterKey(ctx context.Context) error {
	last, err := s.lastUnderOldKey()
	if err != nil {
		return err
	}
	s.oldKey.Store(last > 0)
	var waits []watchlist.NodeID
	if last > 0 {
		waits = append(waits, s.ID.Node)
	}
	quiet := last > 0
	for _, m := range s.Cluster.Directory.Others() {
		p := s.Cluster.FindPeer(m.ID)
		if !p.IsReachable || p.ClusterKey != s.ID.ClusterKey.Name() || p.HoldsOldKey {
			waits = append(waits, m.ID)
		}
		quiet = quiet || p.IsReachable && p.HoldsOldKey
	}
	s.updateStatus(func(st *KeyStatus) { st.WaitsFor = waits })
	if quiet && s.Cluster.Leads() {
		// Raft takes a snapshot only after a new command, so the leader proposes one without effect.
		noop := command.New(replica.NodeActor, command.LevelPut{Version: 1})
		if _, err := s.Cluster.Proposer.Apply(ctx, noop, nil); err != nil {
			return err
		}
	}
	if last > 0 {
		s.cleanRuns = 0
		return s.Retention.CompactLog(ctx, last)
	}
	if len(waits) > 0 {
		s.cleanRuns = 0
		return nil
	}
	if s.cleanRuns++; s.cleanRuns < cleanChecks {
		return nil
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	if !s.ID.ClusterKey.Newest() {
		return nil // the next rotation has begun
	}
	alone, err := s.ID.ClusterKey.Alone()
	if err != nil {
		return err
	}
	s.cleanRuns = 0
	s.Log.Info("no member needs the earlier cluster key; it is destroyed", "event", "cluster_key_retired")
	return s.saveClusterKeys(alone)
}

// lastUnderOldKey returns the highest raft index that this node's log or snapshots hold under an earlier key, or 0.
func (s *Rotation) lastUnderOldKey() (last uint64, err error) {
	from, err := s.Cluster.Replica.Log.FirstIndex()
	if err != nil {
		return 0, fmt.Errorf("reading the raft log: %w", err)
	}
	to, err := s.Cluster.Replica.Log.LastIndex()
	if err != nil {
		return 0, fmt.Errorf("reading the raft log: %w", err)
	}
	for i := max(from, 1); i <= to; i++ {
		var e raft.Log
		if err := s.Cluster.Replica.Log.GetLog(i, &e); errors.Is(err, raft.ErrLogNotFound) {
			continue // compacted meanwhile
		} else if err != nil {
			return 0, fmt.Errorf("reading the raft log: %w", err)
		}
		if e.Type == raft.LogCommand && len(e.Data) > 0 && !s.ID.ClusterKey.Current(e.Data) {
			last = i
		}
	}
	alone, err := s.ID.ClusterKey.Alone()
	if err != nil {
		return 0, err
	}
	list, err := s.Cluster.Replica.Snapshots.List()
	if err != nil {
		return 0, fmt.Errorf("listing snapshots: %w", err)
	}
	for _, meta := range slices.Backward(list) {
		_, rc, err := s.Cluster.Replica.Snapshots.Open(meta.ID)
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
