// Package registry is the authoritative store of one node: entries, accounts,
// members and what applying commands needs to remember.
//
// It is one bbolt file. Every value is sealed with the node's key and bound to
// its bucket and key; keys that could tell something of a person are replaced
// by a keyed hash, so a stolen file yields entry ids and nothing else.
// The applied raft index, its term and the state hash are written in the same
// transaction as the changes of the commands up to that index.
//
// Any goroutine may read at any time, also while a restored state replaces the
// file; Update and Replace belong to the state machine alone. DESIGN.md tells
// why the package is shaped like this.
//
// The code in changeset.go describes what some commands would change, as the state machine has worked it out in a draft. The cluster makes
// a ChangeSet, and the API counts its cost.
//
// The code in pagewalk.go checks the pages of a bbolt file. Call WalkPages before bbolt opens a file that may be damaged: bbolt has no
// checksums, and a wrong number in a page ends the process or hides records.
package registry
