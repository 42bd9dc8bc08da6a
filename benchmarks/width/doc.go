// Package width measures what work costs on a short and on a long list, in processor time and memory of real processes.
//
// A Country is a home with a made-up list, an edge post and a courier partner. Country.Measure counts what one step causes until the
// nodes are quiet again. Goals holds the work that has a goal, against the short list or against the last release.
//
// Run it with make bench-width. The benchmark itself is in cmd/internal/cli/regiontest, which has a request for every operation.
// It reads /proc, so it needs Linux.
package width
