// Package stop keeps the attachments of referrals, and tells officers what became of theirs. Fill in a Service, call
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
//
// The code in local*.go gives a node its own view of the second line's records, so that a crossing can finish a case alone.
//
// Make a LocalRecords, feed its Backlog from the outbox, and read records from it instead of the registry. The view is the stored records
// with this node's outbox applied to them by the rules of the life cycle.
//
// A member's stored records are the replicated ones. An edge post's are copies of its own records at home, which it keeps in one sealed
// file. They stay out of the post's log, whose index would tell an officer of a discreet alert.
//
// The code in outbox*.go delivers the findings in a node's audit log to the cluster. Create an Outbox with NewOutbox, give it to the API as
// its auditor, and keep Run running in a goroutine.
//
// A finding is a discreet alert, or a verdict or measure that the node took without the cluster. The audit log is the only queue: a finding
// is durable before the officer gets an answer, and a restart loses nothing.
//
// An officer who watches the raft index must not learn that a search found somebody. So after every search, with or without findings, the
// outbox proposes one command, at a steady pace, that records how far the log was processed. An edge post sends its findings to the home
// cluster instead, which may take weeks, and its own index advances at the same pace meanwhile.
package stop
