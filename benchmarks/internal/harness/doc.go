// Package harness holds what several benchmarks need: temporary clusters, requests to a node, waiting, concurrent work,
// reading of data and small computations.
package harness
