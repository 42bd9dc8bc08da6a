//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/benchmarks/gen"
	"vigie/cluster/clustertest"
	"vigie/models"
)

// TestE2ETransfer: a new node behind 512 kbit/s gets the list although the link is cut
// five times, and no cut costs more than 256 KiB.
func TestE2ETransfer(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const cuts, most = 5, 256 << 10
	l := newLink(t)
	set := map[string]string{"advertise.cluster": l.addr(), "faces.second.recipe": ""}
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: set})
	delete(set, "advertise.cluster") // the others are reached directly
	l.to(c.ClusterAddr(0))
	importList(t, c, 2600)

	join := func() (bytes int, took time.Duration) {
		t.Helper()
		node, err := c.Admit(t.Context(), "nonvoter")
		if err != nil {
			t.Fatal(err)
		}
		before, begin := l.sent(), time.Now()
		if err := c.Restart(t.Context(), node); err != nil {
			t.Fatal(err)
		}
		if _, err := c.Converge(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		took = time.Since(begin)
		if log := string(readFile(t, c.LogFile(node))); !strings.Contains(log, "event=transfer_done") {
			t.Errorf("the list did not come in pieces:\n%s", log)
		}
		c.Kill9(node) // or the next one would fetch from it
		return l.sent() - before, took
	}
	whole, quick := join()
	l.slow(512_000/8, cuts, whole/(cuts+1))
	bytes, took := join()
	t.Logf("%d bytes in %v without cuts, %d in %v with %d cuts: %d more per cut", whole, quick, bytes, took, l.cuts(), (bytes-whole)/cuts)
	if l.cuts() != cuts || whole < 1<<20 {
		t.Errorf("%d cuts of %d, %d bytes in all: that shows nothing", l.cuts(), cuts, whole)
	}
	if bytes-whole > cuts*most {
		t.Errorf("%d bytes were sent again, %d are allowed", bytes-whole, cuts*most)
	}
}

// importList imports made-up entries with templates, which don't compress.
func importList(t *testing.T, c *clustertest.Cluster, n int) {
	t.Helper()
	cal, err := models.DefaultCalibration()
	if err != nil {
		t.Fatal(err)
	}
	draw, err := gen.NewTemplates(cal, 1)
	if err != nil {
		t.Fatal(err)
	}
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

// link passes connections on to a node, slowly if need be, and breaks them.
type link struct {
	// upward counts the bytes towards the target.
	upward byteCounter
	// open counts the connections that are being passed on.
	open atomic.Int32

	ln net.Listener
	wg sync.WaitGroup

	mu     sync.Mutex
	target string
	conns  map[net.Conn]bool
	// bytes counts what came from the node.
	bytes, broken int
	rate          int // bytes per second, 0 for no limit
	left, every   int // cuts to come, and the bytes between them
	next          int // the count at which the next one comes
	free          time.Time
}

func newLink(t *testing.T) *link { return linkAt(t, freeAddr(t)) }

// linkAt makes a link at an address, such as that of one that was closed.
func linkAt(t *testing.T, addr string) *link {
	t.Helper()
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	l := &link{ln: ln, conns: map[net.Conn]bool{}}
	l.wg.Go(func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			l.wg.Go(func() { l.pass(c) })
		}
	})
	t.Cleanup(l.close)
	return l
}

// close ends the link: nobody can connect any more.
func (l *link) close() {
	l.ln.Close()
	l.mu.Lock()
	l.cut()
	l.mu.Unlock()
	l.wg.Wait()
}

func (l *link) addr() string { return l.ln.Addr().String() }

func (l *link) to(target string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.target = target
	l.cut() // what is there leads to somebody else
}

func (l *link) sent() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.bytes
}

func (l *link) cuts() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.broken
}

// slow limits the link from now on, and has it cut so many times, whenever so many bytes
// have passed.
func (l *link) slow(rate, cuts, every int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.rate, l.left, l.every, l.next = rate, cuts, every, l.bytes+every
}

// cut breaks all connections; the caller holds mu.
func (l *link) cut() {
	for c := range l.conns {
		c.Close()
	}
	clear(l.conns)
}

func (l *link) pass(near net.Conn) {
	l.open.Add(1)
	defer l.open.Add(-1)
	defer near.Close()
	l.mu.Lock()
	target := l.target
	l.mu.Unlock()
	far, err := net.Dial("tcp", target)
	if err != nil {
		return
	}
	defer far.Close()
	l.mu.Lock()
	l.conns[near], l.conns[far] = true, true
	l.mu.Unlock()
	var wg sync.WaitGroup
	wg.Go(func() {
		_, _ = io.Copy(far, io.TeeReader(near, &l.upward))
		far.Close()
	})
	b := make([]byte, 4096)
	for {
		n, err := far.Read(b)
		if n > 0 {
			err = errors.Join(err, l.count(n))
		}
		if err == nil {
			_, err = near.Write(b[:n])
		}
		if err != nil {
			break
		}
	}
	near.Close()
	wg.Wait()
}

// count lets bytes through when the link has time for them, or breaks it.
func (l *link) count(n int) error {
	l.mu.Lock()
	l.bytes += n
	if l.left > 0 && l.bytes >= l.next {
		l.left--
		l.broken++
		l.next = l.bytes + l.every
		l.cut()
		l.mu.Unlock()
		return io.ErrClosedPipe
	}
	var wait time.Duration
	if l.rate > 0 {
		now := time.Now()
		if l.free.Before(now) {
			l.free = now
		}
		l.free = l.free.Add(time.Duration(n) * time.Second / time.Duration(l.rate))
		wait = l.free.Sub(now)
	}
	l.mu.Unlock()
	time.Sleep(wait)
	return nil
}
