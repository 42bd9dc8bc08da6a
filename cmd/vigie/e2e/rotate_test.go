//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cluster/registry"
	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// TestE2ERotateKeys replaces all keys that data is sealed with while officers search and an
// administrator writes: no request fails, the old keys are gone from every node, and open
// nothing that is there now.
func TestE2ERotateKeys(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	keys := func(i int, name string) string { return filepath.Join(c.Dir(i), "data", "keys", name+".key") }
	stolen := map[string]*seal.Key{}
	for i := range c.Len() {
		for _, name := range []string{"node", "cluster"} {
			k, err := seal.Load(keys(i, name))
			must(t, err)
			stolen[keys(i, name)] = k
		}
	}
	entries := demo.SpecimenEntries(400, time.Now())
	planted := map[string][]byte{}
	write := func(i int) error {
		e := entries[i]
		e.Names[0].Full = fmt.Sprintf("Wxoqrotate%05d Planted", i)
		planted[fmt.Sprint(i)] = []byte(fmt.Sprintf("Wxoqrotate%05d", i))
		r, err := patiently(t, c, i%c.Len(), "POST", "/v1/entries", mustJSON(t, list.EntryInput(&e)), "Idempotency-Key", fmt.Sprintf("e2e-rotate-%d", i))
		if err == nil && r.status != 201 {
			err = fmt.Errorf("%d %s", r.status, r.body)
		}
		return err
	}
	written := 0
	for ; written < 40; written++ {
		must(t, write(written))
	}

	load, stop := context.WithCancel(t.Context())
	defer stop()
	var searches atomic.Int64
	var wg sync.WaitGroup
	for i := range c.Len() {
		wg.Go(func() {
			for load.Err() == nil {
				r, err := request(t.Context(), c, i, "POST", "/v1/match", mustJSON(t, map[string]any{"names": []any{map[string]any{"full": "Wxoqrotate00007 Planted"}}, "purpose": "test", "reason": "rotation"}))
				if err != nil || r.status != 200 {
					t.Errorf("search at %s: %v %d %s", c.Name(i), err, r.status, r.body)
					return
				}
				searches.Add(1)
				time.Sleep(20 * time.Millisecond)
			}
		})
	}
	wg.Go(func() {
		for ; load.Err() == nil && written < len(entries); written++ {
			if err := write(written); err != nil {
				t.Errorf("write: %v", err)
				return
			}
			time.Sleep(100 * time.Millisecond)
		}
	})

	boss := newCLI(t, c)
	boss.ok("cluster", "rotate", "cluster", "--reason", "a test")
	boss.fails(exitUsage, "tls or authority", "cluster", "rotate")
	for i := range c.Len() {
		boss.ok("cluster", "rotate", "node", "--reason", "a test", "--server", c.URL(i))
	}
	for late := time.Now().Add(4 * time.Minute); ; time.Sleep(time.Second) {
		waits := ""
		for i := range c.Len() {
			var st client.DataKeys
			must(t, json.Unmarshal([]byte(boss.ok("cluster", "keys", "--json", "--server", c.URL(i))), &st))
			if st.Node.Resealing || st.Cluster.Retiring {
				waits += fmt.Sprintf("%s: %+v\n", c.Name(i), st)
			}
		}
		if waits == "" {
			break
		}
		if time.Now().After(late) {
			t.Fatalf("old keys are still there:\n%s", waits)
		}
	}
	stop()
	wg.Wait()
	t.Logf("%d searches and %d writes meanwhile", searches.Load(), written-40)

	for i := range c.Len() {
		must(t, c.Stop(i))
		dir := filepath.Join(c.Dir(i), "data")
		for _, name := range []string{"node", "cluster"} {
			k, err := seal.Load(keys(i, name))
			if err != nil || k.Len() != 1 || k.Name() == stolen[keys(i, name)].Name() {
				t.Errorf("%s: the %s key was not replaced: %v", c.Name(i), name, err)
			}
		}
		if s, err := registry.OpenReadOnly(filepath.Join(dir, "registry.db"), stolen[keys(i, "node")]); err == nil {
			t.Errorf("%s: the old key opens the registry", c.Name(i))
			_ = s.Close()
		}
		if found, err := clustertest.Find(dir, planted); err != nil || len(found.Found) > 0 {
			t.Errorf("%s: %v %v", c.Name(i), found.Found, err)
		}
		boss.ok("fsck", dir)
		must(t, c.Restart(t.Context(), i))
	}
	r := call(t, c, 0, "POST", "/v1/match", mustJSON(t, map[string]any{"names": []any{map[string]any{"full": "Wxoqrotate00007 Planted"}}, "purpose": "test", "reason": "rotation"}))
	var lead client.Lead
	if r.decode(t, &lead); len(lead.Candidates) == 0 {
		t.Errorf("after a restart: %d %s", r.status, r.body)
	}
}
