// Command bench measures one area and writes benchmarks/out/AREA.json and the
// area's page in docs/benchmarks.
package main
