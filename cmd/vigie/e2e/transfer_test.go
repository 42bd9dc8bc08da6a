//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// TestE2ETransfer: a new node behind 512 kbit/s gets the list although the link is cut
// five times, and no cut costs more than 256 KiB.
func TestE2ETransfer(t *testing.T) {
	t.Parallel()
	const cuts, most = 5, 256 << 10
	l := clustertest.NewLink(t)
	set := map[string]string{"advertise.cluster": l.Addr(), "faces.second.recipe": ""}
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: set})
	delete(set, "advertise.cluster") // the others are reached directly
	l.LeadTo(c.ClusterAddr(0))
	importList(t, c, 2600)

	join := func() (bytes int, took time.Duration) {
		t.Helper()
		node, err := c.Admit(t.Context(), "nonvoter")
		must(t, err)
		before, begin := l.CountDownward(), time.Now()
		must(t, c.Restart(t.Context(), node))
		if _, err := c.Converge(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		took = time.Since(begin)
		if log := string(readFile(t, c.LogFile(node))); !strings.Contains(log, "event=transfer_done") {
			t.Errorf("the list did not come in pieces:\n%s", log)
		}
		c.Kill9(node) // or the next one would fetch from it
		return l.CountDownward() - before, took
	}
	whole, quick := join()
	l.Slow(512_000/8, cuts, whole/(cuts+1))
	bytes, took := join()
	t.Logf("%d bytes in %v without cuts, %d in %v with %d cuts: %d more per cut",
		whole, quick, bytes, took, l.CountBreaks(), (bytes-whole)/cuts)
	if l.CountBreaks() != cuts || whole < 1<<20 {
		t.Errorf("%d cuts of %d, %d bytes in all: that shows nothing", l.CountBreaks(), cuts, whole)
	}
	if bytes-whole > cuts*most {
		t.Errorf("%d bytes were sent again, %d are allowed", bytes-whole, cuts*most)
	}
}

// importList imports made-up entries with templates, which don't compress.
func importList(t *testing.T, c *clustertest.Cluster, n int) {
	t.Helper()
	cal, err := models.DefaultCalibration()
	must(t, err)
	draw, err := eval.NewTemplates(cal, 1)
	must(t, err)
	now := time.Now().UTC()
	for at := 0; at < n; at += 200 {
		var lines []map[string]any
		for i := at; i < at+200; i++ {
			lines = append(lines, map[string]any{"line": i + 1, "entry": map[string]any{
				"category": "smuggler", "action": "locate", "specimen": true, "names": []map[string]any{{"kind": "primary", "full": fmt.Sprintf("Specimen Nummer%d", i)}},
				"legal_basis": "specimen", "offence": "specimen", "case_reference": "TEST",
				"issued": now.Format(time.RFC3339), "review_by": now.AddDate(1, 0, 0).Format(time.RFC3339), "expires_at": now.AddDate(3, 0, 0).Format(time.RFC3339),
				"faces": []map[string]any{{"template": map[string]any{"values": draw.Draw(), "model": cal.Model()}}},
			}})
		}
		r := call(t, c, 0, "POST", "/v1/imports/transfer/entries", mustJSON(t, map[string]any{"label": "transfer", "lines": lines}), "Idempotency-Key", fmt.Sprintf("transfer-test-%06d", at))
		if r.status != 200 || !strings.Contains(string(r.body), `"rejected":0`) {
			t.Fatalf("import: %d %.300s", r.status, r.body)
		}
	}
}
