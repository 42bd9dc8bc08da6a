// Package text is the full-text index of entries: of every status and in every
// field that people write in, for administrators who look for a case, a document or
// a remark. It takes no part in matching.
//
// It is built on bleve, in memory alone: a stolen disk must yield nothing. The index
// gives ids and the names of the fields that matched; entries are read from the
// registry. Index follows the registry: the goroutine that applies raft commands
// only notes which entries changed, another reads and indexes them. That costs about
// as much CPU as the write itself, so it mostly rests during an import. The index must
// never delay matching or a start.
//
// A node builds the index at its first search by text, so a post never pays for it.
// Meanwhile a search by plain words is answered from the names and case references that
// are in memory anyway, and marked incomplete. If that finds nothing it waits, since an
// empty answer would be read as "nobody".
//
// Words are folded but not stemmed, because three languages share one text and fuzzy
// matching covers most plurals.
//
// A panic of bleve becomes an error, and no error holds a word of a query or of an
// entry.
package text
