package offline

import (
	"maps"
	"slices"
)

// FindingCode names a kind of finding; programs may rely on it.
type FindingCode string

// The codes; Explain tells their meaning.
const (
	KeyUnreadable   FindingCode = "key-unreadable"
	KeyRights       FindingCode = "key-rights"
	FolderRights    FindingCode = "folder-rights"
	ConfigRights    FindingCode = "config-rights"
	IdentityDamaged FindingCode = "identity-damaged"
	IdentityForeign FindingCode = "identity-foreign"
	IdentityRemoved FindingCode = "identity-removed"
	Leftover        FindingCode = "leftover"
	StrangeFile     FindingCode = "strange-file"
	SetAside        FindingCode = "set-aside"

	LogMeta     FindingCode = "log-meta"
	LogSegment  FindingCode = "log-segment"
	LogGap      FindingCode = "log-gap"
	LogEntry    FindingCode = "log-entry"
	LogCommand  FindingCode = "log-command"
	LogNewer    FindingCode = "log-newer"
	LogShort    FindingCode = "log-short"
	LogTorn     FindingCode = "log-torn"
	LogBit      FindingCode = "log-bit"
	VoteDamaged FindingCode = "vote-damaged"
	// VoteRepaired: the next start puts it right.
	VoteRepaired FindingCode = "vote-repaired"

	SnapshotDamaged FindingCode = "snapshot-damaged"
	SnapshotNewer   FindingCode = "snapshot-newer"
	SnapshotMissing FindingCode = "snapshot-missing"

	RegistryPages   FindingCode = "registry-pages"
	RegistryMeta    FindingCode = "registry-meta"
	RegistryDamaged FindingCode = "registry-damaged"
	RegistryMissing FindingCode = "registry-missing"
	RegistryNewer   FindingCode = "registry-newer"
	RegistryValue   FindingCode = "registry-value"
	RegistryRecord  FindingCode = "registry-record"
	RegistryHash    FindingCode = "registry-hash"
	RegistryNotes   FindingCode = "registry-notes"
	RegistryHistory FindingCode = "registry-history"
	RegistryReplay  FindingCode = "registry-replay"
	ReplaySkipped   FindingCode = "replay-skipped"

	BlobDamaged FindingCode = "blob-damaged"
	BlobMissing FindingCode = "blob-missing"
	BlobAbsent  FindingCode = "blob-absent"
	BlobOrphan  FindingCode = "blob-orphan"
	CopyDamaged FindingCode = "photo-copy-damaged"

	AuditDamaged     FindingCode = "audit-damaged"
	AuditCopyDamaged FindingCode = "audit-copy-damaged"
	AuditMissing     FindingCode = "audit-missing"
	AuditHead        FindingCode = "audit-head"
	AuditTorn        FindingCode = "audit-torn"

	ProvisionalDamaged FindingCode = "provisional-damaged"

	GalleryDamaged FindingCode = "gallery-damaged"
	GalleryDiffers FindingCode = "gallery-differs"
	GalleryUnused  FindingCode = "gallery-unused"
)

// kind is what there is to say about a code.
type kind struct {
	level       FindingLevel
	meaning, do string
}

const (
	doReplace = "Keep a copy of the folder: its last audit events may be nowhere else. If other voters are healthy: remove this node " +
		"('vigie cluster remove'), empty the folder and join again. For an edge post, run 'vigie cluster post replace' at its home. " +
		"Else save what a sound registry holds ('vigie backup') and restore " +
		"that, or an earlier backup. Check the disk (smartctl, kernel log)."
	doAnew   = "Start the node: it makes the registry anew from snapshot and log. If it refuses to start: " + doReplace
	doRepair = "Start the node: where there are other voters it sets a log aside that it can't trust, and gets their state. " +
		"An edge post makes a new one. If it refuses to start, or this finding stays: " + doReplace
	doRejoin = "Keep a copy of the folder: its last audit events may be nowhere else. " +
		"To use the machine again, empty the folder and join."
	doNothing  = ""
	doSnapshot = "Leave it where it is and start the node: some minutes later it has made a new snapshot and removed this one. A node that lacks the log before it can't catch up from here until then. If this one can't do without it, it refuses to start and says what to do. Check the disk."
)

var catalogue = map[FindingCode]kind{
	KeyUnreadable:   {Damage, "A key file is no Tink keyset, or not the one this folder was sealed with.", "Put the right key file back from where you keep a copy; without it the data can't be read."},
	KeyRights:       {Damage, "Others on this machine can read or change a key; the node refuses to start with it.", "chmod 600 on the file; if others had accounts here, treat the key as known to them."},
	FolderRights:    {Damage, "Others on this machine can enter the data folder.", "chmod 700 on it."},
	ConfigRights:    {Damage, "Others on this machine can change the configuration, which names keys and ports.", "chmod go-w on it."},
	IdentityDamaged: {Damage, "The node's identity (ids, certificate, key, authority) is damaged or not whole.", doReplace},
	IdentityForeign: {Damage, "The identity is not of the cluster or member that the registry knows: parts of two folders were mixed.", doReplace},
	IdentityRemoved: {Note, "The cluster has removed this node, so it takes no part any more.", doRejoin},
	Leftover:        {Note, "What a crash or an interrupted step left; the node removes it or takes it up at its next start.", doNothing},
	StrangeFile:     {Note, "A file that vigie does not make.", "Look at what it is; nothing reads it."},
	SetAside:        {Damage, "The node has found this damaged, and has not finished making it anew.", "Start the node, and have the other voters run: it goes on by itself, and deletes this in the end. Check the disk."},

	LogMeta: {Damage, "The list of log files (wal-meta.db) is damaged.", doRepair},
	LogSegment: {
		Damage, "A file of the raft log is missing or damaged. The node may start all the same, without the entries behind the damage, " +
			"and it may have acknowledged those.", doRepair,
	},
	LogGap: {Damage, "Raft indexes are missing between two log files, or between snapshot and log.", doRepair},
	LogEntry: {
		Damage, "A log entry has a sound checksum and a content that can't be: wrong index, falling term, or no raft entry.", doRepair,
	},
	LogCommand: {Damage, "A command in the log does not open or decode: the node would stop at it.", doReplace},
	LogNewer: {
		Damage, "The log holds a command of a newer version: this one would stop at it.",
		"Run the version that wrote it; check the folder with that version.",
	},
	LogShort:     {Damage, "The log and the snapshots end before what the node has acknowledged or the registry has applied: entries are gone from the log. The node must not vote without them.", doRepair},
	LogBit:       {Note, "A bit of the raft log has changed where no entry lies: all entries are as they were stored, and the node reads them.", "Check the disk (smartctl, kernel log)."},
	LogTorn:      {Note, "Bytes behind the last whole batch of the log: a write that was cut by a crash before it was acknowledged.", doNothing},
	VoteDamaged:  {Damage, "The node's term or vote is damaged or lies behind its log: it could vote twice in one term.", doReplace},
	VoteRepaired: {Note, "The node's term or vote is damaged. Their copy is sound, and the next start puts them right by it.", "Check the disk (smartctl, kernel log)."},

	SnapshotDamaged: {Damage, "A snapshot does not read back to the state that it was taken of.", doSnapshot},
	SnapshotNewer:   {Damage, "A snapshot was written by a newer version.", "Run that version, and check the folder with it."},
	SnapshotMissing: {Damage, "The log begins late and no snapshot holds what comes before: a new node can't be brought up from here.", "Start the node; once it has made a snapshot ('vigie status'), check again. If it can't do without the one that is gone, it refuses to start and says what to do."},

	RegistryPages:   {Damage, "The registry's pages don't make a whole tree (flipped bits, a cut file, a lost write).", doAnew},
	RegistryMeta:    {Note, "One of the two head pages of a database file is not sound. A power cut leaves this, and the other one counts; a flipped bit looks the same.", "Check the disk if the machine had no power cut."},
	RegistryDamaged: {Damage, "The registry does not open.", doAnew},
	RegistryMissing: {Damage, "There is no registry; the node makes it anew from its snapshot and log.", "Start the node."},
	RegistryNewer:   {Damage, "The registry was written by a newer version.", "Run that version, and check the folder with it."},
	RegistryValue:   {Damage, "A sealed value does not open: its bytes changed, it was moved, or it has another key.", doAnew},
	RegistryRecord:  {Damage, "A value opens and is not the record that belongs there.", doAnew},
	RegistryHash:    {Damage, "The records don't add up to the stored state hash or counts: records were lost, added or changed.", doAnew},
	RegistryNotes:   {Note, "The notes of what was written when are damaged; derived indexes are rebuilt at the next start, which takes longer.", doNothing},
	RegistryHistory: {Damage, "The registry's last command is of another term than the log's at that index: two histories.", doReplace},
	RegistryReplay:  {Damage, "Snapshot and log, applied anew, give another state than the registry has at the same index.", "Keep a copy of the folder and report it: this is damage that all checksums miss, or a fault of the program. " + doReplace},
	ReplaySkipped:   {Note, "The state could not be computed anew from snapshot and log; the registry was checked by itself alone.", doNothing},

	BlobDamaged: {Damage, "A photo or calibration file is damaged. A running node fetches it from another one when it is asked for.", "If the node is alone, restore the file from a backup. Check the disk."},
	BlobMissing: {Damage, "A file that the registry refers to is not here, and there is no other node to fetch it from.", "Restore it from a backup of blobs/, or enrol the photo again."},
	BlobAbsent:  {Note, "Files that the registry refers to are not here yet; the node fetches them from other members, an edge post from its home when somebody wants to see them.", doNothing},
	CopyDamaged: {Note, "Small copies of listed photos are damaged. The edge post fetches them again after its start.", "Check the disk."},
	BlobOrphan:  {Note, "Files that nothing refers to any more. Photos are stored before their entry is, and are not deleted.", doNothing},

	AuditCopyDamaged: {
		Damage, "The copy of another machine's audit log is broken.",
		"Keep the folder, and start the node: it mends the copy from that machine or another voter, if they have the events.",
	},
	AuditDamaged: {Damage, "The audit chain is broken: events were changed, dropped, repeated or moved, or the disk damaged them.", "Keep the folder as it is: it is evidence. Other members hold the last count and hash of this node's log ('vigie status')."},
	AuditMissing: {Damage, "There is no audit log though the node has served.", "Keep the folder as it is, and find out who removed it."},
	AuditHead:    {Note, "One of the two slots of the audit head is not sound. A power cut leaves this; the other one counts.", doNothing},
	AuditTorn:    {Note, "Bytes behind the last event: an event that was never acknowledged.", doNothing},

	ProvisionalDamaged: {
		Damage, "An entry that this node took without a quorum can't be read.",
		"Start the node, which mends it from its mirror. If 'vigie status' names it still, write it again and remove the file. " +
			"Check the disk.",
	},

	GalleryDamaged: {Damage, "A file of the face gallery is damaged. It is a cache: the node builds it anew from the registry.", "Nothing for the list; but a disk that changes bytes here changes them elsewhere: check the disk."},
	GalleryDiffers: {Damage, "The face gallery's files hold other entries than the registry at the same index.", "Delete the gallery folder (it is built anew) and report it."},
	GalleryUnused:  {Note, "Files of the face gallery that the next start does not take over; it builds them anew.", doNothing},
}

// FindingCodes lists all codes, sorted.
func FindingCodes() []FindingCode { return slices.Sorted(maps.Keys(catalogue)) }

// ExplainFinding tells what a code means and what to do about it.
func ExplainFinding(c FindingCode) (level FindingLevel, meaning, do string) {
	k := catalogue[c]
	return k.level, k.meaning, k.do
}
