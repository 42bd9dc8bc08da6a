package cluster

import (
	"context"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Services is what runs on top of a Node. Package node implements it; the interface keeps this package from knowing any service.
type Services interface {
	// Open is called once the state is loaded, and before raft starts. No later method but Close is called before Open has succeeded.
	Open(*Node) error
	// Start begins the services' background work, once the node serves the other members. life ends with Shutdown.
	Start(life context.Context)
	// Close is called when nothing runs any more, and while the state can still be read. Open may have failed, or not been called.
	Close() error

	// LastStamp returns the time of the last command or, at an edge post, of its home's list, in Unix milliseconds.
	// Node.Now calls it, also during Open.
	LastStamp() (int64, error)
	// CommandTime returns the time with which a command is stamped, given this node's own.
	CommandTime(wall int64) int64
	// Tick is called every second.
	Tick()

	// CompleteStamp adds what the services know of the list.
	CompleteStamp(*watchlist.ListStamp)
	// ReportProgress returns what the other members are told of the services.
	ReportProgress() ServiceProgress
	// CompleteStatus adds what the services know of the node.
	CompleteStatus(*Status)

	// ClearAtHome has the home of an edge post commit a clearance.
	ClearAtHome(context.Context, *command.Envelope, command.Clear) (command.Result, error)
	// PushBlob and FetchPiece are those of blob.Peers. The peer may be HomeSource.
	PushBlob(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, plain []byte) error
	FetchPiece(ctx context.Context, peer watchlist.NodeID, id watchlist.BlobID, offset int) ([]byte, int, error)

	// FindAuthority asks the members for a certificate authority that this node has missed.
	FindAuthority(context.Context) error
	// CompactLog rids the raft log and the snapshots of all up to a raft index.
	CompactLog(ctx context.Context, index uint64) error
}

// HomeSource stands for an edge post's home among the sources of a blob.
const HomeSource watchlist.NodeID = "home"

// ServiceProgress is the services' part of what a member tells the others.
type ServiceProgress struct {
	// AuditCount and AuditHead witness the node's audit log.
	AuditCount uint64
	AuditHead  []byte
	// Provisional counts the entries that the node took without a quorum, and on which nobody has decided.
	Provisional int
	// PurgeWatermark is the raft index up to which erased records have left the node.
	PurgeWatermark uint64
	// HoldsOldKey tells that the log or a snapshot holds something under an earlier cluster key.
	HoldsOldKey bool
}
