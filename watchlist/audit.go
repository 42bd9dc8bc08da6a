package watchlist

// AuditKind is what happened.
type AuditKind string

// The kinds of audit event.
const (
	AuditSearch  AuditKind = "search"
	AuditRead    AuditKind = "read"
	AuditWrite   AuditKind = "write"
	AuditLogin   AuditKind = "login"
	AuditLogout  AuditKind = "logout"
	AuditPolicy  AuditKind = "policy"
	AuditExport  AuditKind = "export"
	AuditCluster AuditKind = "cluster"
	AuditDenied  AuditKind = "denied"
	// AuditAlert: the node noticed by itself that an account looks through the list.
	AuditAlert AuditKind = "alert"
)

// AuditEvent is one line of the node's audit log: who did what, when, why, and
// which list was seen. It holds no name, template, photo or document number of
// a traveller; entries are named by id.
type AuditEvent struct {
	// Seq, Prev and Time are set by the log: a count from 1, the hash of the
	// event before, and Unix milliseconds.
	Seq  uint64 `json:"seq" cbor:"1,keyasint"`
	Prev []byte `json:"prev" cbor:"2,keyasint"`
	Time int64  `json:"time" cbor:"3,keyasint"`

	Kind      AuditKind `json:"kind" cbor:"4,keyasint"`
	Operation string    `json:"operation" cbor:"5,keyasint"`
	Principal string    `json:"principal" cbor:"6,keyasint"`
	Role      Role      `json:"role" cbor:"7,keyasint"`
	Post      string    `json:"post,omitempty" cbor:"8,keyasint,omitempty"`
	Purpose   Purpose   `json:"purpose,omitempty" cbor:"9,keyasint,omitempty"`
	Reason    string    `json:"reason,omitempty" cbor:"10,keyasint,omitempty"`
	Outcome   string    `json:"outcome" cbor:"11,keyasint"`
	Query     QueryID   `json:"query,omitempty" cbor:"12,keyasint,omitempty"`
	// Entries are the entries returned, read or changed.
	Entries []EntryID `json:"entries,omitempty" cbor:"13,keyasint,omitempty"`
	// Evidence lists the kinds of evidence that the probe held.
	Evidence []EvidenceKind `json:"evidence,omitempty" cbor:"14,keyasint,omitempty"`
	// Index and StateHash are the list stamp that the answer saw, or the raft
	// index of a write.
	Index     uint64            `json:"index,omitempty" cbor:"15,keyasint,omitempty"`
	StateHash string            `json:"state_hash,omitempty" cbor:"16,keyasint,omitempty"`
	Models    map[string]string `json:"models,omitempty" cbor:"17,keyasint,omitempty"`
	Threshold float64           `json:"threshold,omitempty" cbor:"18,keyasint,omitempty"`
	// Subject is the account, key, node or import batch that the operation was
	// about; "index:N" for a replay as of index N.
	Subject string `json:"subject,omitempty" cbor:"19,keyasint,omitempty"`
	// Changes lists what was asked to change of the subject, such as
	// "role=officer" or "password"; never a secret or a personal detail. Of an alert: what
	// was noticed, and the id of the step that says so in the incident. Of a search: the cues of poor photos.
	Changes []string `json:"changes,omitempty" cbor:"20,keyasint,omitempty"`
	// Reports are the reported documents shown, read or changed.
	Reports []ReportID `json:"reports,omitempty" cbor:"21,keyasint,omitempty"`
	// SecondThreshold is Threshold for the scores of a second encoder, 0 without one.
	SecondThreshold float64 `json:"second_threshold,omitempty" cbor:"22,keyasint,omitempty"`
	// Findings are what the node has to send on to the cluster: discreet alerts that the
	// first line was not shown, and a verdict that was given while the node was cut off.
	Findings []Finding `json:"findings,omitempty" cbor:"23,keyasint,omitempty"`
	// Suppressed are entries that a search found and did not show: the traveller had been
	// ruled out before, and the face is another's.
	Suppressed []EntryID `json:"suppressed,omitempty" cbor:"24,keyasint,omitempty"`
	// Recipient is whom the data was disclosed to, outside of the cluster's own users.
	Recipient string `json:"recipient,omitempty" cbor:"25,keyasint,omitempty"`
	// Authority is the service that the principal works for, "" for the one that runs the
	// cluster. Limited are those of Entries of which the sharing policy showed it a part.
	Authority string    `json:"authority,omitempty" cbor:"26,keyasint,omitempty"`
	Limited   []Limited `json:"limited,omitempty" cbor:"27,keyasint,omitempty"`
	// Named are those of Entries that a warning or a refusal told of, to somebody who wrote
	// an entry like them, or tried to.
	Named []EntryID `json:"named,omitempty" cbor:"28,keyasint,omitempty"`
	// LeadOutcome and Decision are those of a search's lead.
	LeadOutcome LeadOutcome  `json:"lead_outcome,omitempty" cbor:"29,keyasint,omitempty"`
	Decision    LeadDecision `json:"decision,omitzero" cbor:"30,keyasint,omitzero"`
	// Address is the client's IP address, for a sign-in, a refusal and the use of an API key.
	Address string `json:"address,omitempty" cbor:"31,keyasint,omitempty"`
}
