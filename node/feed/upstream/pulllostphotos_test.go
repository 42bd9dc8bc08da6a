package upstream_test

import (
	"bytes"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// TestLostPhotoComesBack: the disks of a country lost photos, and no entry. It has that back
// which somebody in a partner country has looked at, and asks for none that the partner is not
// shown.
func TestLostPhotoComesBack(t *testing.T) {
	mali, sen := newCountry(t, "MLI"), newLone(t)
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	mali.add("MLI", sen.border("SEN"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Categories: []watchlist.Category{watchlist.CategorySmuggler}, Groups: sharing.All}}}})
	now, photo := time.Now().UnixMilli(), func(n int) []byte { return bytes.Repeat([]byte{byte(n), 5}, blob.PieceSize) }
	for n := 1; n <= 3; n++ {
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt, e.Faces[0].Photo, e.Category = now, now+1e9, now+1e10, blob.Name(photo(n)), watchlist.CategorySmuggler
		if n == 3 {
			e.Category = watchlist.CategoryTrafficker // of these Senegal is shown nothing
		}
		mali.do(command.EntryPut{Op: command.OpCreate, Entry: *e})
		mali.photos.lose(blob.Name(photo(n)))
	}
	for mali.do(command.FeedTick{}).More {
	}
	for _, n := range []int{1, 3} {
		_, err := sen.photos.keep(t.Context(), photo(n))
		must(t, err)
	}
	sen.add("SEN", card)
	sen.pull()
	sen.until("the list", func(k registry.Received) bool { return k.Entries == 2 && k.VerifiedAt > 0 })
	for end := time.Now().Add(3 * time.Minute); len(mali.photos.missing()) == 3; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("no photo came back within three minutes")
		}
	}
	if b, err := mali.photos.held(t.Context(), blob.Name(photo(1))); err != nil || !bytes.Equal(b, photo(1)) || len(mali.photos.missing()) != 2 {
		t.Errorf("%d bytes, %v", len(b), err)
	}
	if k := sen.kept(); k.LastQuarantine.Reason != "" {
		t.Errorf("in quarantine: %+v", k.LastQuarantine)
	}
}
