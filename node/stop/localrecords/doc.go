// Package localrecords gives a node its own view of the second line's records, so that a crossing can finish a case alone.
//
// Make a View, feed its Backlog from the outbox, and read records from it instead of the registry. The view is the stored records
// with this node's outbox applied to them by the rules of the life cycle.
//
// A member's stored records are the replicated ones. An edge post's are copies of its own records at home, which it keeps in one
// sealed file. They stay out of the post's log, whose index would tell an officer of a discreet alert.
package localrecords
