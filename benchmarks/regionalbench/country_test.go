package regionalbench

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval"
)

var (
	entryCount    = flag.Int("entries", 20_000, "the entries of the list")
	documentCount = flag.Int("documents", 50_000, "the lost documents")
	accountCount  = flag.Int("accounts", 1500, "the accounts")
)

var must = testkit.Must

// homeCountry is a home of three voters with a made-up list.
type homeCountry struct {
	b    *testing.B
	home *clustertest.Cluster
	// names are those of the entries.
	names []string
}

func startCluster(b *testing.B, opt clustertest.Options) *clustertest.Cluster {
	opt.Binary = os.Getenv("VIGIE_BINARY")
	if opt.Binary == "" {
		b.Fatal("VIGIE_BINARY names no program: run make bench-country or bench-lists")
	}
	opt.ReadyTimeout = 15 * time.Minute // A start reads all events that were filled in, and a backup copies them.
	c, err := benchmarks.StartCluster(b.Context(), opt)
	must(b, err)
	b.Cleanup(func() { must(b, benchmarks.RemoveCluster(c)) })
	return c
}

// startCountry starts the home, and imports the entries and documents.
func startCountry(b *testing.B) *homeCountry {
	// All machines share this one's cores, so the voters get the timeouts of a regional link.
	settings := map[string]string{"link.profile": "regional"}
	c := &homeCountry{b: b, home: startCluster(b, clustertest.Options{Nodes: 3, Partners: true, Set: settings})}
	c.importEntries(*entryCount)
	must(b, c.importDocuments(0, *documentCount))
	b.ReportMetric(0, "ns/op")
	return c
}

func (c *homeCountry) call(at *clustertest.Cluster, method, path string, in, out any) {
	c.b.Helper()
	must(c.b, benchmarks.CallPatiently(c.b.Context(), at, 0, method, path, in, out))
}

func (c *homeCountry) importLines(path string, body any) error {
	var out struct{ Rejected int }
	if err := benchmarks.CallPatiently(c.b.Context(), c.home, 0, "POST", path, body, &out); err != nil {
		return err
	}
	if out.Rejected > 0 {
		return fmt.Errorf("%s has rejected %d lines", path, out.Rejected)
	}
	return nil
}

// importDocuments reports the passports with the numbers from first up to end as stolen.
func (c *homeCountry) importDocuments(first, end int) error {
	for at := first; at < end; at += DocumentLines {
		if err := c.importLines("/v1/documents/imports/lost", EncodeStolenPassports(at, end)); err != nil {
			return err
		}
	}
	return nil
}

func namePost(n int) string { return fmt.Sprintf("post%02d", n) }

// importStaff spreads the accounts over so many posts. The first of each post is its supervisor.
func (c *homeCountry) importStaff(posts int) {
	sheet := bytes.NewBufferString("Login,Role,Post\n")
	for n := range *accountCount {
		role := "officer"
		if n < posts {
			role = "supervisor"
		}
		fmt.Fprintf(sheet, "agent%04d,%s,%s\n", n, role, namePost(n%posts))
	}
	path := filepath.Join(c.b.TempDir(), "staff.csv")
	must(c.b, os.WriteFile(path, sheet.Bytes(), 0o600))
	args := []string{"user", "import", path, "--yes"}
	for n := range posts {
		args = append(args, "--new-post", namePost(n))
	}
	must(c.b, c.home.Run(c.b.Context(), nil, args...))
}

// reportAtMost reports a figure, and fails the benchmark if it is above its goal.
func reportAtMost(b *testing.B, value, goal float64, unit string) {
	b.Logf("%s: %.2f, goal at most %g", unit, value, goal)
	b.ReportMetric(value, unit)
	if value > goal {
		b.Errorf("%s misses its goal", unit)
	}
}

func (c *homeCountry) importEntries(count int) {
	c.names = eval.Names(1, count)
	for at := 0; at < count; at += benchmarks.ImportLines {
		body := benchmarks.EncodeImport(at, count, func(i int) map[string]any { return benchmarks.MakeEntry(c.names[i], nil, "") })
		must(c.b, c.importLines("/v1/imports/country/entries", body))
	}
}
