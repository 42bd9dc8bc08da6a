package node

import (
	"time"

	"vigie/node/list"
	"vigie/watchlist"
)

// Status is the cluster as one node sees it.
type Status struct {
	Node watchlist.Member
	// State is "leader", "follower", "candidate" or "stopped".
	State string
	// Leader is "" when there is none.
	Leader                   watchlist.NodeID
	Term, Committed, Applied uint64
	Members                  []MemberStatus
	Quorum                   Quorum
	// Reader is the version of replicated commands that may be written.
	Reader int
	// Clock says what is wrong with the clock of the node that is asked, "" for nothing.
	Clock string
	// Divergence says which states of nodes differ and what to do, "" for none.
	Divergence string
	// Gallery is the face index of the node that is asked.
	Gallery GalleryStatus
	// Second is its second encoder, nil without one.
	Second *SecondEncoder
	// Text is its text index.
	Text TextStatus
	// Disk is the disk of the node that is asked.
	Disk DiskStatus
	// Losses are what damage on that disk may have cost lately.
	Losses []watchlist.Loss
	// Replication is how replication does on it.
	Replication Replication
	// Partners are the lists received of partner countries.
	Partners []watchlist.PartnerList
	// OutdatedPartners are the countries that get nothing until they run 1.5.0 or later.
	OutdatedPartners []string
	// Home is the cluster that this edge post follows, nil for none.
	Home *HomeStatus
	// FaceSearch is the switch for face search.
	FaceSearch watchlist.FaceSearch
	// Deadlines counts the entries that their owner has to look at; At is 0 before the first count.
	Deadlines list.Deadlines
	// Version is the program's version.
	Version string
	// Settings is what the node's configuration means for people.
	Settings Settings
	// LastBackup is the node's last verified backup, nil for none.
	LastBackup *LastBackup
	// KeyFilesWarning says why a thief could read the node's disk, "" if nothing is known.
	KeyFilesWarning string
	// SetupTasks name what a new node for real use would be refused for.
	SetupTasks []watchlist.Advice
	// Webhooks counts what the receivers of webhooks have not taken.
	Webhooks WebhookFaults
}

// LastBackup is a backup that a trial restore has proved.
type LastBackup struct {
	Taken time.Time
	// Index is the raft index of its state.
	Index uint64
}

// WebhookFaults counts the refused messages in quarantine, the webhooks whose receiver is gone, and those whose next message is
// being retried.
type WebhookFaults struct{ SetAside, Disabled, Failing int }

// Quorum is how many voters the cluster can still lose.
type Quorum struct {
	// Voters count for the quorum, Answering of them answer, Needed must.
	Voters, Answering, Needed int
	// Silent are the voters that do not answer, Dead those that have not for a day.
	Silent, Dead []watchlist.NodeID
	// Advice says what endangers the quorum and what to do, "" for nothing.
	Advice string
}

// Settings says how a node is configured, as far as it concerns people.
type Settings struct {
	// TargetFPIR is the share of searches for people who are not listed that may show a face, of 1.
	TargetFPIR float64
	// Ended is how long after its end a record is erased, 0 for never, and Traces how much longer logs and snapshots may hold it.
	Ended, Traces time.Duration
	// Audit is how long audit events are kept.
	Audit time.Duration
	// Unrecorded is true if searches go on while the audit log can't be written.
	Unrecorded bool
}

// SecondEncoder is a node's second face encoder.
type SecondEncoder struct {
	// Recipe is the id of its recipe, Model names its templates; Licence and Use are the recipe's.
	Recipe, Model, Licence, Use string
	// Calibration is what its scores are worth, Cohort on whom that was measured; InForce is the version in force.
	Calibration, InForce, Cohort string
	// Gallery holds the templates of both encoders.
	Gallery GalleryStatus
	// Detector names what finds the faces.
	Detector string
}

// GalleryStatus is the state of a node's face index.
type GalleryStatus struct {
	// Kernel names the search kernel in use, Model the encoder whose templates are compared.
	Kernel, Model string
	// Templates counts those that can be found, Rows all in memory, those of the history among them, Skipped those of active entries
	// that can't be found, Segments the parts that a search reads.
	Templates, Rows, Skipped, Segments int
	// HotBytes is the memory that a search reads besides the templates.
	HotBytes int64
	// Oldest to Applied are the raft indexes that a replay can ask for.
	Oldest, Applied uint64
	// Files is nil when nothing is kept on disk.
	Files *GalleryFiles
}

// TextStatus is the state of a node's text index.
type TextStatus struct {
	// Ready is true if searches are answered. Building is true while all entries are read, Done of Total so far.
	Ready, Building bool
	Done, Total     int
	// Deferred is true until the first search, which builds the index.
	Deferred bool
	// Entries can be found, as of raft index Applied, which is Lag behind the list.
	Entries      int
	Applied, Lag uint64
	// Failures counts how often it was built anew because something failed.
	Failures uint64
}

// GalleryFiles describes the files of a face index.
type GalleryFiles struct {
	// Index is the raft index that they are as of, 0 before the first ones are whole.
	Index uint64
	// Saves and Failures count writes since the start, Bytes what was written.
	Saves, Failures, Bytes uint64
}

// MemberStatus is one node and, where this node can know it, how far behind it is.
type MemberStatus struct {
	watchlist.Member
	// Voting is true if the node counts for the quorum now.
	Voting bool
	// Known is true if Reachable, Lag and LastContact mean something.
	Known     bool
	Reachable bool
	// Lag counts log entries behind the leader.
	Lag         uint64
	LastContact time.Duration
	// ListAge is the age of its list when it last answered, and how long it has been silent since; below 0 for never heard.
	ListAge time.Duration
	// Calibration is what the node compares with, "" when it did not say.
	Calibration string
	// Diverged: its state differs from that of the node asked at the same raft index; of the node asked, from the majority's.
	Diverged bool
	// Disk is the state of its disk, "" when it did not say.
	Disk string
	// Version is the release that it runs, Reader the newest version of replicated commands that it reads; "" and 0 when it did not
	// say.
	Version string
	Reader  int
	// Fetched is how much of the whole state it has fetched, in percent, 0 when it fetches none.
	Fetched int
	// Provisional is how many provisional entries wait there for a person.
	Provisional int
	// Horizon: what was erased by this raft index had left the node.
	Horizon uint64
	// Clock is zero unless its clock is in doubt.
	Clock watchlist.ClockDoubt
}

// DiskStatus is the disk under a node's data folder.
type DiskStatus struct {
	// State is "healthy", "slow", "full", "failing", "hung" or "corrupt"; Problem says what is wrong, "" for nothing.
	State, Problem string
	Since          time.Time
	// Free, Size and Reserve are bytes.
	Free, Size, Reserve int64
	// Sync is the slowest of the last syncs.
	Sync   time.Duration
	Errors uint64
}

// Replication is how replication does on a node, counted since it started.
type Replication struct {
	// Elections counts the candidacies of the node, Won those that it won, LeaderChanges the leaders that it came to know.
	// LeaderSince is zero while it knows none; Leaderless is how long that was, in all.
	Elections, Won, LeaderChanges uint64
	LeaderSince                   time.Time
	Leaderless                    time.Duration
	// Commits counts writes as the leader, Applied log entries, Lag those committed and not applied yet. The quantiles are of the
	// last writes and batches.
	Commits, Applied, Lag                    uint64
	CommitP50, CommitP99, ApplyP50, ApplyP99 time.Duration
	// Snapshots counts those written, SnapshotFailures those that failed, and SnapshotsReceived those from other nodes. The other
	// four fields describe the last one written. SnapshotAt is zero if there is none.
	Snapshots, SnapshotFailures, SnapshotsReceived uint64
	SnapshotIndex                                  uint64
	SnapshotAt                                     time.Time
	SnapshotTook                                   time.Duration
	SnapshotBytes                                  int64
	// BlobsWanted is how many photos and files are still to be fetched.
	BlobsWanted                     int
	BlobsFetched, BlobFetchFailures uint64
}

// HomeStatus is the cluster that an edge post follows.
type HomeStatus struct {
	Post      string
	Addresses []string
	// Linked is true if the home answered the last request.
	Linked, Removed bool
	// Outdated is true while the home runs a version older than 1.5.0.
	Outdated bool
	// Unconfirmed is true while a restored home withholds new records.
	Unconfirmed bool
	// Supervisors counts the accounts that may decide here.
	Supervisors int
	// PhotosHeld and PhotosMissing count the listed photos of which the post has, and still lacks, a small copy.
	PhotosHeld, PhotosMissing int
}
