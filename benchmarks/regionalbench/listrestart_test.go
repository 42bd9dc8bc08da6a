//go:build linux

package regionalbench

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

var restartDocuments = flag.Int("restart-documents", 1_000_000, "the reported documents in BenchmarkRestart")

// BenchmarkRestart compares the time from a node's start until it finds a stolen passport with that of the last release.
// The release fills the node and runs first, because it cannot open a folder that a later program has upgraded.
func BenchmarkRestart(b *testing.B) {
	this, last := findBinaries(b)
	c, err := clustertest.Start(b.Context(), clustertest.Options{Binary: last, Dir: b.TempDir(), Nodes: 1, ReadyTimeout: 5 * time.Minute})
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	requests := (*restartDocuments + DocumentLines - 1) / DocumentLines
	err = eval.RunQueue(4, requests, func(i int) error {
		body := EncodeStolenPassports(i*DocumentLines, *restartDocuments)
		return benchmarks.CallPatiently(b.Context(), c, 0, http.MethodPost, "/v1/documents/imports/lost", body, nil)
	})
	if err != nil {
		b.Fatal(err)
	}
	before := measureRestarts(b, c)
	c.Install(0, this)
	compareCosts(b, measureRestarts(b, c), before)
}

// measureRestarts restarts the node twice, and adds up the costs.
func measureRestarts(b *testing.B, c *clustertest.Cluster) runCosts {
	passport := map[string]any{"type": "passport", "issuer": "SEN", "number": benchmarks.MakePassportNumber(*restartDocuments - 1)}
	search := map[string]any{"purpose": "test", "reason": "benchmark", "documents": []any{passport}}
	reference := fmt.Appendf(nil, `"PV %d"`, *restartDocuments-1)
	costs := runCosts{}
	for range 2 {
		must(b, c.Stop(0))
		began := time.Now()
		must(b, c.Restart(b.Context(), 0))
		var lead []byte
		err := benchmarks.CallPatiently(b.Context(), c, 0, http.MethodPost, "/v1/match", search, &lead)
		if err != nil || !bytes.Contains(lead, reference) {
			b.Fatalf("the last passport is not found: %v\n%s", err, lead)
		}
		node := nodeProcess{b, fmt.Sprint("/proc/", c.PID(0))}
		costs["clock-s"] += time.Since(began).Seconds()
		costs["cpu-s"] += node.readSeconds()
		costs["resident-MiB"] += node.readNumber("status", "VmRSS:", 0) / 1024
		costs["without-files-MiB"] += node.readNumber("status", "RssAnon:", 0) / 1024
	}
	return costs
}

// runCosts has the sums of the measures of a binary's two runs, by their units.
type runCosts map[string]float64

// compareCosts logs the mean costs of this binary and of the last release, and reports their ratios.
func compareCosts(b *testing.B, this, last runCosts) {
	b.ReportMetric(0, "ns/op")
	for _, unit := range slices.Sorted(maps.Keys(this)) {
		b.Logf("%s: %.1f, last release %.1f", unit, this[unit]/2, last[unit]/2)
		b.ReportMetric(this[unit]/last[unit], unit+"-ratio")
	}
}

// findBinaries returns copies of this tree's binary and of the last release.
func findBinaries(b *testing.B) (this, last string) {
	this, last = os.Getenv("VIGIE_BINARY"), os.Getenv("VIGIE_LAST_RELEASE")
	if this == "" || last == "" {
		b.Fatal("VIGIE_BINARY and VIGIE_LAST_RELEASE must name two binaries: use 'make bench-lists'")
	}
	return copyBinary(b, this), copyBinary(b, last)
}

// copyBinary returns a fresh copy of a binary, because how a file came into the page cache changes how much of it counts as resident.
func copyBinary(b *testing.B, path string) string {
	fresh := filepath.Join(b.TempDir(), "vigie")
	if out, err := exec.CommandContext(b.Context(), "cp", path, fresh).CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	return fresh
}

// nodeProcess reads a node's use of the machine from its folder in /proc.
type nodeProcess struct {
	b   *testing.B
	dir string
}

// readSeconds returns the user and system time, which proc(5) counts in hundredths of a second.
func (p nodeProcess) readSeconds() float64 {
	return (p.readNumber("stat", ") ", 11) + p.readNumber("stat", ") ", 12)) / 100
}

// readNumber returns the n-th word behind a mark in a file.
func (p nodeProcess) readNumber(file, mark string, n int) float64 {
	text, err := os.ReadFile(filepath.Join(p.dir, file))
	must(p.b, err)
	_, rest, _ := strings.Cut(string(text), mark)
	number, err := strconv.ParseFloat(strings.Fields(rest)[n], 64)
	must(p.b, err)
	return number
}
