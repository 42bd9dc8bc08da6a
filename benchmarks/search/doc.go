// Package search measures the exact face search against FAISS or
// OpenBLAS, on real templates and on galleries drawn from their fitted model,
// and checks every answer against a float64 brute force.
//
// Contenders of one comparison take turns, pass by pass, so that a noisy moment
// of the machine hits all of them. The peer runs in a process of its own
// (benchmarks/peers) and times its own loop.
package search
