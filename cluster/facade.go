package cluster

import (
	"cmp"
	"context"
	"crypto/x509"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/member/rpc"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/datadir"
	"vigie/node/audit/evidence"
	"vigie/node/feed/upstream"
	"vigie/node/stop/localrecords"
	"vigie/node/stop/referral"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// This file keeps the names of this package whose code lives in an internal package.

// Errors that callers may test for.
var (
	// ErrClock: the leader does not stamp commands, because its clock is far from the
	// other voters' or has jumped. Nothing was committed. It wraps
	// watchlist.ErrNoLeader: leadership goes to a voter with a good clock if there
	// is one, so another try may succeed.
	ErrClock = rpc.ErrClock
	// ErrOlderRelease: the cluster writes commands that this binary can't read.
	ErrOlderRelease = rpc.ErrOlderRelease
	// ErrTokenRefused: the cluster does not know the token, or it was used, or it
	// has ended, or it is for another role.
	ErrTokenRefused = rpc.ErrTokenRefused
	// ErrAddressTaken means that a node wants to join at the address of a member.
	ErrAddressTaken = rpc.ErrAddressTaken
	// ErrNoIdentity: the data folder holds no node yet.
	ErrNoIdentity = datadir.ErrNoIdentity
	// ErrNotEmpty: Init and Join only write into a missing or empty data folder.
	ErrNotEmpty = datadir.ErrNotEmpty
	// ErrInUse: another process runs on the data folder.
	ErrInUse = datadir.ErrInUse
	// ErrManyEnded: more records are due to be erased than goes by itself.
	ErrManyEnded = upkeep.ErrManyEnded
	// ErrOtherDate means that the date to confirm is not the one that the node's clock shows.
	ErrOtherDate = clock.ErrOtherDate
	// ErrClockJump means that the date to confirm lies further ahead than Config.MaxClockJump allows.
	ErrClockJump = clock.ErrClockJump
	// ErrSetAside: Open found the raft log or the registry damaged and has moved it into the
	// folder damaged. Open the node again, with new indexes: it repairs itself then. Each part is
	// set aside once; while that lies there, further damage is an error like any other.
	ErrSetAside = repair.ErrSetAside
	// ErrRepairing: the node's raft log was set aside, and the node has not got the state of
	// the others yet.
	ErrRepairing = repair.ErrRepairing
)

// Types whose documentation is with the package that defines them.
type (
	Counted         = evidence.Counted
	NodeActivity    = evidence.NodeActivity
	HourCount       = evidence.HourCount
	EvidenceQuery   = evidence.EvidenceQuery
	JournalQuery    = evidence.JournalQuery
	NodeEvidence    = evidence.NodeEvidence
	CheckpointSpan  = evidence.CheckpointSpan
	Signature       = evidence.Signature
	KeyStatus       = upkeep.KeyStatus
	AuthorityStatus = upkeep.AuthorityStatus
)

// Vacant refuses what Init and Join would not take: a data folder with ErrNotEmpty, a key file with os.ErrExist.
func Vacant(dir string, keyFiles ...string) error { return datadir.Vacant(dir, keyFiles...) }

// Searches counts the searches that all members have answered, per month and post; see [evidence.Service.Searches].
func (n *Node) Searches(ctx context.Context) ([]watchlist.Tally, []Counted, error) {
	return n.evidence.Searches(ctx)
}

// CountSearches has every member count its audit log up to now; see [evidence.Service.CountSearches].
func (n *Node) CountSearches(ctx context.Context, all bool) ([]Counted, error) {
	return n.evidence.CountSearches(ctx, all)
}

// CountActivity asks every member for its recent searches by post and hour; see [evidence.Service.CountActivity].
func (n *Node) CountActivity(ctx context.Context, since int64) ([]NodeActivity, error) {
	return n.evidence.CountActivity(ctx, since)
}

// Evidence asks every member for the audit events that concern a hit; see [evidence.Service.Evidence].
func (n *Node) Evidence(ctx context.Context, q EvidenceQuery) ([]NodeEvidence, error) {
	return n.evidence.Evidence(ctx, q)
}

// Journal asks every member for the audit events of a period; see [evidence.Service.Journal].
func (n *Node) Journal(ctx context.Context, q JournalQuery) ([]NodeEvidence, error) {
	return n.evidence.Journal(ctx, q)
}

// Sign signs b with this node's key, under a certificate of the authority in force.
func (n *Node) Sign(b []byte) (Signature, error) { return n.evidence.Sign(b) }

// Witnesses returns the signatures of the other members that hold the same checkpoints.
func (n *Node) Witnesses(ctx context.Context, list []watchlist.AuditCheckpoint) []Signature {
	return n.evidence.Witnesses(ctx, list)
}

// WitnessedBytes returns the bytes that a witness of these checkpoints signs.
func WitnessedBytes(list []watchlist.AuditCheckpoint) ([]byte, error) {
	return evidence.WitnessedBytes(list)
}

// Home is the cluster that this one is an edge post of, nil for none. The caller changes
// nothing in it.
func (n *Node) Home() *watchlist.Home { return n.rep.FSM.Home() }

// Between gives the rules that stand between the services of this country, nil for none. It
// reads memory; the caller changes nothing in it.
func (n *Node) Between() *sharing.Policy { return n.rep.FSM.Between() }

// Linked reports whether this edge post's home answered the last time that it was asked.
func (n *Node) Linked() bool { return n.upstream.Puller().Linked() }

// MoveHome has this edge post ask its home at other addresses, HOST:PORT, from here on. The
// result says what is wrong with them; the error wraps watchlist.ErrNotFound where this cluster is
// no edge post any more.
func (n *Node) MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error) {
	return n.upstream.Puller().MoveHome(ctx, actor, addresses)
}

// FaceSearch returns the switch for face search that applies here; see [upstream.Service.FaceSearch].
func (n *Node) FaceSearch() (watchlist.FaceSearch, error) { return n.upstream.FaceSearch() }

// TellHome sends findings to this edge post's home; see [upstream.Service.TellHome].
func (n *Node) TellHome(ctx context.Context, a command.Adjudicate) (command.Result, error) {
	return n.upstream.TellHome(ctx, a)
}

// HomeEpoch returns the epoch of the feed from this edge post's home, or 0; see [upstream.Service.HomeEpoch].
func (n *Node) HomeEpoch() uint64 { return n.upstream.HomeEpoch() }

// ToldHome returns the epoch last given to NoteToldHome, or 1.
func (n *Node) ToldHome() uint64 { return n.upstream.ToldHome() }

// NoteToldHome durably records that the home, in this epoch of its feed, has all earlier findings of this post.
func (n *Node) NoteToldHome(epoch uint64) error { return n.upstream.NoteToldHome(epoch) }

// ImportFeed imports a courier's file of a partner's feed. A refusal is a *watchlist.FeedError.
func (n *Node) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	return n.upstream.ImportFeed(ctx, origin, actor, file)
}

// PartnerLists describes the lists held of partners, by country. It reads only memory.
func (n *Node) PartnerLists() []watchlist.PartnerList { return n.upstream.PartnerLists() }

// Photo returns a photo of an entry from wherever it is kept; see [upstream.Service.PhotoOrCopy].
func (n *Node) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	return n.upstream.PhotoOrCopy(ctx, e, id)
}

// PhotoCopies returns an edge post's small copies of the listed photos. Other nodes have none.
func (n *Node) PhotoCopies() *upstream.PhotoKeeper { return n.upstream.PhotoCopies }

// HeldPhoto returns a photo that a member holds; see [upstream.Service.HeldPhoto].
func (n *Node) HeldPhoto(ctx context.Context, id watchlist.BlobID) ([]byte, error) {
	return n.upstream.HeldPhoto(ctx, id)
}

// Fetch tries to bring a photo of a partner's entry to this node. It does nothing for other entries.
func (n *Node) Fetch(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) {
	n.upstream.Fetch(ctx, e, id)
}

// Attach stores the attachment of a referral on this node; see [referral.Service.Attach].
func (n *Node) Attach(a *watchlist.Attachment) error { return n.referrals.Attach(a) }

// Attachment returns the attachment of a record from whichever member holds it; see [referral.Service.Attachment].
func (n *Node) Attachment(ctx context.Context, a *watchlist.Adjudication) (*watchlist.Attachment, watchlist.AttachmentState, error) {
	return n.referrals.Attachment(ctx, a)
}

// CorrectTraveller stores the second line's correction of a referred traveller; see [referral.Service.Correct].
func (n *Node) CorrectTraveller(ctx context.Context, a *watchlist.Adjudication, c watchlist.Correction) error {
	return n.referrals.Correct(ctx, a, c)
}

// LocalRecords returns the second line's records as this node knows them, with what is still in its outbox.
func (n *Node) LocalRecords() *localrecords.View { return n.records }

// Referrals returns what became of an account's referrals; see [referral.Service.Referrals].
func (n *Node) Referrals(ctx context.Context, q watchlist.ReferralQuery) (list []watchlist.Referral, current bool, err error) {
	return n.referrals.Referrals(ctx, q)
}

// ListDue returns what EraseEnded would erase now.
func (n *Node) ListDue() (command.Erase, error) {
	due, _, err := n.retention.ListDue()
	return due, err
}

// EraseEnded erases the records that ended Config.Retention ago or earlier; see [upkeep.Retention.EraseEnded].
func (n *Node) EraseEnded(ctx context.Context, actor, reason string, all bool) (erased int, err error) {
	return n.retention.EraseEnded(ctx, actor, reason, all)
}

// Horizon returns the raft index up to which erased records have left this node; see [upkeep.Retention.Watermark].
func (n *Node) Horizon() uint64 { return n.retention.Watermark() }

// Keys reports the progress of the key rotations that concern this node.
func (n *Node) Keys() KeyStatus { return n.rotation.Keys() }

// RotateNodeKey begins to replace the key for what this node stores; see [upkeep.Rotation.RotateNodeKey].
func (n *Node) RotateNodeKey() error { return n.rotation.RotateNodeKey() }

// RotateClusterKey begins to replace the key that all members share; see [upkeep.Rotation.RotateClusterKey].
func (n *Node) RotateClusterKey(ctx context.Context) error { return n.rotation.RotateClusterKey(ctx) }

// RotateTLSKey begins to replace the key by which members know this node; see [upkeep.Rotation.RotateTLSKey].
func (n *Node) RotateTLSKey() error { return n.rotation.RotateTLSKey() }

// Authority reports the cluster's certificate authorities and the progress of their rotation.
func (n *Node) Authority() (AuthorityStatus, error) { return n.rotation.Authority() }

// Vouches reports whether the authority in force issued cert.
func (n *Node) Vouches(cert *x509.Certificate) bool { return n.rotation.Vouches(cert) }

// RotateAuthority begins to replace the cluster's authority; see [upkeep.Rotation.RotateAuthority].
func (n *Node) RotateAuthority(ctx context.Context, absent []watchlist.NodeID) error {
	return n.rotation.RotateAuthority(ctx, absent)
}

// DropAuthority ends the rotation of the authority; see [upkeep.Rotation.DropAuthority].
func (n *Node) DropAuthority(ctx context.Context) error { return n.rotation.DropAuthority(ctx) }

// DeriveKeys returns keys that only the cluster's members can compute; see [upkeep.Rotation.DeriveKeys].
func (n *Node) DeriveKeys(purpose string) ([][]byte, error) { return n.rotation.DeriveKeys(purpose) }

// WatchPosts gives the node the state that it reports as an edge post, and the contacts that it has as a home.
func (n *Node) WatchPosts(describe func() watchlist.PostState, listContacts func() ([]watchlist.PostContact, error)) {
	n.upstream.WatchPosts(upstream.PostWatch{Describe: describe, ListContacts: listContacts})
}

// GatherPostContacts asks the members for their contacts with edge posts; see [upstream.Service.GatherContacts].
func (n *Node) GatherPostContacts(ctx context.Context) []watchlist.PostContact {
	return n.upstream.GatherContacts(ctx)
}

// Now returns the time for expiry, sessions and audit events; see [clock.Service.Now].
func (n *Node) Now() time.Time { return n.clock.Now() }

// TrustedTime returns this node's time in Unix milliseconds, and whether others may go by it; see [clock.Service.TrustedTime].
func (n *Node) TrustedTime() (now int64, trusted bool) { return n.clock.TrustedTime() }

// ClockDoubt says whether this node's time is in doubt.
func (n *Node) ClockDoubt() watchlist.ClockDoubt { return n.clock.ClockDoubt() }

// CheckDay returns ErrOtherDate if ConfirmClock would.
func (n *Node) CheckDay(day watchlist.PartialDate) error {
	_, err := n.clock.MatchDay(day)
	return err
}

// ConfirmClock ends a doubt on an administrator's word that it is the given day; see [clock.Service.ConfirmClock].
func (n *Node) ConfirmClock(day watchlist.PartialDate) error { return n.clock.ConfirmClock(day) }

// ReadClockDoubt judges this machine's clock by the trusted time noted in cfg.DataDir, as a node that starts now would. It writes nothing.
func ReadClockDoubt(cfg Config) watchlist.ClockDoubt {
	return clock.ReadDoubt(datadir.Layout(cfg.DataDir), clock.Machine{
		Now: time.Now, Uptime: uptime, Boot: clock.ReadBootID(),
		MaxDowntime: cmp.Or(cfg.MaxDowntime, defaultMaxDowntime), MaxClockJump: cmp.Or(cfg.MaxClockJump, maxIdleTime),
	})
}

// NewToken makes a secret that lets one node join with the given role; see [member.Service.NewToken].
func (n *Node) NewToken(ctx context.Context, role watchlist.NodeRole, ttl time.Duration) (string, error) {
	return n.members.NewToken(ctx, role, ttl)
}

// Promote makes a nonvoter a voter; see [member.Service.Promote].
func (n *Node) Promote(ctx context.Context, id watchlist.NodeID) error {
	return n.members.Promote(ctx, id)
}

// Remove takes a node out of the cluster; see [member.Service.Remove].
func (n *Node) Remove(ctx context.Context, id watchlist.NodeID) error {
	return n.members.Remove(ctx, id)
}

// PrepareRemoval has a member hand its travellers over before Remove; see [referral.Removals.Prepare].
func (n *Node) PrepareRemoval(
	ctx context.Context, id watchlist.NodeID,
) (awaitErasure func(context.Context) watchlist.TravellerErasure, _ error) {
	return n.removals.Prepare(ctx, id)
}

// TransferLeadership makes the voter to the leader, or any other voter for ""; see [member.Service.TransferLeadership].
func (n *Node) TransferLeadership(ctx context.Context, to watchlist.NodeID) error {
	return n.members.TransferLeadership(ctx, to)
}

// IsExpelled reports whether the members refuse this node, or its home has reported this post as stolen.
func (n *Node) IsExpelled() bool {
	home := n.Home()
	return n.members.IsRefused() && !n.connected() || home != nil && home.Stolen
}

// Remake is closed when the node has found its registry damaged and can make it anew. Call
// Shutdown then, which sets it aside, and Open with new indexes. Until then the node answers
// with what verifies.
func (n *Node) Remake() <-chan struct{} { return n.quarantine.RebuildRequested() }

// LogSetAside reports whether the node in the data folder dir is without its raft log until it
// has got the state of the others.
func LogSetAside(dir string) bool { return datadir.Layout(dir).Quarantined(datadir.Layout(dir).Raft()) }

// RejoinAdvice says what to do about an error of Open that means that the node's
// data can't be trusted any more and that it can't repair them, "" for others.
func RejoinAdvice(err error) string { return repair.RejoinAdvice(err) }

// Travellers gives a backup the attachments of hits.
func (n *Node) Travellers() referral.Exporter { return n.referrals.Export }
