package backend

import (
	"context"

	"vigie/watchlist"
)

// TrailReader reads the audit logs of all nodes for a screen. Evidence may also implement it.
type TrailReader interface {
	// ReadTrail gathers what Evidence.Journal would put into a file.
	ReadTrail(ctx context.Context, d JournalDisclosure) (Trail, error)
	// NameActor returns the login, key label or node name for an id of the log, or "" if it is unknown.
	NameActor(id string) string
}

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
