package evidence

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/watchlist"
)

// world is an edge post and one node of its home.
type world struct {
	*testing.T
	home      *Trails
	key       *seal.Key
	post      watchlist.EdgePost
	dir       string
	log       *audit.Log
	uplink    *Uplink
	now       time.Time
	incidents int
	losses    []watchlist.Loss
}

func (w *world) check(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func newWorld(t *testing.T) *world {
	key, err := seal.NewKey()
	w := &world{T: t, key: key, now: time.Now(), post: watchlist.EdgePost{Feed: "SEN/post/kidira/0123456789abcdef", JoinedAt: 1}}
	w.check(err)
	w.home = &Trails{
		TrailStore: &TrailStore{Dir: t.TempDir(), Key: key, Log: slog.New(slog.DiscardHandler)}, Now: time.Now,
		SpareBytes: func() int64 { return 1 << 30 }, Others: func() []watchlist.Member { return nil },
		OpenCase: func(context.Context, watchlist.Case) error { w.incidents++; return nil },
	}
	w.home.Uplink = &Uplink{}
	w.home.ReportLoss = func(l watchlist.Loss) { w.losses = append(w.losses, l) }
	w.home.Register(http.NewServeMux())
	t.Cleanup(func() { w.home.Close() })
	w.startPost(t.TempDir())
	return w
}

func (w *world) startPost(dir string) {
	log, err := audit.Open(dir, audit.Options{
		Sealer: w.key, Logger: w.home.Log, SegmentSize: 8 << 10, PassesDamage: true,
		Now: func() time.Time { return w.now },
	})
	w.check(err)
	w.Cleanup(func() { log.Close() })
	w.dir, w.log, w.uplink = dir, log, &Uplink{}
	w.uplink.Init([]OwnLog{{Log: log}}, func() {})
}

func (w *world) search(count int) (last watchlist.QueryID) {
	for range count {
		last = watchlist.QueryID(rand.Text())
		_, err := w.log.Append(w.Context(), watchlist.AuditEvent{
			Kind: watchlist.AuditSearch, Operation: "match", Outcome: "ok", Query: last, StateHash: rand.Text() + rand.Text(),
		})
		w.check(err)
	}
	return last
}

func (w *world) send(b TrailBatch) (TrailReceipt, error) {
	return w.home.ReceiveFromPost(w.Context(), &w.post, b)
}

func (w *world) expect(copies int, events uint64, incidents int) {
	w.Helper()
	for !w.uplink.own.isDone() {
		w.check(w.uplink.sendNext(w.Context(), w.send))
	}
	w.check(w.home.settleAdvances(w.Context()))
	var held uint64
	for _, c := range w.home.List() {
		r, err := audit.Verify(filepath.Join(w.home.Dir, c.nameFolder()), w.key)
		w.check(err)
		held += r.Events + 1 - r.First
	}
	if got := len(w.home.List()); got != copies || held != events || w.incidents != incidents {
		w.Fatalf("%d copies, %d events, %d incidents; want %d, %d, %d", got, held, w.incidents, copies, events, incidents)
	}
}

func TestRewrittenPastAndGapAreIncidents(t *testing.T) {
	w := newWorld(t)
	w.search(30)
	w.expect(1, 30, 0)
	w.check(w.log.Close())
	older := t.TempDir()
	w.check(os.CopyFS(older, os.DirFS(w.dir)))
	w.startPost(w.dir)
	w.search(20)
	w.expect(1, 50, 0)

	w.startPost(older)
	w.search(5)
	w.expect(2, 55, 1)

	w.search(100)
	first, err := w.log.Drop(1<<62, func(watchlist.AuditEvent) bool { return false })
	w.check(err)
	w.expect(3, 55+136-first, 2)
}

func TestQuietPostNeedsNoRequestOfItsOwn(t *testing.T) {
	w := newWorld(t)
	w.search(3)
	w.expect(1, 3, 0)
	w.search(1)
	header, settle := w.uplink.Carry()
	var b TrailBatch
	w.check(DecodeTrailHeader(header, &b))
	r, err := w.send(b)
	w.check(err)
	settle(EncodeTrailHeader(r))
	cost := len(header) + len(EncodeTrailHeader(r)) + 2*len(TrailHeader+": \r\n")
	t.Logf("a lone search costs %d bytes", cost)
	if idle, _ := w.uplink.Carry(); cost > 400 || idle != "" || w.uplink.IsDue() {
		t.Errorf("%d bytes, and then %q", cost, idle)
	}
}

func TestHitOvertakesABacklog(t *testing.T) {
	w := newWorld(t)
	query := w.search(longBacklog + 50)
	w.search(5)
	_, err := w.log.Append(t.Context(), watchlist.AuditEvent{Kind: watchlist.AuditWrite, Query: query, Subject: "adjudication:r"})
	w.check(errors.Join(err, w.uplink.sendNext(t.Context(), w.send)))
	w.check(w.home.settleAdvances(t.Context()))
	ahead := w.home.listOf(watchlist.NodeID(w.post.Feed), true)
	if len(ahead) != 1 || ahead[0].Count() != 2 || w.uplink.CountOverdue() == 0 {
		t.Fatalf("the search and the verdict are not ahead: %v", ahead)
	}
	w.expect(1, w.log.Count(), 0)
}

func TestHomeRefusesWhatItMustNotKeep(t *testing.T) {
	for name, spoil := range map[string]func(*world, *TrailBatch){
		"stolen":     func(w *world, _ *TrailBatch) { w.post.Stolen = true },
		"removed":    func(w *world, _ *TrailBatch) { w.post.RemovedAt = 1 },
		"too much":   func(w *world, _ *TrailBatch) { w.home.SpareBytes = func() int64 { return 100 } },
		"changed":    func(_ *world, b *TrailBatch) { b.Events[len(b.Events)/2] ^= 1 },
		"renumbered": func(_ *world, b *TrailBatch) { b.First = 0 },
	} {
		w := newWorld(t)
		w.search(2)
		w.expect(1, 2, 0)
		w.search(2)
		b, err := w.uplink.own.makeBatch(maxPlain)
		w.check(err)
		spoil(w, &b)
		if _, err := w.send(b); err == nil || w.home.List()[0].Count() != 2 {
			t.Errorf("%s: the batch was taken", name)
		}
	}
}

func TestCopiesExpireAndFollowTheKey(t *testing.T) {
	w := newWorld(t)
	today, nextYear := w.now.UnixMilli(), w.now.AddDate(1, 0, 0).UnixMilli()
	w.search(10)
	w.now = time.Unix(1, 0)
	w.search(1)
	w.expect(1, 11, 0)
	w.check(w.home.Expire(today-1, nextYear))
	w.expect(1, 11, 0) // One early date erases nothing.

	renewed, err := w.key.Renewed()
	w.check(err)
	w.key.Become(renewed)
	w.check(w.home.Reseal(t.Context(), w.key.Current))
	w.search(1)
	w.expect(1, 12, 0)
	alone, err := w.key.Alone()
	w.check(err)
	_, err = audit.Verify(filepath.Join(w.home.Dir, w.home.List()[0].nameFolder()), alone)
	w.check(err)

	w.check(w.home.Expire(today+1, nextYear))
	w.uplink.Forget()
	w.expect(1, 0, 0)
	w.search(1)
	w.expect(1, 1, 0)
}

func TestDamagedCopiesAreSentAgainAndExpire(t *testing.T) {
	w := newWorld(t)
	w.search(3)
	w.expect(1, 3, 0)
	for range 2 {
		dir := filepath.Join(w.home.Dir, w.home.List()[0].nameFolder())
		w.check(w.home.Close())
		files, err := audit.ListFiles(dir)
		w.check(err)
		for _, f := range files {
			w.check(os.WriteFile(filepath.Join(dir, f.Name), make([]byte, 4096), 0o600))
		}
		w.home.TrailStore = &TrailStore{Dir: w.home.Dir, Key: w.key, Log: w.home.Log, ReportLoss: w.home.ReportLoss}
		w.uplink.Forget()
		w.expect(1, 3, 0)
	}
	expectAside := func(before time.Time, want int) {
		w.check(w.home.Expire(before.UnixMilli(), w.now.UnixMilli()))
		aside, err := filepath.Glob(filepath.Join(w.home.Dir, DamagedPrefix+"*"))
		if err != nil || len(aside) != want {
			t.Fatalf("set aside: %v, %v; want %d", aside, err, want)
		}
	}
	expectAside(w.now.AddDate(0, 0, -1), 2)
	expectAside(w.now.AddDate(0, 0, 1), 0)
}
