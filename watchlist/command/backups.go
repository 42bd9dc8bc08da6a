package command

import "vigie/watchlist"

// BackupsPut replaces the state of the cluster's own backups. It is refused as a conflict unless State.Revision is the stored one.
type BackupsPut struct {
	State BackupState `cbor:"1,keyasint"`
}

// BackupState is what every leader must know of the cluster's own backups. Times are Unix milliseconds.
type BackupState struct {
	Revision uint64 `cbor:"1,keyasint,omitempty"`
	// Prefixes begin the names of the backups of this cluster, and of the clusters that it was restored from.
	Prefixes []string `cbor:"2,keyasint,omitempty"`
	// Recipient is the public key that the cluster drew for want of another. Key is its private key, until somebody has taken that.
	Recipient string `cbor:"3,keyasint,omitempty"`
	Key       string `cbor:"4,keyasint,omitempty"`
	// Adopted are the public keys that nodes have added to the settings from their files. None is added twice.
	Adopted []string `cbor:"5,keyasint,omitempty"`
	// KeySince is when the first backup for the present keys was made, and Opened when somebody last opened one with such a key.
	KeySince int64 `cbor:"6,keyasint,omitempty"`
	Opened   int64 `cbor:"7,keyasint,omitempty"`
	// Asked counts the requests for a backup. Answered is what Asked was when the last finished attempt began.
	Asked    uint64 `cbor:"8,keyasint,omitempty"`
	Answered uint64 `cbor:"9,keyasint,omitempty"`
	// Times are those of the recent backups, wherever they lie.
	Times []int64    `cbor:"10,keyasint,omitempty"`
	Last  BackupFile `cbor:"11,keyasint"`
	// Destination is the last one that took a backup. IsOwnDisk says that it is a folder on the disk of the sender's data.
	Destination string `cbor:"12,keyasint,omitempty"`
	IsOwnDisk   bool   `cbor:"13,keyasint,omitempty"`
	// Failure says why the last attempt failed, and is "" after a success.
	Failure string `cbor:"14,keyasint,omitempty"`
	// IsUnmade says that a backup was begun after Last, and not finished.
	IsUnmade bool `cbor:"15,keyasint,omitempty"`
}

// BackupFile describes a backup that a trial restore has proved. The zero value stands for none.
type BackupFile struct {
	Name       string           `cbor:"1,keyasint,omitempty"`
	Node       watchlist.NodeID `cbor:"2,keyasint,omitempty"`
	Taken      int64            `cbor:"3,keyasint,omitempty"`
	Index      uint64           `cbor:"4,keyasint,omitempty"`
	Bytes      int64            `cbor:"5,keyasint,omitempty"`
	SHA256     string           `cbor:"6,keyasint,omitempty"`
	Recipients []string         `cbor:"7,keyasint,omitempty"`
	// Lacks counts the photos and files that are not in the backup. Gaps counts all that it lacks, travellers and audit events too.
	Lacks int `cbor:"8,keyasint,omitempty"`
	Gaps  int `cbor:"9,keyasint,omitempty"`
	// SentTo is the destination that has a copy, or "".
	SentTo string `cbor:"10,keyasint,omitempty"`
	// HasList says that the cluster had an entry or a reported document by then.
	HasList bool `cbor:"11,keyasint,omitempty"`
	// Settings is the revision of the cluster's settings when the backup was begun.
	Settings uint64 `cbor:"12,keyasint,omitempty"`
}
