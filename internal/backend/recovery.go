package backend

import "vigie/watchlist"

// UnsettledLister is what Losses may also implement.
type UnsettledLister interface {
	// Unsettled lists the recipients that have not answered since a loss, or that wait for a decision.
	Unsettled() ([]UnsettledRecipient, error)
}

// Recovery knows what a loss has left to do. A Losses may implement it.
type Recovery interface {
	// RestoredAt returns when the cluster last went back to an earlier state, in Unix milliseconds, or 0.
	RestoredAt() (int64, error)
	// ListRecoveryTasks returns what people must still do.
	ListRecoveryTasks() ([]watchlist.Task, error)
}

// RestoreReview knows what people may have decided otherwise than a restored cluster has it. A Losses may implement it.
type RestoreReview interface {
	// AdviseOnRestore returns what the reader of a lead on an entry or a reported document must know of a restore, or the zero value.
	AdviseOnRestore(watchlist.EntryID) (watchlist.Advice, error)
	// ListDifferences returns the most urgent first.
	ListDifferences() ([]Difference, error)
}

// Difference is as in the contract. It concerns an Entry, or else an Account, which may be an API key.
type Difference struct {
	Topic, State string
	IsUrgent     bool
	Entry        watchlist.EntryID
	Account      string
	Record       watchlist.AdjudicationID
	Post, By     string
	At           int64
	Text         watchlist.Advice
}

// UnsettledRecipient is as in the contract.
type UnsettledRecipient struct {
	Recipient, Cause string
	HeldBack         bool
	LostAfter        uint64
	Unread           []watchlist.EntryID
}

// FormerLogLister is what an AuditReader may also implement.
type FormerLogLister interface {
	// FormerLogs lists the audit logs of lost and removed nodes. Those with a Reader are in order, the newest first.
	FormerLogs() ([]FormerLog, error)
}

// FormerLog is the audit log of a node that is no longer a member.
type FormerLog struct {
	Node, Name string
	// Reader reads this node's copy, and is nil without one. Damaged means that there is a copy that does not open.
	Reader  AuditReader
	Damaged bool
	// The events from Since to Until are missing, in Unix milliseconds. Since is 0 without a copy.
	Since, Until int64
}
