package backup

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"vigie/watchlist"
)

// Format is the version of an archive with one audit log.
const Format = 1

// formatEarlierLogs is the version of an archive that also holds the audit logs of earlier restores. A release that knows
// only Format would mix their files.
const formatEarlierLogs = 2

// formatCopies is the version of an archive that also holds copies of other machines' audit logs.
const formatCopies = 3

// formatTravellers is the version of an archive that also holds the travellers of hits, or files with prefixIndex.
const formatTravellers = 4

const (
	nameManifest = "manifest.json"
	prefixState  = "state/"
	prefixBlob   = "blob/"
	prefixAudit  = "audit/"
	// prefixTraveller begins the attachment of a hit, or a part of it. nameLacking says which may be missing, one a line.
	prefixTraveller = "traveller/"
	nameLacking     = "lacking.txt"
	// prefixIndex begins, inside the folder of an audit log, the hashes that prove the neighbours of a gap.
	prefixIndex = "index/"
	// earlierLog is the folder, inside that of an audit log, of the log that came before it.
	earlierLog = "audit-before"
	// piece is the size of one part of the state, bytes.
	piece = 1 << 20
	// maxManifest and maxFile bound what is read into memory at once.
	maxManifest = 64 << 10
	maxFile     = 64 << 20
)

var (
	// ErrDamaged: the file is no backup, was changed or cut, or lacks something.
	ErrDamaged = errors.New("backup is damaged")
	// ErrVersion: a newer release made the backup.
	ErrVersion = errors.New("backup has a newer format than this release reads")
)

// Manifest says what a backup holds.
type Manifest struct {
	Format  int              `json:"format"`
	Version string           `json:"vigie_version"`
	Cluster string           `json:"cluster"`
	Node    watchlist.NodeID `json:"node"`
	Name    string           `json:"node_name"`
	Origin  watchlist.Origin `json:"origin"`
	Taken   time.Time        `json:"taken"`
	// Current is when the node last knew that its list was current, zero when that is not known:
	// others may have written since.
	Current time.Time `json:"current,omitzero"`
	// Index, Term, StateHash, Records and Entries are where the state stands.
	Index     uint64 `json:"index"`
	Term      uint64 `json:"term"`
	StateHash string `json:"state_hash"`
	Records   uint64 `json:"records"`
	Entries   uint64 `json:"entries"`
	// Blobs and AuditFiles count what follows the state, Lacks the blobs that the state refers to and
	// that could not be backed up.
	Blobs      int `json:"blobs"`
	AuditFiles int `json:"audit_files"`
	Lacks      int `json:"lacks,omitempty"`
	// StateKey is the key that the state is sealed with, a Tink keyset.
	StateKey []byte `json:"state_key"`
}

func parseManifest(b []byte) (Manifest, error) {
	var m Manifest
	if err := json.Unmarshal(b, &m); err != nil {
		return m, fmt.Errorf("manifest: %w", ErrDamaged)
	}
	if m.Format > formatTravellers {
		return m, fmt.Errorf("format %d, this release reads up to %d: %w", m.Format, formatTravellers, ErrVersion)
	}
	if m.Format < 1 {
		return m, fmt.Errorf("format %d: %w", m.Format, ErrDamaged)
	}
	return m, nil
}
