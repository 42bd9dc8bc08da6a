package watchlist

// Basis is what a node knew when it took a verdict or a measure without the cluster. The cluster judges the finding by it.
type Basis struct {
	// InForce tells that the alert had not ended on that node, and Action is what it asked for there.
	InForce bool   `json:"in_force,omitempty" cbor:"1,keyasint,omitempty"`
	Action  Action `json:"action,omitempty" cbor:"2,keyasint,omitempty"`
	// Decided tells that the verdict decided the record there.
	Decided bool `json:"decided,omitempty" cbor:"3,keyasint,omitempty"`
	// Confirmations and Disputes count those of the record that the node knew of.
	Confirmations int `json:"confirmations,omitempty" cbor:"4,keyasint,omitempty"`
	Disputes      int `json:"disputes,omitempty" cbor:"5,keyasint,omitempty"`
	// Compared is an extract of the entry, for a cluster that no longer has that revision. The outbox adds it on the way, because
	// the audit log holds no names.
	Compared *Entry `json:"-" cbor:"6,keyasint,omitempty"`
	// Unauthorised is set by the home of an edge post, if the account has lost the right that it used.
	Unauthorised bool `json:"-" cbor:"7,keyasint,omitempty"`
}

// Sequence orders the verdicts and measures that one node has kept on a stop, whatever its clock. It is zero before feature level 13.
type Sequence struct {
	Node   NodeID `cbor:"1,keyasint"`
	Number int64  `cbor:"2,keyasint"`
}

// Conflict says what a post did not know when it decided without the cluster.
type Conflict string

// The conflicts.
const (
	// ConflictEnded and ConflictChanged mean that the alert had ended or changed.
	ConflictEnded   Conflict = "alert_ended"
	ConflictChanged Conflict = "alert_changed"
	// ConflictDecided means that somebody else had decided otherwise.
	ConflictDecided Conflict = "decided_otherwise"
	// ConflictAccount means that the home had disabled the account, or no longer let it decide.
	ConflictAccount Conflict = "account_revoked"
	// ConflictMissing means that the record lacks verdicts on which the post has acted.
	ConflictMissing Conflict = "verdicts_missing"
)

// LocalState says how a node's view of a record differs from a replicated record. It is never stored.
type LocalState struct {
	// IsCopy tells that an edge post has the record from its home, whose list may be newer than the post's.
	IsCopy bool
	// HasNewerList tells that the post's list knows all that the home knew when it wrote the copy.
	HasNewerList bool
	// IsNewerInForce tells that the home had the alert in force later than the post's list knows of.
	IsNewerInForce bool
	// HasNewLead tells that the traveller is under arrest at the post, and is still to be compared with a warrant that was found since.
	HasNewLead bool
	// Unsent tells that some of the record's verdicts or measures are still in this node's outbox.
	Unsent bool
	// EndInDoubt tells that the alert has ended on this node alone, and may go on at its owner's.
	EndInDoubt bool
	// IsBlockLifted tells that a closed record's Block no longer holds. BlockLiftedAt is since when, or 0 if that is not known.
	IsBlockLifted bool
	BlockLiftedAt int64
}
