// Package list follows this country's own entries. Use DeadlineCounter for those that end or are due for review soon, and Imports
// for what an import must know of them: successors, references, batches and who was taken off.
//
// The code in provisional*.go keeps the entries that a node took while it had no quorum: one sealed file each, beside the replicated state
// and never in it. They match on this node alone, and every answer says so, until a person takes them into the list or drops them, or their
// time is over.
package list
