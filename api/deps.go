package api

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/api/auth"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/names"
)

// Writer replicates commands.
type Writer interface {
	// Propose sends a command through the leader and returns what applying it
	// gave, once it is on a quorum's disks. Errors: watchlist.ErrNoLeader,
	// ErrTooLarge, ErrOutcomeUnknown, ErrOverloaded, ErrDiskFull. Safe for
	// concurrent use.
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// EntryReader reads this node's copy of the registry. Entries are shared: they
// are not changed.
type EntryReader interface {
	// Entry returns watchlist.ErrNotFound for an unknown id.
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	// Entries returns at most limit entries after the given id, in the order of
	// ids, that keep accepts (nil: all), and the id to go on after, "" at the
	// end.
	Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, watchlist.EntryID, error)
	// EntryChanges lists what its owner changed of an entry, the first change first.
	EntryChanges(id watchlist.EntryID) ([]watchlist.EntryChange, error)
}

// ReportReader reads this node's copy of the reported documents. Reports are
// shared: they are not changed.
type ReportReader interface {
	// Report returns watchlist.ErrNotFound for an unknown id.
	Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error)
	// Reports lists as EntryReader.Entries does.
	Reports(after watchlist.ReportID, limit int, keep func(*watchlist.ReportedDocument) bool) ([]*watchlist.ReportedDocument, watchlist.ReportID, error)
}

// AdjudicationReader reads this node's copy of what people made of candidates.
type AdjudicationReader interface {
	// Adjudication returns watchlist.ErrNotFound for an unknown id.
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
	// Clearances lists the travellers known to be others than the person of an entry.
	Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error)
	// HitReports lists those to partners and from them, with acknowledgments.
	HitReports() ([]watchlist.HitReport, error)
}

// Statistician counts what the nodes' audit logs hold.
type Statistician interface {
	// Searches gives the counts per month and post up to now, of every node that can be
	// reached, among them those of verdicts whose records are deleted. A month and post may
	// come several times.
	Searches(ctx context.Context) ([]watchlist.Tally, []CountedNode, error)
}

// CountedNode says how far a node's searches are counted.
type CountedNode struct {
	ID watchlist.NodeID
	// Complete tells that they all are; Until, Unix milliseconds, is meant if not: 0 for
	// none.
	Complete bool
	Until    int64
	// Post names an edge post, "" for members: its searches are counted there alone.
	Post string
}

// CaseReader reads this node's copy of what has a deadline by law.
type CaseReader interface {
	// Case returns watchlist.ErrNotFound for an unknown id.
	Case(id watchlist.CaseID) (watchlist.Case, error)
	Cases() ([]watchlist.Case, error)
	// Canaries lists the entries that nobody has business with.
	Canaries() ([]watchlist.Canary, error)
}

// Webhooks knows the systems outside that are told of the second line's records.
type Webhooks interface {
	Webhooks() ([]watchlist.Webhook, error)
	// TestWebhook sends a message. fault is why it was not taken, "" when it was.
	TestWebhook(ctx context.Context, w *watchlist.Webhook) (fault string, err error)
}

// Evidence makes signed archives for an authority. It asks the other nodes, and names those
// that can't be asked.
type Evidence interface {
	// Dossier is the file on a hit.
	Dossier(ctx context.Context, d Disclosure) ([]byte, error)
	// Journal is what was done in a time, by the audit logs of all nodes.
	Journal(ctx context.Context, d JournalDisclosure) ([]byte, error)
}

// JournalDisclosure says what is disclosed of the audit logs: From is included and Until is
// not; Entry, Account (an id) and Post narrow it down, "" is any.
type JournalDisclosure struct {
	From, Until           time.Time
	Entry                 watchlist.EntryID
	Account, Post         string
	By, Recipient, Reason string
}

// Disclosure says what is disclosed, by whom, to whom and why.
type Disclosure struct {
	Record                watchlist.Adjudication
	By, Recipient, Reason string
}

// AccountLister lists this node's copy of the accounts.
type AccountLister interface {
	Users() ([]watchlist.User, error)
	APIKeys() ([]watchlist.APIKey, error)
}

// PasskeyReader reads this node's copy of the passkeys.
type PasskeyReader interface {
	// Passkeys lists those of an account, oldest first; there may be none.
	Passkeys(user watchlist.UserID) ([]watchlist.Passkey, error)
}

// Matcher turns a probe into a lead. Errors: watchlist.ValidationError with
// pointers into the request, *watchlist.FaceError, watchlist.ErrOverloaded.
type Matcher interface {
	Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error)
	// Replay searches an earlier list again. It also fails with a
	// *watchlist.HistoryError.
	Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error)
	// Impact says what an entry does to the list. It also fails with
	// watchlist.ErrNotFound.
	Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error)
}

// Enroller makes a face sample out of a photo for enrolment, and gives the
// photo to keep (JPEG, upright, without metadata). It also judges photos without
// making anything of them. Errors are *watchlist.FaceError.
type Enroller interface {
	Enrol(ctx context.Context, p watchlist.Photo) (watchlist.FaceSample, []byte, error)
	// Judge says whether Enrol, or Extract for a probe, would take the photo. The
	// sample has no template; it holds what was measured also when the photo is
	// refused.
	Judge(ctx context.Context, p watchlist.Photo, reference bool) (watchlist.FaceSample, error)
	// Model names the templates that this node makes, and takes in place of photos.
	Model() string
}

// FaceComparer holds an entry's faces against each other. It is safe for
// concurrent use.
type FaceComparer interface {
	// Apart lists the places of faces that look like none of the others.
	Apart(faces []watchlist.Face) []int
}

// Blobs keeps photos by hash.
type Blobs interface {
	// Put returns once a majority has the photo, or the calibration file. It
	// fails with watchlist.ErrNotReplicated when too few nodes can be reached.
	Put(ctx context.Context, photo []byte) (watchlist.BlobID, error)
	// Get reads it here or from a peer; watchlist.ErrNotFound when nobody has
	// it.
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	// Photo is Get for a photo of an entry, which may be a partner country's: then it is
	// asked for there too.
	Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error)
}

// Provisional are the entries that this node took while it had no quorum.
type Provisional interface {
	// All lists them, those whose time is over among them; they are not modified.
	All() []watchlist.ProvisionalEntry
	// Add makes one durable on this node alone.
	Add(p watchlist.ProvisionalEntry) error
	// Remove drops one; watchlist.ErrNotFound when there is none.
	Remove(id watchlist.EntryID) error
	// KeepPhoto keeps a photo on this node alone.
	KeepPhoto(ctx context.Context, photo []byte) (watchlist.BlobID, error)
}

// Eraser deletes records for good.
type Eraser interface {
	// EraseEnded erases all records whose end lies back as far as they are kept.
	EraseEnded(ctx context.Context, actor, reason string) (int, error)
	// Erasures gives the notes of what was erased, page by page.
	Erasures(after string, limit int) (list []watchlist.Erasure, next string, err error)
}

// Auditor makes an event durable before it returns its number.
type Auditor interface {
	Append(ctx context.Context, e watchlist.AuditEvent) (uint64, error)
}

// AuditReader is the audit log of this node.
type AuditReader interface {
	// Read gives at most limit events from number from on (counted from 1).
	Read(from uint64, limit int) ([]watchlist.AuditEvent, error)
	// Count is the number of the last event, 0 for none.
	Count() uint64
	// Verify reads the whole log. Damage is no error.
	Verify() (AuditProof, error)
}

// Deadlines also counts the reviews that fall due within watchlist.FirstNoticeDays, and within
// LastNoticeDays; those that are overdue are not among them.
type Deadlines struct {
	watchlist.Deadlines
	Reviews, ReviewsSoon int
}

// AuditProof is what a look at the whole audit log found.
type AuditProof struct {
	// Events is how many were sound, from the first on.
	Events uint64
	// LastTime is when the last one happened, Unix milliseconds; Head its chain hash,
	// hexadecimal. Both are zero in a damaged log.
	LastTime int64
	Head     string
	// Remembered is how many of them the other nodes remember as they are here.
	Remembered uint64
	// Damage says what is wrong after them, "" for nothing. It holds no event's content.
	Damage string
}

// Consistency tells how fresh this node is.
type Consistency interface {
	// WaitIndex returns once the node has applied the index.
	WaitIndex(ctx context.Context, index uint64) error
	// Linearizable returns once the node has applied all that was committed
	// when it was called; watchlist.ErrNoLeader when it can't know.
	Linearizable(ctx context.Context) error
	// Stamp is cheap and never blocks.
	Stamp() watchlist.ListStamp
}

// NameSearcher finds entries by name.
type NameSearcher interface {
	Search(ctx context.Context, q watchlist.NameQuery) ([]watchlist.NameMatch, error)
	// Alike lists the entries with a name that scores least or more beside one of the
	// given ones; cut tells that there were too many to list all.
	Alike(ctx context.Context, list []watchlist.Name, least float64) (found []watchlist.NameMatch, cut bool, err error)
}

// TextSearcher finds entries of any status by what is written in them. Both methods
// fail with watchlist.ErrTextBuilding while the index can't answer.
type TextSearcher interface {
	// Wait returns once searches include a raft index.
	Wait(ctx context.Context, index uint64) error
	// Search also fails with a watchlist.FieldError with the pointer /text.
	Search(ctx context.Context, q watchlist.TextQuery) (watchlist.TextResult, error)
}

// NameFamilies is this node's copy of the changes to the table of spelling families,
// and what its name index makes of them.
type NameFamilies interface {
	// FamilyChanges lists them in the order of their numbers.
	FamilyChanges() ([]watchlist.FamilyChange, error)
	// Table is the table that searches go by now.
	Table() *names.Table
	// Preview says what the change of one table into another does to the entries that
	// can be found, seen by the spellings concerned.
	Preview(ctx context.Context, now, then *names.Table, spellings []string) (watchlist.FamilyImpact, error)
}

// ClusterInfo tells about the cluster from this node's own knowledge; it never
// blocks on the network.
type ClusterInfo interface {
	Status() ClusterStatus
	// Origin is the owner of the entries written here.
	Origin() (watchlist.Origin, error)
}

// Calibrations tells which calibration faces are compared by. Its methods read
// memory and never wait for another node.
type Calibrations interface {
	Status() CalibrationStatus
	// Inspect reads a calibration file. What is wrong with it is a
	// watchlist.ValidationError with pointers to "/file".
	Inspect(file []byte) (CalibrationReport, error)
	// Shipped is the file of this node's release.
	Shipped() (file []byte, report CalibrationReport)
}

// CalibrationStatus is how a node stands to the calibration in force.
type CalibrationStatus struct {
	// InForce is the version in force, Used what the node compares with, Shipped
	// what its release brought.
	InForce, Used, Shipped string
	// State is "current", "changing", "no_file", "unusable_file", "other_model" or
	// "failed".
	State string
	// Projected of ToProject templates are done while State is "changing".
	Projected, ToProject int64
	// Templates counts the rows of the gallery.
	Templates int
	// Report is that of Used.
	Report CalibrationReport
	// History holds the decisions in line with InForce (watchlist.DecisionsFor), All
	// those on any templates, oldest first.
	History, All []watchlist.CalibrationDecision
	// Second is how the node stands to the calibration of both encoders, nil without a
	// second one; Shipped is then what the node's configuration names.
	Second *CalibrationStatus
}

// about gives the status of the calibration that one for templates of a model would
// take the place of.
func (st CalibrationStatus) about(model string) CalibrationStatus {
	if st.Second != nil && st.Second.Report.Model == model {
		return *st.Second
	}
	return st
}

// CalibrationReport is a calibration at the present size of the list.
type CalibrationReport struct {
	Version, Model string
	Point          watchlist.OperatingPoint
	Groups         []CalibrationGroup
	Folds          []CalibrationFold
	// DET has the curve of each group, and of all together as the last one.
	DET []DETCurve
}

// DETCurve is the detection error tradeoff of a group, "" for all together; each point is
// a false match rate and the false non-match rate there, shares of 1.
type DETCurve struct {
	Group                              string
	Persons, MatedPairs, ImpostorPairs int
	Points                             [][2]float64
}

// CalibrationGroup counts a group of the cohort; Weight is its share of 1.
type CalibrationGroup struct {
	Name                                       string
	Weight                                     float64
	Persons, Photos, MatedPairs, ImpostorPairs int
}

// CalibrationFold is the person-disjoint test of a group; rates are shares of 1.
type CalibrationFold struct {
	Fold, Group                             string
	Persons, MatedPairs, ImpostorPairs      int
	FNMR1e3, FNMR1e4, SharedFMR, SharedFNMR float64
}

// ClusterAdmin changes the membership.
type ClusterAdmin interface {
	NewToken(ctx context.Context, role watchlist.NodeRole, ttl time.Duration) (string, error)
	Remove(ctx context.Context, id watchlist.NodeID) error
	// Promote makes a nonvoter a voter.
	Promote(ctx context.Context, id watchlist.NodeID) error
	// TransferLeadership makes the voter to the leader, or any for "".
	TransferLeadership(ctx context.Context, to watchlist.NodeID) error
}

// Rotation replaces keys and the certificate authority.
type Rotation interface {
	Keys() (KeyStatus, error)
	// Rotate fails with watchlist.ErrRotating while an earlier step is not done, and with
	// watchlist.ErrNotFound when there is nothing to finish.
	Rotate(ctx context.Context, what KeyChange) error
}

// Quorum is how many voters the cluster can still lose.
type Quorum struct {
	// Voters count for the quorum, Answering of them answer, Needed must.
	Voters, Answering, Needed int
	// Silent are the voters that do not answer, Dead those that have not for a day.
	Silent, Dead []watchlist.NodeID
	// Advice says what endangers the quorum and what to do, "" for nothing.
	Advice string
}

// ClusterStatus is the cluster as one node sees it.
type ClusterStatus struct {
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
	// Replication is how replication does on it.
	Replication Replication
	// Partners are the lists received of partner countries.
	Partners []watchlist.PartnerList
	// Home is the cluster that this edge post follows, nil for none.
	Home *HomeStatus
	// FaceSearch is the switch for face search.
	FaceSearch watchlist.FaceSearch
	// Deadlines counts the entries that their owner has to look at; At is 0 before the
	// first count.
	Deadlines Deadlines
	// Version is the program's version.
	Version string
	// Settings is what the node's configuration means for people.
	Settings Settings
}

// Settings says how a node is configured, as far as it concerns people.
type Settings struct {
	// TargetFPIR is the share of searches for people who are not listed that may show a
	// face, of 1.
	TargetFPIR float64
	// Ended is how long after its end a record is erased, 0 for never, and Traces how much
	// longer logs and snapshots may hold it.
	Ended, Traces time.Duration
	// Audit is how long audit events are kept.
	Audit time.Duration
	// Unrecorded tells that searches go on while the audit log can't be written.
	Unrecorded bool
}

// SecondEncoder is a node's second face encoder.
type SecondEncoder struct {
	// Recipe is the id of its recipe, Model names its templates; Licence and Use are
	// the recipe's.
	Recipe, Model, Licence, Use string
	// Calibration is what its scores are worth, Cohort on whom that was measured;
	// InForce is the version in force.
	Calibration, InForce, Cohort string
	// Gallery holds the templates of both encoders.
	Gallery GalleryStatus
}

// GalleryStatus is the state of a node's face index.
type GalleryStatus struct {
	// Kernel names the search kernel in use, Model the encoder whose templates
	// are compared.
	Kernel, Model string
	// Templates counts those that can be found, Rows all in memory, those of the
	// history among them, Skipped those of active entries that can't be found,
	// Segments the parts that a search reads.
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
	// Ready tells that searches are answered, Building that all entries are being
	// read: Done of Total.
	Ready, Building bool
	Done, Total     int
	// Entries can be found, as of raft index Applied, which is Lag behind the list.
	Entries      int
	Applied, Lag uint64
	// Failures counts how often it was built anew because something failed.
	Failures uint64
}

// GalleryFiles tells of the files of a face index.
type GalleryFiles struct {
	// Index is the raft index that they are as of, 0 before the first ones are
	// whole.
	Index uint64
	// Saves and Failures count writes since the start, Bytes what was written.
	Saves, Failures, Bytes uint64
}

// MemberStatus is one node and, where this node can know it, how far behind it
// is.
type MemberStatus struct {
	watchlist.Member
	// Voting tells that the node counts for the quorum now.
	Voting bool
	// Known tells that Reachable, Lag and LastContact mean something.
	Known     bool
	Reachable bool
	// Lag counts log entries behind the leader.
	Lag         uint64
	LastContact time.Duration
	// ListAge is the age of its list when it last answered, and how long it has been
	// silent since; below 0 for never heard.
	ListAge time.Duration
	// Calibration is what the node compares with, "" when it did not say.
	Calibration string
	// Diverged: its state differs from that of the node asked at the same raft
	// index; of the node asked, from the majority's.
	Diverged bool
	// Disk is the state of its disk, "" when it did not say.
	Disk string
	// Version is the release that it runs, Reader the newest version of replicated
	// commands that it reads; "" and 0 when it did not say.
	Version string
	Reader  int
	// Fetched is how much of the whole state it has fetched, in percent, 0 when it
	// fetches none.
	Fetched int
	// Provisional is how many provisional entries wait there for a person.
	Provisional int
	// Horizon: what was erased by this raft index had left the node.
	Horizon uint64
}

// DiskStatus is the disk under a node's data folder.
type DiskStatus struct {
	// State is "healthy", "slow", "full", "failing", "hung" or "corrupt"; Problem
	// says what is wrong, "" for nothing.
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
	// Elections counts the candidacies of the node, Won those that it won,
	// LeaderChanges the leaders that it came to know. LeaderSince is zero while it
	// knows none; Leaderless is how long that was, in all.
	Elections, Won, LeaderChanges uint64
	LeaderSince                   time.Time
	Leaderless                    time.Duration
	// Commits counts writes as the leader, Applied log entries, Lag those committed
	// and not applied yet. The quantiles are of the last writes and batches.
	Commits, Applied, Lag                    uint64
	CommitP50, CommitP99, ApplyP50, ApplyP99 time.Duration
	// Snapshots were written, SnapshotFailures not, SnapshotsReceived came from
	// others. The other four tell of the last one written; SnapshotAt is zero for
	// none.
	Snapshots, SnapshotFailures, SnapshotsReceived uint64
	SnapshotIndex                                  uint64
	SnapshotAt                                     time.Time
	SnapshotTook                                   time.Duration
	SnapshotBytes                                  int64
	// BlobsWanted is how many photos and files are still to be fetched.
	BlobsWanted                     int
	BlobsFetched, BlobFetchFailures uint64
}

// Deps is what the API needs of the rest of the node. All are required and must
// be safe for concurrent use.
type Deps struct {
	Writer       Writer
	Entries      EntryReader
	Reports      ReportReader
	Accounts     auth.Accounts
	AccountList  AccountLister
	Passkeys     PasskeyReader
	Matcher      Matcher
	Enroller     Enroller
	Faces        FaceComparer
	Blobs        Blobs
	Provisional  Provisional
	Eraser       Eraser
	Auditor      Auditor
	AuditReader  AuditReader
	Consistency  Consistency
	Names        NameSearcher
	Texts        TextSearcher
	Cluster      ClusterInfo
	ClusterAdmin ClusterAdmin
	Rotation     Rotation
	Calibrations Calibrations
	Families     NameFamilies
	Feeds        PartnerFeeds
	Partners     Partners
	PartnerKeys  PartnerKeys
	Losses       Losses
	EdgePosts    EdgePosts

	Adjudications AdjudicationReader
	SearchRules   RuleReader
	Statistics    Statistician
	Evidence      Evidence
	Cases         CaseReader
	Webhooks      Webhooks
	Services      Services
	Disclosures   Disclosures

	// Distinctness may be nil; then no entry is flagged as singling nobody out.
	Distinctness Distinctness
}

func (d *Deps) check() error {
	missing := func(name string) error { return fmt.Errorf("dependency %s is missing", name) }
	var errs []error
	for _, c := range []struct {
		name string
		nil  bool
	}{
		{"Writer", d.Writer == nil},
		{"Entries", d.Entries == nil},
		{"Reports", d.Reports == nil},
		{"Accounts", d.Accounts == nil},
		{"AccountList", d.AccountList == nil},
		{"Passkeys", d.Passkeys == nil},
		{"Matcher", d.Matcher == nil},
		{"Enroller", d.Enroller == nil},
		{"Faces", d.Faces == nil},
		{"Blobs", d.Blobs == nil},
		{"Provisional", d.Provisional == nil},
		{"Eraser", d.Eraser == nil},
		{"Auditor", d.Auditor == nil},
		{"AuditReader", d.AuditReader == nil},
		{"Consistency", d.Consistency == nil},
		{"Names", d.Names == nil},
		{"Texts", d.Texts == nil},
		{"Cluster", d.Cluster == nil},
		{"ClusterAdmin", d.ClusterAdmin == nil},
		{"Rotation", d.Rotation == nil},
		{"Calibrations", d.Calibrations == nil},
		{"Families", d.Families == nil},
		{"Feeds", d.Feeds == nil},
		{"Partners", d.Partners == nil},
		{"PartnerKeys", d.PartnerKeys == nil},
		{"Losses", d.Losses == nil},
		{"EdgePosts", d.EdgePosts == nil},
		{"Adjudications", d.Adjudications == nil},
		{"SearchRules", d.SearchRules == nil},
		{"Statistics", d.Statistics == nil},
		{"Evidence", d.Evidence == nil},
		{"Cases", d.Cases == nil},
		{"Webhooks", d.Webhooks == nil},
		{"Services", d.Services == nil},
		{"Disclosures", d.Disclosures == nil},
	} {
		if c.nil {
			errs = append(errs, missing(c.name))
		}
	}
	return errors.Join(errs...)
}
