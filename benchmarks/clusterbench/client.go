package clusterbench

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"vigie/benchmarks/internal/harness"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// patience is how long a client waits for one answer.
const patience = 10 * time.Second

// send asks a node with the administrator's key and gives status and body. key,
// when not "", is the idempotency key.
func send(ctx context.Context, c *clustertest.Cluster, node int, method, path string, body []byte, key string) (int, []byte, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	req := harness.Request{Method: method, URL: c.URL(node) + path, APIKey: c.Admin.Key, IdempotencyKey: key, Body: body}
	return req.Send(ctx, c.Client())
}

// must is send for what has to succeed, again while there is no leader; the answer is
// decoded into out, if any.
func must(ctx context.Context, c *clustertest.Cluster, node int, method, path string, body []byte, out any) error {
	key := rand.Text()
	status, b, err := send(ctx, c, node, method, path, body, key)
	for until := time.Now().Add(6 * patience); err == nil && status == http.StatusServiceUnavailable && time.Now().Before(until); {
		time.Sleep(patience / 100)
		status, b, err = send(ctx, c, node, method, path, body, key)
	}
	if err != nil {
		return err
	}
	if status/100 != 2 {
		return fmt.Errorf("%s: %s %s: %d %.300s", c.Name(node), method, path, status, b)
	}
	if out == nil {
		return nil
	}
	if err := json.Unmarshal(b, out); err != nil {
		return fmt.Errorf("decode the answer of %s: %w", c.Name(node), err)
	}
	return nil
}

// stored is the same entry as it stands in a command.
func stored(name string, template []float32, model string) watchlist.Entry {
	now := time.Now()
	e := watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", "0192f0c1-0000-7000-8000-000000000000"), Origin: watchlist.Origin{Country: "SEN", Authority: "Clustertest"},
		Category: watchlist.CategorySmuggler, Action: watchlist.ActionLocate, Status: watchlist.StatusActive, Specimen: true,
		Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: name}},
		LegalBasis: "specimen", Offence: "specimen", CaseReference: "BENCH",
		Issued: now.UnixMilli(), ReviewBy: now.AddDate(harness.ReviewAfter, 0, 0).UnixMilli(),
		ExpiresAt: now.AddDate(harness.ExpireAfter, 0, 0).UnixMilli(),
	}
	if template != nil {
		e.Faces = []watchlist.Face{{ID: "0192f0c1-0000-7000-8000-000000000000", Template: watchlist.EncodeTemplate(template), Model: model}}
	}
	return e
}
