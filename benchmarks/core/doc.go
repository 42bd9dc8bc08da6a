// Package core measures the time from a photo to its answer on a real node, beside go-face.
//
// Its Go benchmarks measure a node under load and after a kill, and on processors with fewer instruction sets. Run them with
// make bench-load and make bench-kernels.
package core
