// Package list builds the commands that maintain the watchlist: entry, provisional, document, import and names. Add
// the result of EntryCmd and its siblings to the root command. Every command talks to a node over HTTPS.
package list
