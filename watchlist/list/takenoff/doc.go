// Package takenoff recognises the rows of persons whom an owner has taken off a list, without keeping their names.
//
// Call Digest for a withdrawn entry, put the result into an Index, and ask the index about each row that would make a new entry. The
// comparison is generous, so its result must only ever raise a question. DigestFound does the same for a reported document.
//
// Digests are stored by the state machine. A change to what is digested needs a new feature level, and must still find the old ones.
package takenoff
