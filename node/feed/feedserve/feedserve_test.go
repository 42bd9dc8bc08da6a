package feedserve_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strconv"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

const toMali = sharing.Identity | sharing.Templates

// TestFollow: entries from before and after the pairing, a change, a withdrawal and a
// stricter policy reach a partner, verified, and nothing that is withheld does.
func TestFollow(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	for n := range 300 {
		w.put(n, 0, nil)
	}
	p := newPartner(t, w, w.pair("MLI"))
	w.finish()
	p.meet(w)
	p.fetchKey()
	p.checkpoint(0)
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != 300 || p.held[string(person(7).ID)].Entry.Names[0].Full != "Plantedname 7" {
		t.Fatalf("%d entries", len(p.held))
	}

	w.put(1, 1, func(e *watchlist.Entry) { e.Names[0].Full = "Changed One" })
	w.withdraw(2, 1)
	w.put(3, 1, func(e *watchlist.Entry) { e.ReleasableTo = nil })
	_, size := p.checkpoint(0)
	b, _ := p.ok("revocations?epoch=1&from=%d&size=%d", p.r.Size, size)
	set, err := p.r.AcceptRevocations(p.codec, b, p.keys)
	if err != nil || len(set.Records) != 2 || set.Records[0].Record != string(person(2).ID) {
		t.Errorf("revocations %+v: %v", set.Records, err)
	}
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != 298 || p.held[string(person(1).ID)].Entry.Names[0].Full != "Changed One" {
		t.Errorf("%d entries after the changes", len(p.held))
	}
	for _, word := range []string{"PLANTEDDOC", "plantedfacts", "plantedlaw", "plantedoffence", "plantedcase", string(person(1).Faces[0].Photo)} {
		if bytes.Contains(p.plain.Bytes(), []byte(word)) {
			t.Errorf("%s was sent", word)
		}
	}
	if !bytes.Contains(p.plain.Bytes(), []byte("Plantedname")) {
		t.Error("the search finds nothing at all")
	}

	w.policy(1, sharing.Documents, "GMB")
	w.finish()
	p.checkpoint(0)
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != 0 {
		t.Errorf("%d entries under a policy that shares none", len(p.held))
	}
	w.toldMu.Lock()
	defer w.toldMu.Unlock()
	if len(w.told) < 3 || w.told[0] != "MLI frames/0" {
		t.Errorf("recorded disclosures: %v", w.told)
	}
}

// TestStateByBucket: a partner without leaves takes the state, and finds its way when
// the origin goes on meanwhile; then leaves follow.
func TestStateByBucket(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	for n := range 60 {
		w.put(n, 0, nil)
	}
	w.finish()
	p.meet(w)
	p.fetchKey()
	_, size := p.checkpoint(0)
	w.put(5, 1, nil)
	// The table of that size is still at hand, the bucket that changed is not.
	p.ok("state/table?epoch=1&size=%d", size)
	if b, _ := p.ok("state/buckets?epoch=1&size=%d&want=%d", size, feed.Bucket(string(person(5).ID))); len(b) != 0 {
		t.Error("a bucket was given as of a size that it no longer has")
	}
	p.checkpoint(0)
	p.fetchState()
	if len(p.held) != 60 {
		t.Errorf("%d entries", len(p.held))
	}
	w.withdraw(5, 2)
	p.checkpoint(0)
	p.follow()
	p.must(p.r.CheckState(p.live.Root()))
	if len(p.held) != 59 {
		t.Errorf("%d entries after a withdrawal", len(p.held))
	}
}

// TestAnswers: ranges, waiting, strangers, and requests that make no sense.
func TestAnswers(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	for n := range 20 {
		w.put(n, 0, nil)
	}
	w.finish()
	p.meet(w)
	p.fetchKey()
	_, size := p.checkpoint(0)

	_, h, whole, _ := p.get("frames/0?epoch=1&size=10")
	status, _, rest, _ := p.get("frames/0?epoch=1&size=10", "Range", "bytes=100-", "If-Range", h.Get("ETag"))
	if status != http.StatusPartialContent || !bytes.Equal(rest, whole[100:]) {
		t.Errorf("a download that goes on: %d", status)
	}
	w.put(0, 1, nil)
	if status, _, _, _ := p.get("frames/0?epoch=1&size=10", "Range", "bytes=100-", "If-Range", h.Get("ETag")); status != http.StatusOK {
		t.Errorf("a download of what has changed: %d", status)
	}

	for path, want := range map[string]int{
		"checkpoint?epoch=1&from=9999": 409, "checkpoint?epoch=2&from=0": 409, "frames/0?epoch=2&size=5": 409, "frames/0?epoch=1&size=9999": 409,
		"frames/5?epoch=1&size=5": 400, "frames/x?size=5": 400, "state/buckets?size=1&want=5-4": 400, "state/buckets?size=1&want=4096": 400,
		"state/table?epoch=1&size=1": 410, "proof?from=9&to=2": 409, "nothing": 404,
	} {
		if status, _, body, _ := p.get(path); status != want {
			t.Errorf("%s: %d %s, want %d", path, status, body, want)
		}
	}

	// A partner that waits is told at once, and not when its patience ends.
	told, changes := make(chan struct{}), make(chan uint64)
	go func() { // the first may come before the partner waits
		for n := uint64(1); ; n++ {
			select {
			case <-time.After(100 * time.Millisecond):
				w.put(1, n, nil)
			case <-told:
				changes <- n
				return
			}
		}
	}()
	p.checkpoint(0)
	_, now := p.checkpoint(30)
	close(told)
	if n := <-changes; now <= size || n > 200 {
		t.Errorf("size %d after %d changes", now, n)
	}
	if k, ok := w.server.Seen("MLI"); !ok || k.Size == 0 {
		t.Error("the partner was not noted")
	}

	// Who is on no card does not get past the handshake, nor does who was removed.
	b, err := feedserve.NewBorder("GIN", time.Now())
	must(t, err)
	stranger := newPartner(t, w, b)
	if res, err := stranger.web.Get(stranger.base + "certificate"); err == nil {
		_ = res.Body.Close()
		t.Error("a stranger was answered")
	}
	w.do(command.PartnerDrop{Country: "MLI"})
	if status, _, _, _ := p.get("certificate"); status != http.StatusForbidden {
		t.Errorf("a partner that was removed: %d", status)
	}
}

// TestKeeper renews what is due, and stops when nothing is.
func TestKeeper(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	for n := range 5 {
		w.put(n, 0, nil)
	}
	w.pair("MLI")
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() { w.keeper.Run(ctx); close(done) }()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		f, err := registry.Feeds.List(w.reg)
		if err != nil || time.Now().After(deadline) {
			t.Fatalf("the keeper has not looked at all records: %v", err)
		}
		if f[0].Walk == "" && f[0].Live == 5 {
			break
		}
	}
	cancel()
	<-done
	f, err := registry.Feeds.List(w.reg)
	must(t, err)
	must(t, w.keeper.Rekey(t.Context(), "admin", f[0]))
	if f, err = registry.Feeds.List(w.reg); err != nil || f[0].Keys.Generation != 2 {
		t.Errorf("%+v %v", f, err)
	}
}

// TestExport: the file for a courier leads to the same state, whole and from a size.
func TestExport(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI")
	p := newPartner(t, w, w.pair("MLI"))
	for n := range 300 {
		w.put(n, 0, nil)
	}
	w.finish()
	size := p.load(w, 0)
	if len(p.held) != 300 {
		t.Errorf("%d entries", len(p.held))
	}
	w.withdraw(4, 1)
	w.put(5, 1, nil)
	for n := 300; n < 600; n++ {
		w.put(n, 0, nil)
	}
	if again := p.load(w, size); again <= size || len(p.held) != 599 {
		t.Errorf("size %d, %d entries", again, len(p.held))
	}
	if _, err := feedserve.Export(w.reg, "GMB", 0, 0, io.Discard); err == nil {
		t.Error("a file for nobody")
	}
}

// load exports a file and takes it over.
func (p *partner) load(w *world, from uint64) uint64 {
	p.t.Helper()
	var file bytes.Buffer
	size, err := feedserve.Export(w.reg, "MLI", from, 0, &file)
	p.must(err)
	if p.r.Feed == "" {
		p.meet(w)
	}
	c, err := feed.NewContainerReader(&file)
	p.must(err)
	parts := map[feed.PartType][][]byte{}
	for {
		kind, b, err := c.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		p.must(err)
		parts[kind] = append(parts[kind], b)
	}
	p.fetchKey()
	proofs := parts[feed.PartConsistency]
	proof, err := feed.SplitHashes(proofs[len(proofs)-1])
	p.must(err)
	p.r, _, err = p.r.AcceptCheckpoint(parts[feed.PartCheckpoint][0], proof, feed.Clock{}, feed.DefaultLimits())
	p.must(err)
	for i, b := range parts[feed.PartFrame] {
		var proof [][]byte
		if i < len(parts[feed.PartFrameProof]) {
			proof, err = feed.SplitHashes(parts[feed.PartFrameProof][i])
			p.must(err)
		}
		r, changes, err := p.r.AcceptFrame(p.codec, b, p.keys, proof, nil)
		p.must(err)
		p.r = r
		p.take(changes)
	}
	if len(parts[feed.PartBucket]) > 0 {
		front, err := feed.SplitHashes(parts[feed.PartFrontier][0])
		p.must(err)
		p.r, err = p.r.SkipTo(front)
		p.must(err)
		for _, b := range parts[feed.PartBucket] {
			bucket, records, err := p.r.AcceptBucket(p.codec, b, p.keys, nil, parts[feed.PartTable][0])
			p.must(err)
			p.replaceBucket(bucket, records)
			p.take(records)
		}
		p.r, err = p.r.Synced(p.live.Root())
		p.must(err)
	}
	p.must(p.r.CheckState(p.live.Root()))
	return size
}

// TestLostTail: a cluster that lost the end of its history is refused as a rollback, and
// found out by it. In the next epoch, certified by the offline key, a partner that holds
// more takes the state by bucket, and one that holds no more goes on with leaves.
func TestLostTail(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	w.policy(0, toMali, "MLI", "GMB")
	ahead, level := newPartner(t, w, w.pair("MLI")), newPartner(t, w, w.pair("GMB"))
	for n := range 20 {
		w.put(n, 0, nil)
	}
	w.finish()
	for _, p := range []*partner{ahead, level} {
		p.meet(w)
		p.fetchKey()
		p.checkpoint(0)
		p.follow()
	}
	backup := w.records()
	w.put(20, 0, nil)
	w.withdraw(3, 1)
	ahead.checkpoint(0)
	ahead.follow()
	if len(ahead.held) != 20 || len(level.held) != 20 {
		t.Fatalf("%d and %d entries", len(ahead.held), len(level.held))
	}

	w.takeBack(backup)
	if status, _, body, _ := ahead.get("checkpoint?epoch=1&from=" + strconv.FormatUint(ahead.r.Size, 10)); status != 409 || !bytes.Contains(body, []byte("behind")) {
		t.Errorf("the lost tail: %d %s", status, body)
	}
	if k, _ := w.server.Seen("MLI"); k.Size != ahead.r.Size {
		t.Error("nobody knows how far the partner was")
	}
	w.do(command.BorderEpoch{IfEpoch: 1})
	w.withdraw(4, 1) // while nothing can be published
	if status, _, _, _ := ahead.get("checkpoint?epoch=1"); status != 503 {
		t.Errorf("served without a certificate for the epoch: %d", status)
	}
	w.certify(2, 2)
	for _, f := range w.feeds() {
		must(t, w.keeper.Rekey(t.Context(), "node", f))
	}
	w.finish()
	for want, p := range map[feed.News]*partner{feed.Cut: ahead, feed.NewEpoch: level} {
		cert, _ := p.ok("certificate")
		r, err := p.r.AcceptCertificate(cert)
		p.must(err)
		p.r = r
		news, _ := p.checkpoint(0)
		if news != want {
			t.Errorf("%s instead of %s", news, want)
		}
		p.fetchKey()
		if news == feed.Cut {
			p.fetchState()
		} else {
			p.follow()
		}
		p.must(p.r.CheckState(p.live.Root()))
		if _, back := p.held[string(person(3).ID)]; len(p.held) != 19 || !back {
			t.Errorf("%d entries after the lost tail", len(p.held))
		}
	}
}

// TestSilentStrangers: connections that say nothing, all from one address, keep a partner
// at another address waiting for nothing.
func TestSilentStrangers(t *testing.T) {
	w := newWorld(t)
	w.setUp()
	p := newPartner(t, w, w.pair("MLI"))
	closed := make(chan struct{}, 100)
	for range 60 {
		c, err := net.Dial("tcp", w.addr)
		must(t, err)
		defer c.Close()
		go func() {
			_, _ = c.Read(make([]byte, 1)) // ends when the server closes it
			closed <- struct{}{}
		}()
	}
	for range 60 - 32 {
		select {
		case <-closed:
		case <-time.After(10 * time.Second):
			t.Fatal("one address may hold more than 32 connections")
		}
	}
	tr, ok := p.web.Transport.(*http.Transport)
	if !ok {
		t.Fatal("no transport")
	}
	tr.DialContext = (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}).DialContext
	p.ok("certificate")
}
