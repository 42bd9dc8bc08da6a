// Package columnkind tells by a column's values whether it holds document numbers or dates of birth. Call Guess for a column
// whose header was not understood: a list then asks about the column, and a manifest searches it. FindMentions finds such values in
// free text, so that every reader can report those that it has not used.
//
// The package is pure and safe for concurrent use.
package columnkind
