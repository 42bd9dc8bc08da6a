package backend

import (
	"context"
	"crypto/x509"
	"time"

	"vigie/node"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Writer replicates commands.
type Writer interface {
	// Propose sends a command through the leader and returns what applying it gave, once it is on a quorum's disks. Errors:
	// watchlist.ErrNoLeader, ErrTooLarge, ErrOutcomeUnknown, ErrOverloaded, ErrDiskFull. Safe for concurrent use.
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// Consistency reports how current this node is, and waits for it to catch up.
type Consistency interface {
	// WaitIndex returns once the node has applied the index.
	WaitIndex(ctx context.Context, index uint64) error
	// Linearizable returns once the node has applied all that was committed when it was called; watchlist.ErrNoLeader when it can't
	// know.
	Linearizable(ctx context.Context) error
	// Stamp is cheap and never blocks.
	Stamp() watchlist.ListStamp
}

// ClusterInfo describes the cluster from this node's own knowledge. It never waits for the network.
type ClusterInfo interface {
	Status() node.Status
	// Origin is the owner of the entries written here.
	Origin() (watchlist.Origin, error)
	// DescribeMissingAddress says what to do if the machine lacks an address that the node listens at.
	DescribeMissingAddress() watchlist.Advice
}

// ClusterAdmin changes the membership.
type ClusterAdmin interface {
	NewToken(ctx context.Context, role watchlist.NodeRole, ttl time.Duration) (string, error)
	Remove(ctx context.Context, id watchlist.NodeID) error
	// Promote makes a nonvoter a voter.
	Promote(ctx context.Context, id watchlist.NodeID) error
	// TransferLeadership makes the voter to the leader, or any for "".
	TransferLeadership(ctx context.Context, to watchlist.NodeID) error
}

// Removals saves the travellers of a member that is removed.
type Removals interface {
	// Prepare has a member hand over the travellers that it alone holds. After Remove, awaitErasure says what became of its copies.
	Prepare(ctx context.Context, id watchlist.NodeID) (awaitErasure func(context.Context) watchlist.TravellerErasure, _ error)
}

// AlertCounter counts the active entries by when they alert.
type AlertCounter interface {
	// Latest answers quickly: with the present counts of a short list, and the last counts of a long one.
	Latest() search.AlertCensus
	// Count reads the whole list now. Entries last written at or before unchangedSince, in Unix milliseconds, count as Unchanged.
	Count(ctx context.Context, unchangedSince int64) (search.AlertCensus, error)
}

// KeyStatus says how the keys of a node and the cluster's authority stand.
type KeyStatus struct {
	// Resealing: the node key was replaced, and old data is being sealed anew; Done counts what was looked at, Problem says why it
	// does not go on.
	Resealing bool
	Done      int
	Problem   string
	// Retiring: the cluster key was replaced, and WaitsFor names the members that still need the earlier one.
	Retiring bool
	WaitsFor []watchlist.NodeID
	// Renaming: the node's TLS key is being replaced, and Unaware names the members that don't know the next one.
	Renaming bool
	Unaware  []watchlist.NodeID

	// Authorities are the certificate in force and its successor, if any. Issued is true once all members accept the successor.
	// Behind names the members that hold up the step, and Absent those that are not waited for.
	Authorities    []*x509.Certificate
	Issued         bool
	Behind, Absent []watchlist.NodeID
}

// KeyChange is one step of replacing a key.
type KeyChange struct {
	// Key is "node", "cluster", "tls" or "authority".
	Key string
	// Finish ends the authority before, Absent are members not to wait for.
	Finish bool
	Absent []watchlist.NodeID
}

// Rotation replaces keys and the certificate authority.
type Rotation interface {
	Keys() (KeyStatus, error)
	// Rotate fails with watchlist.ErrRotating while an earlier step is not done, and with watchlist.ErrNotFound when there is
	// nothing to finish.
	Rotate(ctx context.Context, what KeyChange) error
}
