//go:build linux

package regionalbench

import (
	"bytes"
	"flag"
	"fmt"
	"net/http"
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
	requests := (*restartDocuments + benchmarks.DocumentLines - 1) / benchmarks.DocumentLines
	err = eval.RunQueue(4, requests, func(i int) error {
		body := benchmarks.EncodeStolenPassports(i*benchmarks.DocumentLines, *restartDocuments)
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
