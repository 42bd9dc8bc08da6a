package backend

import (
	"vigie/watchlist"
)

// Trail is the contract's AuditTrail. Times are Unix milliseconds, and 0 when absent.
type Trail struct {
	// Names maps the principals of the events to their names as a court reads them.
	Names     map[string]string
	Events    []TrailEvent
	Nodes     []string
	Gaps      []TrailGap
	NextUntil int64
}

// TrailEvent is an event with the name of its node, and the later reads that only repeated it.
type TrailEvent struct {
	watchlist.AuditEvent
	Node        string
	Refreshes   int
	RefreshedAt int64
}

// TrailGap is the contract's AuditGap.
type TrailGap struct {
	Node, Reason string
	Since        int64
}
