package watchlist

// CaseExport is the kind of a case that only carries an ExportNotice. It has no deadline and is closed when it is opened.
const CaseExport CaseKind = "export"

// KeepExportNotice is how long an export stays announced, in milliseconds. The audit log keeps it longer.
const KeepExportNotice int64 = 30 * 24 * 3600 * 1000

// ExportNotice tells the other administrators that somebody took a copy of the list. It names no entry.
type ExportNotice struct {
	// By is the name of the account or API key. Authority is its service, or "" for the one that runs the cluster.
	By        string `json:"by" cbor:"1,keyasint"`
	Authority string `json:"authority,omitempty" cbor:"2,keyasint,omitempty"`
	Reason    string `json:"reason" cbor:"3,keyasint"`
	Format    string `json:"format" cbor:"4,keyasint"`
	// Entries counts the entries that fitted the filters when the export began.
	Entries   int  `json:"entries" cbor:"5,keyasint"`
	Photos    bool `json:"photos,omitempty" cbor:"6,keyasint,omitempty"`
	Encrypted bool `json:"encrypted,omitempty" cbor:"7,keyasint,omitempty"`
}
