package upstream_test

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// TestCourierBack: two countries without a link between them exchange files. With its own list
// a partner sends its signature under what it has verified, and gives back what the other one
// has lost; a file that was changed on the way gives nothing.
func TestCourierBack(t *testing.T) {
	t.Parallel() // it waits most of the time
	mali, sen := newCountry(t, "MLI"), newCountry(t, "SEN")
	server, _ := mali.serve()
	card, own := mali.border("MLI"), sen.border("SEN")
	mali.add("MLI", own)
	sen.add("SEN", card)
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: feedtest.Shown}}}})
	now := time.Now().UnixMilli()
	put := func(n int) {
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now, now+1e9, now+1e10
		mali.do(command.EntryPut{Op: command.OpCreate, Entry: *e})
	}
	file := func(from *lone, to string, lost uint64) []byte {
		t.Helper()
		for from.do(command.FeedTick{}).More {
		}
		var b bytes.Buffer
		_, err := feedserve.Export(from.reg, to, 0, lost, &b)
		must(t, err)
		return b.Bytes()
	}
	put(1)
	must(t, upstream.Import(t.Context(), sen, "MLI", "u1", file(mali, "SEN", 0)))
	backup := mali.records()
	put(2)
	// The second file begins anew: a partner that has steps asks for what came after them.
	var later bytes.Buffer
	for mali.do(command.FeedTick{}).More {
	}
	k := sen.kept()
	r, err := feed.DecodeRatchet(k.Ratchet)
	must(t, err)
	_, err = feedserve.Export(mali.reg, "SEN", r.Size, 0, &later)
	must(t, err)
	must(t, upstream.Import(t.Context(), sen, "MLI", "u1", later.Bytes()))
	if k := sen.kept(); k.Entries != 2 {
		t.Fatalf("Senegal holds %d entries", k.Entries)
	}
	back := file(sen, "MLI", 0)
	must(t, upstream.Import(t.Context(), mali, "SEN", "u1", back))
	must(t, server.Courier(t.Context(), "SEN", back))
	feeds, err := registry.Feeds.List(mali.reg)
	must(t, err)
	if c := feeds[0].Cosigned; c == nil || c.Size != feeds[0].Size {
		t.Errorf("signed by both: %+v of %d steps", c, feeds[0].Size)
	}

	mali.restore(backup, true)
	if feeds, err = registry.Feeds.List(mali.reg); err != nil || feeds[0].Lost == nil {
		t.Fatal(err)
	}
	back = file(sen, "MLI", feeds[0].Fork.Size)
	gone := &hungUpWriter{room: len(back) / 4}
	if _, err := feedserve.Export(sen.reg, "MLI", 0, feeds[0].Fork.Size, gone); !errors.Is(err, io.ErrClosedPipe) || gone.refused != 1 {
		t.Errorf("an export whose reader has gone: %v after %d failed writes", err, gone.refused)
	}
	if bytes.Contains(back, []byte(feedtest.Person("MLI", 2).Names[0].Full)) {
		t.Error("what is given back travels in clear")
	}
	for i := len(back) - 1; i > 0; i -= 1 + len(back)/50 {
		bad := bytes.Clone(back)
		bad[i] ^= 1
		if err := server.Courier(t.Context(), "SEN", bad); err == nil {
			t.Fatalf("byte %d of the file was changed", i)
		}
	}
	if _, err := mali.reg.Entry(feedtest.Person("MLI", 2).ID); err == nil {
		t.Error("a changed file was taken")
	}
	must(t, upstream.Import(t.Context(), mali, "SEN", "u1", back))
	must(t, server.Courier(t.Context(), "SEN", back))
	e, err := mali.reg.Entry(feedtest.Person("MLI", 2).ID)
	if err != nil || e.Status != watchlist.StatusActive {
		t.Errorf("the lost entry: %v", err)
	}
	if feeds, err = registry.Feeds.List(mali.reg); err != nil || feeds[0].Lost.Back != 1 || feeds[0].Lost.At == 0 {
		t.Errorf("came back: %+v %v", feeds[0].Lost, err)
	}
	must(t, mali.reg.Verify(t.Context()))
}

// hungUpWriter takes room bytes and then fails like a pipe whose reader has gone.
type hungUpWriter struct{ room, refused int }

func (w *hungUpWriter) Write(p []byte) (int, error) {
	if w.room -= len(p); w.room < 0 {
		w.refused++
		return 0, io.ErrClosedPipe
	}
	return len(p), nil
}
