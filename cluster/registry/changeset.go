package registry

import (
	"errors"
	"iter"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// ErrUnfinished means that a draft has run out of time or memory. What it holds so far is a part of the change.
var ErrUnfinished = errors.New("the draft is too large to be finished")

// ChangePair is one record before and after a change. Either is nil where the record is absent.
type ChangePair[T any] struct{ Before, After *T }

// Written iterates over the records of a kind that were stored or deleted. It stops after an error.
type Written[T any] = iter.Seq2[ChangePair[T], error]

// ChangeSet is the outcome of a draft. It is valid until the function that got it returns.
type ChangeSet struct {
	Before, After Outline

	Entries    Written[watchlist.Entry]
	Reports    Written[watchlist.ReportedDocument]
	HitReports Written[watchlist.HitReport]
	Clearances Written[watchlist.Clearance]
	// ClearedAbroad iterates over the hit reports, of which those with a ClearedAt tell of a clearance.
	ClearedAbroad iter.Seq2[watchlist.HitReport, error]
}

// Outline holds the small parts of a cluster's state.
type Outline struct {
	Policy   sharing.Policy
	Rules    watchlist.SearchRules
	Partners []watchlist.Country
	// Recipients are the countries whose lists follow this one. That includes a former partner from which the list is taken back.
	Recipients []watchlist.Country
	// HeldBack are the recipients that get nothing until a loss is settled.
	HeldBack []watchlist.Country
	// Machines are those at which people may work.
	Machines []OutlineMachine
	// Invitations are the edge posts that have not joined, and are not removed.
	Invitations []watchlist.EdgePost
	// APIKeys are those that are not revoked.
	APIKeys []watchlist.APIKey
	// SetAside counts the messages that are in quarantine for webhooks.
	SetAside int
	// Epoch is that of the feeds to partners.
	Epoch uint64
	// Certificates are those by which partners and edge posts know this cluster, or will come to know it.
	Certificates string
}

// OutlineMachine is a node or an edge post. One of its fields is "".
type OutlineMachine struct {
	Node watchlist.NodeID
	Post string
}
