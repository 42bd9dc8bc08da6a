package regionalbench

import (
	"bytes"
	"flag"
	"fmt"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

var restartDocuments = flag.Int("restart-documents", 1_000_000, "the reported documents in BenchmarkRestart")

// BenchmarkRestart measures the time from a node's start until it finds the last of its stolen passports, and its memory then.
func BenchmarkRestart(b *testing.B) {
	c := &homeCountry{b: b, home: startCluster(b, clustertest.Options{Nodes: 1})}
	requests := (*restartDocuments + DocumentLines - 1) / DocumentLines
	must(b, eval.RunQueue(4, requests, func(i int) error {
		return c.importDocuments(i*DocumentLines, min((i+1)*DocumentLines, *restartDocuments))
	}))
	passport := map[string]any{"type": "passport", "issuer": "SEN", "number": benchmarks.MakePassportNumber(*restartDocuments - 1)}
	search := map[string]any{"purpose": "test", "reason": "benchmark", "documents": []any{passport}}
	b.ReportMetric(0, "ns/op")
	for range 2 {
		must(b, c.home.Stop(0))
		began := time.Now()
		must(b, c.home.Restart(b.Context(), 0))
		var lead []byte
		c.call(c.home, "POST", "/v1/match", search, &lead)
		if !bytes.Contains(lead, fmt.Appendf(nil, `"PV %d"`, *restartDocuments-1)) {
			b.Fatalf("the last passport is not found:\n%s", lead)
		}
		measureMachine(b, c.home, fmt.Sprintf("a node that has found it after %.1f s", time.Since(began).Seconds()))
	}
}
