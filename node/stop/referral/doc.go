// Package referral keeps the attachments of referrals, and tells officers what became of theirs. Fill in a Service, call
// Register, and keep Run running in a goroutine.
//
// An attachment is the photo and data of a referred traveller. It is one sealed file on one node, outside the raft log,
// the registry, the blobs and the audit log, so that deleting the file erases it. Other members fetch it for each look
// and store nothing, unless it is a hit's: that is copied to every voter.
// An edge post also sends its files to its home, and keeps its own while the traveller may be there.
//
// All referred records of a stop show the file, and it stays as long as one of them needs it.
// Each node applies that rule to its own files by its own
// clock, so a node that is cut off erases them after 72 hours too. Removals takes the files off a node that leaves the cluster.
package referral
