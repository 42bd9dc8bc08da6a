//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// busy searches at some nodes and writes entries, until the function that it gives is called:
// that one waits, and tells how often. No request may fail; a write is asked again while a
// busy machine elects a leader, as clients do.
func busy(t *testing.T, c *clustertest.Cluster, nodes int, run string) (done func() (searches, writes int64)) {
	t.Helper()
	load, stop := context.WithCancel(t.Context())
	var searches, writes atomic.Int64
	var wg sync.WaitGroup
	name := "Wxoq" + run + " Planted"
	for i := range nodes {
		wg.Go(func() {
			for load.Err() == nil {
				r, err := request(t.Context(), c, i, "POST", "/v1/match", mustJSON(t, map[string]any{"names": []any{map[string]any{"full": name}}, "purpose": "test", "reason": "rotation"}))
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
		for i, e := range demo.SpecimenEntries(2000, time.Now()) {
			if load.Err() != nil {
				return
			}
			e.Names[0].Full, e.Documents = name, nil // each run enters the same people
			r, err := patiently(t, c, i%nodes, "POST", "/v1/entries", mustJSON(t, list.EntryInput(&e)), "Idempotency-Key", fmt.Sprintf("e2e-%s-%d", run, i))
			if err != nil || r.status != 201 {
				t.Errorf("write: %v %d %s", err, r.status, r.body)
				return
			}
			writes.Add(1)
			time.Sleep(100 * time.Millisecond)
		}
	})
	return func() (int64, int64) {
		defer wg.Wait()
		defer stop()
		until(t, patience, "a search and a write", func() bool { return t.Failed() || searches.Load() > 0 && writes.Load() > 0 })
		return searches.Load(), writes.Load()
	}
}

// TestE2ERotateAuthority replaces the nodes' TLS keys and the cluster's certificate authority
// while officers search and an administrator writes: no request fails, who holds it up is
// named, the old authority opens nothing afterwards, and a node that was away comes back.
func TestE2ERotateAuthority(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	boss := newCLI(t, c)
	late := newCLI(t, c)
	late.env["VIGIE_CONTEXT"] = filepath.Join(t.TempDir(), "context.json")
	writeFile(t, late.env["VIGIE_CONTEXT"], readFile(t, c.Admin.ContextFile))
	// A node that has not heard yet that the old authority has ended still shows its certificate,
	// which is refused once another node has told.
	keys := func(i int) (st client.DataKeys, refused string) {
		t.Helper()
		code, out, errs := boss.run(t.Context(), "", "cluster", "keys", "--json", "--server", c.URL(i))
		if code != exitOK {
			return st, errs
		}
		must(t, json.Unmarshal([]byte(out), &st))
		return st, ""
	}
	await := func(what string, nodes int, ok func(client.DataKeys) bool) {
		t.Helper()
		for late := time.Now().Add(4 * time.Minute); ; time.Sleep(500 * time.Millisecond) {
			waits := ""
			for i := range nodes {
				if st, refused := keys(i); refused != "" || !ok(st) {
					waits += fmt.Sprintf("%s: %s%+v %+v %v\n", c.Name(i), refused, st.Tls, st.Authority.Step, st.Authority.WaitsFor)
				}
			}
			if waits == "" {
				return
			}
			if time.Now().After(late) {
				t.Fatalf("%s:\n%s", what, waits)
			}
		}
	}
	step := func(want client.DataKeysAuthorityStep) func(client.DataKeys) bool {
		return func(st client.DataKeys) bool { return st.Authority.Step == want }
	}
	bundle := filepath.Join(t.TempDir(), "ca.pem")
	hand := func() { // the operator gives clients the certificates
		t.Helper()
		boss.ok("cluster", "keys", "--out", bundle)
		must(t, c.Trust(readFile(t, bundle)))
	}

	done := busy(t, c, 3, "keys")
	for i := range c.Len() {
		boss.ok("cluster", "rotate", "tls", "--reason", "a test", "--server", c.URL(i))
	}
	await("TLS keys are being replaced", 3, func(st client.DataKeys) bool { return !st.Tls.Replacing })
	boss.fails(exitFailure, "one certificate authority", "cluster", "rotate", "authority", "--finish", "--reason", "too early")
	boss.ok("cluster", "rotate", "authority", "--reason", "a test")
	await("members take the next authority", 3, step(client.DataKeysAuthorityStepReady))
	hand()
	st, _ := keys(0)
	checkNewAuthorityAlone(t, bundle, st.NextAuthority)
	boss.has(boss.ok("cluster", "rotate", "authority", "--finish", "--reason", "all clients have it"), "counts no more")
	await("the old authority is still there", 3, step(client.DataKeysAuthorityStepSettled))
	searches, writes := done()
	t.Logf("%d searches and %d writes meanwhile", searches, writes)
	late.fails(exitFailure, "vigie cluster keys --out", "status")
	hand()

	// One node is away while it happens again.
	must(t, c.Stop(2))
	done = busy(t, c, 2, "away")
	boss.ok("cluster", "rotate", "authority", "--reason", "a test")
	await("nobody is waited for", 2, func(st client.DataKeys) bool {
		return st.Authority.Step == client.DataKeysAuthorityStepAccepting && len(st.Authority.WaitsFor) == 1 && st.Authority.WaitsFor[0] == c.Name(2)
	})
	boss.has(boss.ok("status"), "AUTHORITY IS BEING REPLACED, and waits for "+c.Name(2))
	boss.fails(exitFailure, "still being replaced", "cluster", "rotate", "authority", "--finish", "--reason", "too early")
	boss.ok("cluster", "rotate", "authority", "--without", c.Name(2), "--reason", "its link is cut")
	await("members take the next authority", 2, step(client.DataKeysAuthorityStepReady))
	hand()
	boss.ok("cluster", "rotate", "authority", "--finish", "--reason", "all clients have it")
	await("the old authority is still there", 2, step(client.DataKeysAuthorityStepSettled))
	done()
	must(t, c.Restart(t.Context(), 2))
	await("the node that was away has the old authority", 3, step(client.DataKeysAuthorityStepSettled))
	done = busy(t, c, 3, "together")
	if searches, writes := done(); searches == 0 || writes == 0 {
		t.Errorf("%d searches, %d writes", searches, writes)
	}
}

// checkNewAuthorityAlone checks that the file beside a bundle, and the API's field, hold the bundle's second certificate and
// nothing else, and that its subject is not the first one's.
func checkNewAuthorityAlone(t *testing.T, bundle, field string) {
	t.Helper()
	first, rest := pem.Decode(readFile(t, bundle))
	alone := readFile(t, strings.TrimSuffix(bundle, ".pem")+"-new.pem")
	if !bytes.Equal(alone, rest) || field+"\n" != string(rest) {
		t.Fatalf("the new certificate is\n%s\nthe file holds\n%s\nthe API says\n%s", rest, alone, field)
	}
	second, _ := pem.Decode(alone)
	certs, err := x509.ParseCertificates(append(first.Bytes, second.Bytes...))
	must(t, err)
	if name := certs[1].Subject.CommonName; name == certs[0].Subject.CommonName || len(name) > 64 {
		t.Errorf("the new authority is called %q, the old one %q", name, certs[0].Subject.CommonName)
	}
}
