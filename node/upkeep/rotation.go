package upkeep

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/feed/upstream"
	"vigie/node/list"
	"vigie/node/stop"
	"vigie/watchlist"
)

// The routes of this package. PathAuthority is on the join plane, because its callers have no valid certificate.
const (
	pathRotate    = "/v1/rotate-key"
	pathKeys      = "/v1/keys"
	PathAuthority = "/v1/authority"
)

const (
	// keysEvery is how often the loops check for work, and keysRetry is the pause after resealing failed.
	keysEvery = 2 * time.Second
	keysRetry = time.Minute
)

// KeyStatus reports the progress of the key rotations that concern a node.
type KeyStatus struct {
	// Resealing is true while old data is sealed with a new node key. Done counts the values, photos and files visited,
	// and Problem says why the work has stalled.
	Resealing bool
	Done      int
	Problem   string
	// Retiring is true while an earlier cluster key still exists. WaitsFor lists the members that need that key or are
	// unreachable.
	Retiring bool
	WaitsFor []watchlist.NodeID
	// Renaming is true while the node's TLS key is being replaced. Unaware lists the members that are not known to have
	// the next key.
	Renaming bool
	Unaware  []watchlist.NodeID
}

// Rotation rotates keys and the authority. Set every exported field first; it is then safe for concurrent use.
type Rotation struct {
	Cluster *cluster.Node
	// Log and ID are the Cluster's.
	Log *slog.Logger
	ID  *datadir.Identity
	// Retention rids the raft log and the snapshots of an earlier cluster key.
	Retention    *Retention
	Audit        *audit.Log
	AuditCopies  *evidence.TrailStore
	Provisional  *list.Provisional
	Attachments  *stop.Store
	PhotoCopies  *upstream.PhotoStore
	RecordCopies *stop.RecordCopies
	// Resealed, which may be nil, is that of node.Options.
	Resealed func(context.Context) error

	busy        sync.Mutex  // held while a key is made or replaced
	oldKey      atomic.Bool // see HoldsOldKey
	cleanRuns   int         // consecutive checks at which no member needed an earlier cluster key; of RunClusterKey
	publishedAt uint64      // a raft index that holds this node's next TLS key, or 0; of RunCertificate

	mu     sync.Mutex
	status KeyStatus
}

// Register adds the routes on which other nodes take part in a rotation.
func (s *Rotation) Register(control, join *http.ServeMux) {
	control.HandleFunc("POST "+pathRotate, s.serveRotate)
	transport.Handle(control, pathKeys, func(_ context.Context, in keyOffer) (struct{}, error) { return struct{}{}, s.mergeKeys(in.Keys) })
	join.HandleFunc("POST "+PathAuthority, s.serveAuthority)
}

// HoldsOldKey reports whether this node's log or snapshots hold anything sealed with an earlier cluster key.
func (s *Rotation) HoldsOldKey() bool { return s.oldKey.Load() }

func (s *Rotation) updateStatus(f func(*KeyStatus)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.status)
}

// Keys reports the progress of the key rotations that concern this node.
func (s *Rotation) Keys() KeyStatus {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.status
	s.ID.Mu.RLock()
	defer s.ID.Mu.RUnlock()
	st.Renaming = st.Renaming || s.ID.NextKey != nil
	st.Resealing, st.Retiring = s.ID.NodeKey.Len() > 1, s.ID.ClusterKey.Len() > 1
	key := s.ID.ClusterKey
	if setup, err := registry.Cluster.Get(s.Cluster.Registry()); err == nil && !key.Newest() && key.Current(setup.CAKey) {
		st.Retiring = false // the next key was shared but never used, because a member did not take it
	}
	return st
}

// KeyChange is one step of replacing a key.
type KeyChange struct {
	// Key is "node", "cluster", "tls" or "authority".
	Key string
	// Finish ends the authority before, Absent are members not to wait for.
	Finish bool
	Absent []watchlist.NodeID
}

// Rotate takes one step. It fails with watchlist.ErrRotating while an earlier step is not done, and with watchlist.ErrNotFound when
// there is nothing to finish.
func (s *Rotation) Rotate(ctx context.Context, what KeyChange) error {
	switch {
	case what.Key == "node":
		return s.RotateNodeKey()
	case what.Key == "tls":
		return s.RotateTLSKey()
	case what.Key == "cluster":
		return s.RotateClusterKey(ctx)
	case what.Finish:
		return s.DropAuthority(ctx)
	}
	return s.RotateAuthority(ctx, what.Absent)
}
