package watchlist

// SettingTwoFactors is the key of the roles that sign in with two factors. Its value is their names, with ", " between them.
const SettingTwoFactors = "sign_in.both"

// Settings is what a cluster stores of its settings. The values are text, to which node/config gives a meaning. The zero value
// stands for a cluster that has none yet, whose nodes each go by their files.
type Settings struct {
	// Revision counts the changes.
	Revision uint64 `cbor:"1,keyasint"`
	// Values has the settings by key. One that is absent has its default.
	Values map[string]Setting `cbor:"2,keyasint,omitempty"`
	// Awaited lists the nodes that were members at the upgrade, and have not brought in the values of their files yet.
	Awaited []NodeID `cbor:"3,keyasint,omitempty"`
}

// Setting is the value of one setting.
type Setting struct {
	Value string `cbor:"1,keyasint,omitempty"`
	// Original is the value that the setting took from the files, at the set-up or the upgrade. A secret has none.
	Original string `cbor:"2,keyasint,omitempty"`
	// By has chosen the value At a time in Unix milliseconds. It is "" for a default, and for what an upgrade took from the files.
	By string `cbor:"3,keyasint,omitempty"`
	At int64  `cbor:"4,keyasint,omitempty"`
}
