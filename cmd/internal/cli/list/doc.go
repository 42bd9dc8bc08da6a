// Package list builds the commands that maintain the watchlist: entry, provisional, document, import and names. Add
// the result of EntryCmd and its siblings to the root command. Every command talks to a node over HTTPS.
//
// The code in entryinput.go and journalfile.go makes an import safe to interrupt. A Journal beside the input remembers the batch and what
// is done. Together with entry ids and idempotency keys made from batch and line, running the same command again goes on where it stopped,
// and nothing is written twice. Package listfile reads the input.
//
// A Journal is safe for several goroutines.
package list
