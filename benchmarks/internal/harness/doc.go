// Package harness holds what several benchmarks need: requests to a node, waiting, work on all cores and reading of data.
package harness
