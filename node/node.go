package node

import (
	"context"
	"time"

	"vigie/cluster"
	"vigie/cluster/fsm"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/node/audit/trail"
	"vigie/node/feed/upstream"
	"vigie/node/list/provisional"
	"vigie/node/stop/localrecords"
	"vigie/node/stop/referral"
	"vigie/node/upkeep"
)

// Node is a running node: its member of the cluster, and its services. The fields never change after Open.
type Node struct {
	Cluster *cluster.Node

	// Provisional holds the entries that this node took while it had no quorum.
	Provisional *provisional.Journal
	// Upstream follows the lists of partners and, at an edge post, of its home.
	Upstream *upstream.Service

	// Records are the second line's records as this node knows them, with what is still in its outbox.
	Records   *localrecords.View
	Referrals *referral.Service
	Removals  *referral.Removals

	Audit    *audit.Log
	Trails   *trail.Service
	Evidence *evidence.Service

	Retention *upkeep.Retention
	Rotation  *upkeep.Rotation

	options Options
}

// Options say how the services run. The zero value keeps everything for ever.
type Options struct {
	// Post is the border post at which this node stands, or "".
	Post string
	// Resealed has the derived indexes write their files anew, after the node key was replaced.
	Resealed func(ctx context.Context) error
	// Retention is how long after its end the leader erases a record (0: never), and
	// Traces how long after that log and snapshots may still hold it (0: 30 days).
	// EraseEvery is how often that is looked at (0: 24 h).
	Retention, Traces, EraseEvery time.Duration
	// AuditKept is for how long the events of the audit log are kept at least (0: for
	// ever).
	AuditKept time.Duration
	// NoPhotoCopies has an edge post hold no small copies of the listed photos, and delete those that it has.
	NoPhotoCopies bool
	// Forget has the derived indexes drop, from memory and files, what was gone by a raft
	// index; nil when they keep nothing of the past.
	Forget func(ctx context.Context, index uint64) error
}

// Open starts a node with the given derived indexes. Its errors are those of cluster.Open.
func Open(ctx context.Context, cfg cluster.Config, options Options, indexes []fsm.Index) (*Node, error) {
	n := &Node{options: options}
	if _, err := cluster.Open(ctx, cfg, clusterServices{n}, indexes); err != nil {
		return nil, err
	}
	return n, nil
}

// OpenWithoutIndexes starts a node that answers no searches, as a tool does that needs the other members for a moment.
func OpenWithoutIndexes(ctx context.Context, cfg cluster.Config) (*cluster.Node, error) {
	return cluster.Open(ctx, cfg, clusterServices{new(Node)}, nil)
}
