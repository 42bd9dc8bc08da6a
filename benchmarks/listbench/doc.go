// Package listbench measures long lists: the time to export, read and plan one, and to start a node that holds one. It has only Go
// benchmarks, which 'make bench-lists' runs.
package listbench
