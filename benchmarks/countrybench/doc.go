// Package countrybench measures what many edge posts and years of history cost a country, on real nodes. Run it with make bench-country.
//
// The code in measures long lists: the time to export, read and plan one, and to start a node that holds one. It has only Go benchmarks,
// which 'make bench-lists' runs.
//
// The code in counts the bytes on an edge post's link. Run it with make bench-post.
package countrybench
