//go:build linux

package regionalbench

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

var planRows = flag.Int("plan-rows", longList, "the rows of the list in BenchmarkPlan")

// runCosts has the sums of the measures of a binary's two runs, by their units.
type runCosts map[string]float64

// BenchmarkPlan compares the dry runs of a first and of a next edition with those of the last release. A ratio above 1 means that
// this binary takes more. The binaries run in the order ABBA, so that a changing load weighs on both.
func BenchmarkPlan(b *testing.B) {
	this, last := findBinaries(b)
	var file bytes.Buffer
	writeOfficeList(&file, *planRows)
	path := filepath.Join(b.TempDir(), "list.csv")
	if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
		b.Fatal(err)
	}
	sums := map[string]runCosts{this: {}, last: {}}
	for _, binary := range []string{last, this, this, last} {
		measurePlans(b, binary, path, sums[binary])
	}
	compareCosts(b, sums[this], sums[last])
}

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

// measurePlans starts a node, and adds the costs of a plan before and after the list is written.
func measurePlans(b *testing.B, binary, path string, costs runCosts) {
	dir := b.TempDir()
	c, err := clustertest.Start(b.Context(), clustertest.Options{Binary: binary, Dir: dir, Nodes: 1})
	must(b, err)
	defer c.Close()
	runImport := func(want string, flags ...string) *os.ProcessState {
		cmd := exec.CommandContext(b.Context(), binary, append([]string{
			"import", "file", path, "--context", filepath.Join(dir, "context.json"), "--source", "bench", "--set", "category=smuggler",
			"--set", "action=locate", "--set", "legal_basis=warrant", "--set", "offence=smuggling",
			"--set", fmt.Sprintf("expires_at=%d-12-31", time.Now().Year()+2),
		}, flags...)...)
		var out tail
		cmd.Stdout, cmd.Stderr = &out, &out
		if err := cmd.Run(); err != nil || !bytes.Contains(out, fmt.Appendf(nil, " %d %s", *planRows, want)) {
			b.Fatalf("%s: %v\n%s", binary, err, out)
		}
		return cmd.ProcessState
	}
	node := nodeProcess{b, fmt.Sprint("/proc/", c.PID(0))}
	measurePlan := func(name, want string) {
		node.resetPeak()
		began, used := time.Now(), node.readSeconds()
		state := runImport(want, "--dry-run")
		costs[name+"-clock-s"] += time.Since(began).Seconds()
		costs[name+"-cpu-s"] += (state.UserTime() + state.SystemTime()).Seconds() + node.readSeconds() - used
		costs[name+"-cli-MiB"] += float64(state.SysUsage().(*syscall.Rusage).Maxrss) / 1024
		costs[name+"-node-MiB"] += node.readNumber("status", "VmHWM:", 0) / 1024
	}
	measurePlan("first", "added")
	runImport("added")
	measurePlan("next", "unchanged")
}

// tail keeps the end of an output. A child's peak memory starts at its parent's, so the benchmark must stay small.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	all := append(*t, p...)
	*t = all[max(0, len(all)-4096):]
	return len(p), nil
}

// nodeProcess reads a node's use of the machine from its folder in /proc.
type nodeProcess struct {
	b   *testing.B
	dir string
}

func (p nodeProcess) resetPeak() {
	must(p.b, os.WriteFile(p.dir+"/clear_refs", []byte("5"), 0))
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
