package dossier

import (
	"time"

	"vigie/watchlist"
	"vigie/watchlist/stop/stopview"
)

// Disclosure says what is disclosed, by whom, to whom and why.
type Disclosure struct {
	Record                watchlist.Adjudication
	By, Recipient, Reason string
	// View is the record's stop, without the alerts that may be about other persons.
	View stopview.View
}

// JournalDisclosure says what is disclosed of the audit logs: From is included and Until is not; Entry, Account (an id) and Post
// narrow it down, "" is any.
type JournalDisclosure struct {
	From, Until           time.Time
	Entry                 watchlist.EntryID
	Account, Post         string
	By, Recipient, Reason string
}

// HandoverRequest asks for a handover page. Entry is what the caller may see of the entry as it was compared, or nil.
type HandoverRequest struct {
	Record                  watchlist.Adjudication
	Entry                   *watchlist.Entry
	By, Recipient, Language string
	// Changed tells that the entry has changed since it was compared.
	Changed bool
	// View is the whole stop, as the caller may see it.
	View stopview.View
}

// TrailPage is the contract's AuditTrail. Times are Unix milliseconds, and 0 when absent.
type TrailPage struct {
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

// FileCheck is what the check of a file has found. Only an intact file has more than a Result.
type FileCheck struct {
	// Result is a value of the contract's CourtFileCheck.
	Result string
	// IsOwn tells that this cluster's certificate authority vouches for the file. Fingerprint is that of the one that does.
	IsOwn       bool
	Fingerprint string
	// The rest is what the file says of itself.
	IsExtract                                   bool
	Country, Authority, Node, MadeBy, Recipient string
	MadeAt                                      time.Time
	Gaps                                        []TrailGap
}
