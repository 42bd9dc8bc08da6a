// Package countrybench measures what many edge posts and years of history cost a country, on real nodes. Run it with make bench-country.
//
// make bench-lists measures long lists: the time to export, read and plan one, and to start a node that holds one.
//
// make bench-post counts the bytes on an edge post's link.
package countrybench
