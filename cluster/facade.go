package cluster

import (
	"context"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/evidence"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// This file keeps the names of this package whose code lives in an internal package.

// Errors that callers may test for.
var (
	// ErrClock: the leader does not stamp commands, because its clock is far from the
	// other voters' or has jumped. Nothing was committed. It wraps
	// watchlist.ErrNoLeader: leadership goes to a voter with a good clock if there
	// is one, so another try may succeed.
	ErrClock = rpc.ErrClock
	// ErrOlderRelease: the cluster writes commands that this binary can't read.
	ErrOlderRelease = rpc.ErrOlderRelease
	// ErrTokenRefused: the cluster does not know the token, or it was used, or it
	// has ended, or it is for another role.
	ErrTokenRefused = rpc.ErrTokenRefused
	// ErrNoIdentity: the data folder holds no node yet.
	ErrNoIdentity = datadir.ErrNoIdentity
	// ErrNotEmpty: Init and Join only write into a missing or empty data folder.
	ErrNotEmpty = datadir.ErrNotEmpty
	// ErrInUse: another process runs on the data folder.
	ErrInUse = datadir.ErrInUse
)

// Types whose documentation is with the package that defines them.
type (
	Counted        = evidence.Counted
	EvidenceQuery  = evidence.EvidenceQuery
	JournalQuery   = evidence.JournalQuery
	NodeEvidence   = evidence.NodeEvidence
	CheckpointSpan = evidence.CheckpointSpan
	Signature      = evidence.Signature
)

// Vacant refuses what Init and Join would not take: a data folder with ErrNotEmpty, a key file with os.ErrExist.
func Vacant(dir string, keyFiles ...string) error { return datadir.Vacant(dir, keyFiles...) }

// Searches counts the searches that all members have answered, per month and post; see [evidence.Service.Searches].
func (n *Node) Searches(ctx context.Context) ([]watchlist.Tally, []Counted, error) {
	return n.evidence.Searches(ctx)
}

// CountSearches has every member count its audit log up to now; see [evidence.Service.CountSearches].
func (n *Node) CountSearches(ctx context.Context, all bool) ([]Counted, error) {
	return n.evidence.CountSearches(ctx, all)
}

// Evidence asks every member for the audit events that concern a hit; see [evidence.Service.Evidence].
func (n *Node) Evidence(ctx context.Context, q EvidenceQuery) ([]NodeEvidence, error) {
	return n.evidence.Evidence(ctx, q)
}

// Journal asks every member for the audit events of a period; see [evidence.Service.Journal].
func (n *Node) Journal(ctx context.Context, q JournalQuery) ([]NodeEvidence, error) {
	return n.evidence.Journal(ctx, q)
}

// Sign signs b with this node's key, under a certificate of the authority in force.
func (n *Node) Sign(b []byte) (Signature, error) { return n.evidence.Sign(b) }

// Witnesses returns the signatures of the other members that hold the same checkpoints.
func (n *Node) Witnesses(ctx context.Context, list []watchlist.AuditCheckpoint) []Signature {
	return n.evidence.Witnesses(ctx, list)
}

// WitnessedBytes returns the bytes that a witness of these checkpoints signs.
func WitnessedBytes(list []watchlist.AuditCheckpoint) ([]byte, error) {
	return evidence.WitnessedBytes(list)
}
