package backend

// FormerLogLister knows the audit logs of former members.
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
