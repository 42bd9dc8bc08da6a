package benchmarks

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// Timeout is how long Send waits for an answer.
const Timeout = 10 * time.Second

// StartCluster starts a cluster in a new temporary folder. End it with RemoveCluster.
func StartCluster(ctx context.Context, opt clustertest.Options) (c *clustertest.Cluster, err error) {
	if opt.Dir, err = os.MkdirTemp("", "vigie-bench-"); err != nil {
		return nil, fmt.Errorf("make a folder: %w", err)
	}
	if c, err = clustertest.Start(ctx, opt); err != nil {
		return nil, errors.Join(fmt.Errorf("start the nodes: %w", err), os.RemoveAll(opt.Dir))
	}
	return c, nil
}

// RemoveCluster stops a cluster of StartCluster and removes its folder.
func RemoveCluster(c *clustertest.Cluster) error {
	return errors.Join(c.Close(), os.RemoveAll(filepath.Dir(c.Dir(0))))
}

// ListNodes returns the numbers of a cluster's nodes.
func ListNodes(c *clustertest.Cluster) (nodes []int) {
	for i := range c.Len() {
		nodes = append(nodes, i)
	}
	return nodes
}

// Send asks a node with the administrator's key and returns status and body. The idempotency key may be empty.
func Send(ctx context.Context, c *clustertest.Cluster, node int, method, path string, body []byte, key string) (int, []byte, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	return Request{Method: method, URL: c.URL(node) + path, APIKey: c.Admin.Key, IdempotencyKey: key, Body: body}.Send(ctx, c.Client())
}

// Call is Request.Call to a node with the administrator's key.
func Call(ctx context.Context, c *clustertest.Cluster, node int, method, path string, in, out any) error {
	return Request{Method: method, URL: c.URL(node) + path, APIKey: c.Admin.Key}.Call(ctx, c.Client(), in, out)
}

// CallPatiently is Call, repeated for up to two minutes while the node answers 503, as it does without a leader.
// A write keeps one idempotency key.
func CallPatiently(ctx context.Context, c *clustertest.Cluster, node int, method, path string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	req := Request{Method: method, URL: c.URL(node) + path, APIKey: c.Admin.Key}
	if method != http.MethodGet && path != "/v1/match" {
		req.IdempotencyKey = rand.Text()
	}
	for {
		err := req.Call(ctx, c.Client(), in, out)
		if !HasStatus(err, http.StatusServiceUnavailable) || eval.Sleep(ctx, 100*time.Millisecond) != nil {
			return err
		}
	}
}

// ListedEntry is what the benchmarks read of an entry in a listing.
type ListedEntry struct {
	ID    string
	Names []struct{ Full string }
}

// ListEntries reads all pages of a node's entries.
func ListEntries(ctx context.Context, c *clustertest.Cluster, node int, query string) (all []ListedEntry, err error) {
	for cursor := ""; ; {
		var page struct {
			Items []ListedEntry
			Next  string
		}
		err := Call(ctx, c, node, http.MethodGet, "/v1/entries?"+query+cursor, nil, &page)
		all = append(all, page.Items...)
		if err != nil || page.Next == "" {
			return all, err
		}
		cursor = "&cursor=" + url.QueryEscape(page.Next)
	}
}

// AwaitTextIndex waits until the first node is not building its text index, which would take a core from a measurement.
func AwaitTextIndex(ctx context.Context, c *clustertest.Cluster) error {
	return eval.Poll(ctx, time.Second, func() (bool, error) {
		var status struct{ Text struct{ State string } }
		err := Call(ctx, c, 0, http.MethodGet, "/v1/cluster", nil, &status)
		return status.Text.State == "ready", err
	})
}

// Import imports n entries as one batch through the first node, and returns their ids. It calls entry from one goroutine, in order.
func Import(ctx context.Context, c *clustertest.Cluster, batch string, n int, entry func(i int) map[string]any) (ids []string, _ error) {
	for first := 0; first < n; first += ImportLines {
		var out struct {
			Rejected int
			Results  []ListedEntry
		}
		body := EncodeImport(first, n, entry)
		if err := CallPatiently(ctx, c, 0, http.MethodPost, "/v1/imports/"+batch+"/entries", body, &out); err != nil {
			return nil, err
		}
		if out.Rejected > 0 {
			return nil, fmt.Errorf("%d lines were rejected", out.Rejected)
		}
		for _, result := range out.Results {
			ids = append(ids, result.ID)
		}
	}
	return ids, nil
}
