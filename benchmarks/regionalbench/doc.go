// Package regionalbench measures what partner countries are promised: how soon a
// withdrawal and an addition of one are on every node of the others, and what happens after
// 30 days without a link.
//
// Three countries are clusters of real processes with authorities of their own. Each lives in a
// network namespace, which needs root, and the links between them are virtual cables with a rate. All
// share one machine. Entries are made up and marked as specimen.
//
// Its Go benchmarks measure what many edge posts and years of history cost a country. Run them with make bench-country.
//
// make bench-lists measures long lists: the time to export and read one, and to start a node that holds one.
//
// make bench-post counts the bytes on an edge post's link.
package regionalbench
