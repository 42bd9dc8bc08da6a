//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/node/upkeep/offline"
)

// TestE2ERecover kills two of four voters and never starts them again: one of the
// others carries the cluster on, with all that was acknowledged, and the last one
// with it.
func TestE2ERecover(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 4})
	v := newCLI(t, c)
	entries := demo.SpecimenEntries(20, time.Now())
	got := &acked{entries: map[string]string{}}
	for i := range entries {
		in := list.EntryInput(&entries[i])
		in.CaseReference = fmt.Sprintf("RECOVER-%d", i)
		r, err := writeOne(t.Context(), c, i, mustJSON(t, in), in.CaseReference)
		if err != nil || r.status != http.StatusCreated {
			t.Fatalf("%d %s %v", r.status, r.body, err)
		}
		var w client.EntryWritten
		r.decode(t, &w)
		got.add(in.CaseReference, w)
	}
	if _, err := c.Converge(t.Context(), uint64(got.last)); err != nil {
		t.Fatal(err)
	}
	self, other := 0, 1
	command := func(more ...string) []string {
		return append([]string{"recover", "--config", filepath.Join(c.Dir(self), "vigie.yaml")}, more...)
	}
	args := command()
	v.fails(exitFailure, "Stop this node first", args...)
	must(t, c.Stop(0))
	v.fails(exitFailure, "the cluster is not lost", args...)
	c.Kill9(2)
	c.Kill9(3)
	var rep recoverReport
	for deadline := time.Now().Add(patience); ; { // the last node forgets its leader
		code, out, errs := v.run(t.Context(), "", command("--json")...)
		if strings.Contains(errs, "recover there") { // the other one has led since, and written something
			soon, cancel := context.WithTimeout(t.Context(), time.Second)
			_ = c.Restart(soon, self) // it runs, and is not ready without a leader
			cancel()
			must(t, c.Stop(other))
			self, other, deadline = other, self, time.Now().Add(patience)
			continue
		}
		if code == exitOK {
			rep = recoverReport{}
			must(t, json.Unmarshal([]byte(out), &rep))
			if slices.ContainsFunc(rep.Members, func(m offline.RecoverMember) bool { return m.Name == c.Name(other) && m.Stays }) {
				break
			}
		}
		if time.Now().After(deadline) {
			t.Fatal(errs)
		}
	}
	args = command()
	stays := map[string]bool{}
	for _, m := range rep.Members {
		stays[m.Name] = m.Stays
	}
	if rep.Done || len(stays) != 3 || !stays[c.Name(other)] || stays["node3"] || stays["node4"] {
		t.Errorf("%+v", rep)
	}
	v.has(v.ok(args...), "Nothing was changed", "--confirm '"+rep.Confirm+"'", "node3", "does not answer",
		"No clearance lets its holder pass", "last write come back")
	v.fails(exitUsage, "--reason is required", append(args, "--confirm", rep.Confirm)...)
	v.fails(exitFailure, rep.Confirm, append(args, "--reason", "x", "--confirm", "yes")...)
	link := filepath.Join(t.TempDir(), "context.json")
	said := v.ok(append(args, "--reason", "the hall burnt down", "--confirm", rep.Confirm, "--context", link)...)
	v.has(said, "Recovered", "vigie serve", "vigie cluster confirm --access")
	if f := v.fsck(exitOK, filepath.Join(c.Dir(self), "data")); !f.Replayed || f.Entries != uint64(len(entries)) {
		t.Errorf("fsck after the recovery: %+v", f)
	}
	must(t, c.Restart(t.Context(), self))
	v.fails(exitFailure, "waits for a confirmation", "status", "--server", c.URL(self))
	until(t, patience, "the accounts and keys are not confirmed", func() bool { // The node may not lead yet.
		code, _, _ := v.run(t.Context(), "", "cluster", "confirm", "--access", "--reason", "nobody has left", "--context", link)
		return code == exitOK
	})
	in := list.EntryInput(&entries[0])
	in.CaseReference = "RECOVER-AFTER"
	r, err := writeOne(t.Context(), c, self, mustJSON(t, in), "recover-after")
	if err != nil || r.status != http.StatusCreated {
		t.Fatalf("%d %s %v", r.status, r.body, err)
	}
	var w client.EntryWritten
	r.decode(t, &w)
	got.add(in.CaseReference, w)
	if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
		t.Fatal(err)
	}
	for i := range 2 {
		checkAcked(t, c, i, got)
	}
	st, err := c.Status(t.Context(), self)
	if err != nil || len(st.Members) != 2 {
		t.Errorf("%+v %v", st, err)
	}
	v.has(v.ok("status", "--server", c.URL(self)), "RECOVERY. Still to do", "These API keys are not revoked", "vigie cluster confirm")
	v.has(v.ok("audit", "list", "--newest", "--json", "--server", c.URL(self)), "recoverCluster", "the hall burnt down")
	v.has(v.ok("audit", "list", "--server", c.URL(self)), "MISSING of the log of node3", "MISSING of the log of node4")
}
