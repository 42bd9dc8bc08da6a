//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/internal/testkit"
)

// smallDisk is what each node of the disk tests has.
const smallDisk = "160m"

// smallDisks makes a folder with a small file system for each node, or skips.
func smallDisks(t *testing.T, nodes int) string {
	t.Helper()
	dir := t.TempDir()
	for i := range nodes {
		mnt := filepath.Join(dir, fmt.Sprintf("node%d", i+1), "data")
		must(t, os.MkdirAll(mnt, 0o700))
		testkit.Mount(t, mnt, smallDisk, 0)
	}
	return dir
}

// fillDisk fills a node's disk to the last page.
func fillDisk(t *testing.T, c *clustertest.Cluster, i int) {
	t.Helper()
	testkit.FillDisk(t, filepath.Join(c.Dir(i), "data", "ballast"))
}

func emptyDisk(t *testing.T, c *clustertest.Cluster, i int) {
	t.Helper()
	must(t, os.Remove(filepath.Join(c.Dir(i), "data", "ballast")))
}

// diskState is what a node says of its disk.
func diskState(t *testing.T, c *clustertest.Cluster, i int) client.Disk {
	t.Helper()
	var st client.ClusterStatus
	call(t, c, i, "GET", "/v1/cluster", nil).decode(t, &st)
	return st.Disk
}

// diskWriter writes entries and remembers which were acknowledged.
type diskWriter struct {
	c   *clustertest.Cluster
	in  client.EntryInput
	got *acked
	n   int
}

func newDiskWriter(c *clustertest.Cluster) *diskWriter {
	template := demo.SpecimenEntries(1, time.Now())
	return &diskWriter{c: c, in: list.EntryInput(&template[0]), got: &acked{entries: map[string]string{}}}
}

// write sends one entry to a node.
func (w *diskWriter) write(t *testing.T, node int) reply {
	t.Helper()
	w.n++
	w.in.CaseReference = fmt.Sprintf("DISK-%04d", w.n)
	r := call(t, w.c, node, "POST", "/v1/entries", mustJSON(t, w.in), "Idempotency-Key", "e2e-"+w.in.CaseReference)
	if r.status == http.StatusCreated {
		var out client.EntryWritten
		r.decode(t, &out)
		w.got.add(w.in.CaseReference, out)
	}
	return r
}

// searchName asks a node for a name, as an officer does.
func searchName(t *testing.T, c *clustertest.Cluster, node int) reply {
	t.Helper()
	return call(t, c, node, "POST", "/v1/match", []byte(`{"purpose":"test","reason":"disk test","names":[{"full":"Fanta Condé"}]}`))
}

// TestE2EFullDisk fills the disks of real nodes. The leader with a full disk hands
// over, writes go on elsewhere; with all disks full writes are refused in words,
// searches go on; once there is room, all is as before without a restart, and
// nothing that was acknowledged is missing.
func TestE2EFullDisk(t *testing.T) {
	t.Parallel()
	dir := smallDisks(t, 3)
	c := startNodes(t, clustertest.Options{Nodes: 3, Dir: dir})
	ctx, cancel := context.WithTimeout(t.Context(), 4*patience)
	defer cancel()
	w := newDiskWriter(c)
	for i := range 9 {
		w.write(t, i%3).expect(t, http.StatusCreated)
	}
	full, err := c.Leader(ctx)
	must(t, err)
	fillDisk(t, c, full)
	gone := until(t, patience, "the leader with a full disk still leads", func() bool {
		s, err := c.Status(ctx, full)
		return err == nil && s.State != "leader" && s.Stamp.Connected
	})
	t.Logf("%s handed over %v after its disk was full", c.Name(full), gone.Round(time.Millisecond))
	if d := diskState(t, c, full); d.State != client.DiskStateFull || d.Problem == "" {
		t.Errorf("the full disk says %+v", d)
	}
	for i := range 3 {
		if r := w.write(t, i); r.status != http.StatusCreated {
			t.Errorf("write through %s while %s is full: %d %s", c.Name(i), c.Name(full), r.status, r.body)
		}
		if r := searchName(t, c, i); r.status != http.StatusOK {
			t.Errorf("search on %s: %d %s", c.Name(i), r.status, r.body)
		}
	}
	for i := range 3 {
		if i != full {
			fillDisk(t, c, i)
		}
	}
	allFull(t, c, w)
	for i := range 3 {
		emptyDisk(t, c, i)
	}
	back := until(t, patience, "writes are not taken again", func() bool { return w.write(t, 0).status == http.StatusCreated })
	t.Logf("writes were taken again %v after there was room, without a restart", back.Round(time.Millisecond))
	if _, err := c.Converge(ctx, uint64(w.got.last)); err != nil {
		t.Fatal(err)
	}
	for i := range 3 {
		checkAcked(t, c, i, w.got)
		until(t, patience, c.Name(i)+" does not call its disk healthy", func() bool { return diskState(t, c, i).State == client.DiskStateHealthy })
	}
	if log := string(readFile(t, c.LogFile(full))); !strings.Contains(log, "event=disk_handover") {
		t.Errorf("the log of %s tells of no handover", c.Name(full))
	}
}

// allFull checks a cluster without any room.
func allFull(t *testing.T, c *clustertest.Cluster, w *diskWriter) {
	t.Helper()
	until(t, patience, "writes are still taken", func() bool { return w.write(t, 0).status == http.StatusInsufficientStorage })
	for i := range c.Len() {
		r := w.write(t, i)
		var p client.Problem
		r.decode(t, &p)
		if r.status != http.StatusInsufficientStorage || p.Code != "disk_full" || !strings.HasPrefix(p.Advice.Fr, "Le disque du poste est plein") {
			t.Errorf("write through %s on full disks: %d %s", c.Name(i), r.status, r.body)
		}
		for range 200 {
			if r := searchName(t, c, i); r.status != http.StatusOK {
				t.Fatalf("search on %s with a full disk: %d %s", c.Name(i), r.status, r.body)
			}
		}
	}
	v := newCLI(t, c)
	v.has(v.ok("status"), "DISK FULL since", "MiB free")
}

// TestE2EHungDisk holds up the leader's syncs. Raft's heartbeats go on from a node
// like that, so another one leads only if the node gives up by itself.
func TestE2EHungDisk(t *testing.T) {
	t.Parallel()
	strace, err := exec.LookPath("strace")
	if err != nil {
		loudSkip(t, "no strace to hold up a process's syncs")
	}
	c := startNodes(t, clustertest.Options{Nodes: 3})
	ctx, cancel := context.WithTimeout(t.Context(), 4*patience)
	defer cancel()
	w := newDiskWriter(c)
	w.write(t, 0).expect(t, http.StatusCreated)
	hung, err := c.Leader(ctx)
	must(t, err)
	release := holdSyncs(t, strace, c.PID(hung))
	begin := time.Now()
	other := (hung + 1) % 3
	var next int
	until(t, patience, "no other node leads", func() bool {
		for i := range 3 {
			if i == hung {
				continue
			}
			if s, err := c.Status(ctx, i); err == nil && s.State == "leader" {
				next = i
				return true
			}
		}
		return false
	})
	t.Logf("%s led %v after the disk of %s hung", c.Name(next), time.Since(begin).Round(time.Millisecond), c.Name(hung))
	until(t, patience, "the others take no writes", func() bool { return w.write(t, other).status == http.StatusCreated })
	for _, i := range []int{(hung + 1) % 3, (hung + 2) % 3} {
		if r := searchName(t, c, i); r.status != http.StatusOK {
			t.Errorf("search on %s: %d %s", c.Name(i), r.status, r.body)
		}
	}
	if d := diskState(t, c, hung); d.State != client.DiskStateHung {
		t.Errorf("the hung disk says %+v", d)
	}
	// No answer without an audit event: the post is told to use another one, at once.
	// Thirty that waited for the disk would take longer than the patience.
	begin = time.Now()
	for range 30 {
		r := searchName(t, c, hung)
		var p client.Problem
		r.decode(t, &p)
		if p.Code != "audit_unavailable" || !strings.Contains(p.Advice.Fr, "Utilisez un autre poste") || time.Since(begin) > patience {
			t.Fatalf("search on the hung node after %v: %d %s", time.Since(begin), r.status, r.body)
		}
	}
	release()
	until(t, patience, "searches on the node are not answered again", func() bool { return searchName(t, c, hung).status == http.StatusOK })
	if _, err := c.Converge(ctx, uint64(w.got.last)); err != nil {
		t.Fatal(err)
	}
	for i := range 3 {
		checkAcked(t, c, i, w.got)
	}
}

// holdSyncs delays every sync of a process by ten minutes until release is called.
func holdSyncs(t *testing.T, strace string, pid int) (release func()) {
	t.Helper()
	cmd := exec.Command(strace, "-f", "-qq", "-p", fmt.Sprint(pid), "-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=600000000", "-o", filepath.Join(t.TempDir(), "strace"))
	var said strings.Builder
	cmd.Stderr = &said
	must(t, cmd.Start())
	ended := false
	stop := func() {
		if !ended {
			ended = true
			_ = cmd.Process.Signal(os.Interrupt)
			_ = cmd.Wait()
		}
	}
	t.Cleanup(stop)
	until(t, patience, "strace does not hold the process: "+said.String(), func() bool { return traced(t, pid) })
	return stop
}

// traced reports whether every thread of a process has a tracer.
func traced(t *testing.T, pid int) bool {
	t.Helper()
	tasks, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", pid))
	if err != nil || len(tasks) == 0 {
		t.Fatalf("threads of %d: %v", pid, err)
	}
	for _, task := range tasks {
		if b, err := os.ReadFile(task); err == nil && strings.Contains(string(b), "TracerPid:\t0\n") {
			return false
		}
	}
	return true
}
