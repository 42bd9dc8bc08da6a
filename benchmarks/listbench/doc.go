// Package listbench measures how the time to export and to read a list grows with its length. It holds only a Go
// benchmark, which 'make bench-lists' runs.
package listbench
