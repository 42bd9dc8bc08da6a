package upstream_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// album has a country's photos and notes which were read. All that leaves of one was read.
type album struct {
	mu     sync.Mutex
	photos map[watchlist.BlobID][]byte
	read   []watchlist.BlobID
	lost   []watchlist.BlobID
}

func (a *album) piece(id watchlist.BlobID, offset int) ([]byte, int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.read = append(a.read, id)
	b, ok := a.photos[id]
	if !ok || offset >= len(b) {
		return nil, 0, watchlist.ErrNotFound
	}
	return b[offset:min(len(b), offset+blob.PieceSize)], len(b), nil
}

func (a *album) held(_ context.Context, id watchlist.BlobID) ([]byte, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if b, ok := a.photos[id]; ok {
		return b, nil
	}
	return nil, watchlist.ErrNotFound
}

func (a *album) lose(id watchlist.BlobID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lost = append(a.lost, id)
}

// missing lists the photos in lost that are not here.
func (a *album) missing() (out []watchlist.BlobID) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, id := range a.lost {
		if _, ok := a.photos[id]; !ok {
			out = append(out, id)
		}
	}
	return out
}

func (a *album) keep(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.photos == nil {
		a.photos = map[watchlist.BlobID][]byte{}
	}
	id := blob.Name(photo)
	a.photos[id] = photo
	return id, nil
}

// TestPartnerPhotos: a partner fetches the photos of the entries that it sees with them, in
// pieces; whatever else it asks for, no other photo is even read, and none once the entry, or
// its photos, are shown no more.
func TestPartnerPhotos(t *testing.T) {
	mali, sen := newCountry(t, "MLI"), newLone(t)
	a := &album{photos: map[watchlist.BlobID][]byte{}}
	var told []string
	server, err := feedserve.New(feedserve.Config{
		Registry: mali.reg, Wait: mali.fsm.WaitApplied, Logger: slog.New(slog.DiscardHandler), File: a.piece,
		Disclosed: func(_ context.Context, to watchlist.Country, part string) error {
			if bytes.HasPrefix([]byte(part), []byte("photos/")) {
				told = append(told, string(to)+" "+part)
			}
			return nil
		},
	})
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() { must(t, server.Close()); must(t, <-done) })
	card := mali.border("MLI", l.Addr().String())
	mali.add("MLI", sen.border("SEN"))
	policy := func(version uint64, g sharing.Groups) {
		t.Helper()
		mali.do(command.SharingPut{IfVersion: version, Policy: sharing.Policy{Grants: []sharing.Grant{
			{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Categories: []watchlist.Category{watchlist.CategorySmuggler}, Groups: g},
			{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: sharing.Core | sharing.Identity | sharing.Templates},
		}}})
	}
	policy(0, sharing.All)
	now := time.Now().UnixMilli()
	put := func(n int, change func(*watchlist.Entry)) (*watchlist.Entry, []byte) {
		t.Helper()
		e, photo := feedtest.Person("MLI", n), bytes.Repeat([]byte{byte(n), 7}, blob.PieceSize/2+1000*n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now, now+1e9, now+1e10
		e.Faces[0].Photo = blob.Name(photo)
		change(e)
		a.photos[e.Faces[0].Photo] = photo
		mali.do(command.EntryPut{Op: command.OpCreate, Entry: *e})
		return e, photo
	}
	shown, photo := put(1, func(*watchlist.Entry) {})
	withheld, _ := put(2, func(e *watchlist.Entry) { e.Category = watchlist.CategoryTrafficker })
	unseen, _ := put(3, func(e *watchlist.Entry) { e.ReleasableTo = nil })
	for mali.do(command.FeedTick{}).More {
	}
	sen.add("SEN", card)
	sen.pull()
	sen.until("two entries", func(k registry.Received) bool { return k.Entries == 2 && k.VerifiedAt > 0 })
	here, err := sen.reg.Entry(shown.ID)
	must(t, err)
	if f := here.Faces[0]; f.Photo != shown.Faces[0].Photo || len(f.ID) != 36 {
		t.Fatalf("the copy names the photo as %+v", f)
	}
	if e, err := sen.reg.Entry(withheld.ID); err != nil || e.Faces[0].Photo != "" {
		t.Fatalf("a photo that is withheld is named: %v", err)
	}

	own, err := registry.Border.Get(sen.reg)
	must(t, err)
	fetch := func(of watchlist.EntryID, id watchlist.BlobID) (out []byte, err error) {
		for size := 1; len(out) < size; {
			var piece []byte
			if piece, size, err = upstream.Photo(t.Context(), card, own, of, id, len(out), upstream.PullOptions{Logger: slog.New(slog.DiscardHandler)}); err != nil {
				return out, err
			}
			out = append(out, piece...)
		}
		return out, nil
	}
	got, err := fetch(shown.ID, shown.Faces[0].Photo)
	if err != nil || !bytes.Equal(got, photo) || len(told) != 2 || told[0] != "SEN photos/"+string(shown.ID) || told[1] != told[0] {
		t.Fatalf("%d of %d bytes, %v, recorded %v", len(got), len(photo), err, told)
	}
	refused := func(what string, of watchlist.EntryID, id watchlist.BlobID) {
		t.Helper()
		if got, err := fetch(of, id); !errors.Is(err, watchlist.ErrNotFound) || len(got) > 0 {
			t.Errorf("%s: %d bytes, %v", what, len(got), err)
		}
	}
	a.read = nil
	refused("withheld", withheld.ID, withheld.Faces[0].Photo)
	refused("of an entry that is not shown", unseen.ID, unseen.Faces[0].Photo)
	refused("withheld, under the name of another entry", shown.ID, withheld.Faces[0].Photo)
	refused("of no entry", feedtest.Person("MLI", 9).ID, unseen.Faces[0].Photo)
	policy(1, sharing.Core|sharing.Identity) // from its first moment
	refused("withheld by the new policy", shown.ID, shown.Faces[0].Photo)
	for mali.do(command.FeedTick{}).More {
	}
	refused("withheld by the new policy, and the feed says so", shown.ID, shown.Faces[0].Photo)
	if len(a.read) > 0 {
		t.Errorf("photos were read that are withheld: %v", a.read)
	}
	gone := watchlist.PartnerCard{Country: "MLI", SPKI: card.SPKI}
	if _, _, err := upstream.Photo(t.Context(), gone, own, shown.ID, shown.Faces[0].Photo, 0, upstream.PullOptions{}); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("a partner without addresses: %v", err)
	}
}
