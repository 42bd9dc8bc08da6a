package datadir

import "path/filepath"

// Names of the files in the identity folder. NodeFile is written last: a folder without it holds no node.
const (
	NodeFile        = "node.json"
	certFile        = "node.pem"
	KeyFile         = "node-tls.key"      // sealed with the node key
	NextKeyFile     = "node-tls-next.key" // sealed with the node key; only during a rotation
	setupFile       = "cluster.cbor"
	RosterFile      = "members.cbor"
	CurrentFile     = "last-current"
	TrustedTimeFile = "trusted-time"
	RecoverFile     = "recovering.json" // only during a recovery
	LastPlaceFile   = "last-place"      // only on a node that has had records of its own
	ToldHomeFile    = "told-home"       // only at an edge post whose home has lost data
)

// Layout is the path of a data folder. Its methods return the paths of the parts.
type Layout string

func (l Layout) join(name string) string { return filepath.Join(string(l), name) }

// Identity holds the node's ids, certificate and TLS keys.
func (l Layout) Identity() string { return l.join("identity") }

// Keys is the default folder of the two sealing keys.
func (l Layout) Keys() string { return l.join("keys") }

// Raft holds the raft log and snapshots.
func (l Layout) Raft() string { return l.join("raft") }

// Registry is the file with the applied state.
func (l Layout) Registry() string { return l.join("registry.db") }

// Blobs holds photos and calibration files.
func (l Layout) Blobs() string { return l.join("blobs") }

// PhotoCopies holds an edge post's small copies of the listed photos.
func (l Layout) PhotoCopies() string { return l.join("photo-copies") }

// Audit holds the audit log.
func (l Layout) Audit() string { return l.join("audit") }

// Provisional holds entries taken without a quorum.
func (l Layout) Provisional() string { return l.join("provisional") }

// Referrals holds the attachments of referrals.
func (l Layout) Referrals() string { return l.join("referrals") }

// AuditCopies holds the copies of other machines' audit logs.
func (l Layout) AuditCopies() string { return l.join("audit-copies") }

// AuditBefore holds the audit log of the node whose backup was restored here.
func (l Layout) AuditBefore() string { return l.join("audit-before") }

// Damaged holds a quarantined raft log or registry.
func (l Layout) Damaged() string { return l.join("damaged") }

// Transfer holds the chunks of a state transfer in progress.
func (l Layout) Transfer() string { return l.join("transfer") }

// LockFile is locked by the process that runs the node.
func (l Layout) LockFile() string { return l.join("lock") }

// IdentityFile is a file in the identity folder.
func (l Layout) IdentityFile(name string) string { return filepath.Join(l.Identity(), name) }
