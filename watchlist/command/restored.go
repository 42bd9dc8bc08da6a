package command

// StateRestored notes that the cluster has gone back to an earlier state, and so may have forgotten whom it had shut out.
type StateRestored struct {
	// Rollback is nil after the restore of a backup, whose feeds are in a new epoch already.
	Rollback *Rollback `cbor:"1,keyasint,omitempty"`
	// From is the stamped time of the state that is left, or 0 if that is not known. It needs RestoresLevel.
	From int64 `cbor:"2,keyasint,omitempty"`
	// HoldsAccess makes the accounts and API keys wait for a RestoreConfirm. It needs DismissalsLevel.
	HoldsAccess bool `cbor:"3,keyasint,omitempty"`
}

// Rollback says where the feeds of a node that was put back to a snapshot have left their earlier history. Whoever proposes it has
// verified this cluster's signature on a checkpoint of that history.
type Rollback struct {
	// Feed is that of the checkpoint, and Epoch is the checkpoint's epoch. IfEpoch is the feed's epoch here.
	Feed    string     `cbor:"1,keyasint"`
	IfEpoch uint64     `cbor:"2,keyasint"`
	Epoch   uint64     `cbor:"3,keyasint"`
	Forks   []FeedFork `cbor:"4,keyasint"`
}

// FeedFork names the leaves of a feed that were written before the snapshot.
type FeedFork struct {
	Feed string `cbor:"1,keyasint"`
	Size uint64 `cbor:"2,keyasint"`
	Root []byte `cbor:"3,keyasint"`
}

// RestoreConfirm is a person's word that something which a restore brought back may stay.
type RestoreConfirm struct {
	// Post names an edge post. Without one, the accounts, API keys and partners are meant.
	Post string `cbor:"1,keyasint,omitempty"`
	// Clearances means the restored clearances instead, as far as no edge post disputes them. It needs RestoresLevel.
	Clearances bool `cbor:"2,keyasint,omitempty"`
	// Access means the accounts and API keys alone. It needs DismissalsLevel.
	Access bool `cbor:"3,keyasint,omitempty"`
}
