// Package benchmarks measures speed and accuracy and writes down what it found:
// JSON under benchmarks/out and a page per area in docs/benchmarks, with
// machine, commit and counts. Nothing in it is part of the product, and no test
// depends on a time.
//
// Times are wall-clock times of one run on one machine; a ratio compares two
// things measured in the same run.
//
// The code in cluster.go, link.go and request.go holds what several benchmarks need: temporary clusters and requests to a node.
//
// The files named width… measure what work costs on a short and on a long list, in processor time and memory of real processes. They
// read /proc, so they need Linux. make bench-width runs them from cmd/internal/cli/regiontest, which has a request for every operation.
package benchmarks
