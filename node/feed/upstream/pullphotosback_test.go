package upstream_test

import (
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"slices"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// TestPhotosComeBack: a country that lost entries with their photos has both back from the
// partners that hold them, also when another partner, which sees less of them, came first. A
// photo that nobody has looked at abroad is named as missing.
func TestPhotosComeBack(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	mali, sen, gambia := newCountry(t, "MLI"), newCountry(t, "SEN"), newCountry(t, "GMB")
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	mali.add("MLI", sen.border("SEN"))
	mali.add("MLI", gambia.border("GMB"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{
		{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: sharing.Core | sharing.Identity | sharing.Documents},
		{To: sharing.Recipient{Kind: sharing.Partner, Country: "GMB"}, Groups: sharing.All},
	}}})
	now := time.Now().UnixMilli()
	photo := func(n int) []byte { return bytes.Repeat([]byte{byte(n), 7}, blob.PieceSize+1000*n) }
	put := func(n int, revision uint64, facts string) {
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt, e.ReleasableTo = now, now+1e9, now+1e10, []watchlist.Country{"SEN", "GMB"}
		id, err := mali.photos.keep(t.Context(), photo(n))
		must(t, err)
		e.Faces[0].Photo, e.Facts = id, facts
		mali.do(command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: revision})
	}
	tick := func() {
		for mali.do(command.FeedTick{}).More {
		}
	}
	put(1, 0, "earlier")
	tick()
	sen.add("SEN", card)
	gambia.add("GMB", card)
	stopSen, stopGambia := sen.pullUntil(), gambia.pullUntil()
	have := func(l *lone, n uint64) {
		t.Helper()
		l.until("the list", func(k registry.Received) bool { return k.Entries == n && k.VerifiedAt > 0 && k.Quarantine.Reason == "" })
	}
	have(sen, 1)
	have(gambia, 1)
	backup := mali.records()
	for n := 2; n <= 4; n++ {
		put(n, 0, "later")
	}
	put(1, 1, "later")
	for _, l := range []*lone{sen, gambia} {
		l.until("the change", func(k registry.Received) bool {
			e, err := l.reg.Entry(feedtest.Person("MLI", 1).ID)
			return err == nil && e.Revision == 2 && k.Entries == 4 && k.VerifiedAt > 0
		})
	}
	stopSen()
	stopGambia()
	// Somebody in Gambia looked at 2. That of 3 is still on Mali's disk, that of 4 nowhere.
	_, err := gambia.photos.keep(t.Context(), photo(2))
	must(t, err)
	delete(mali.photos.photos, blob.Name(photo(2)))
	delete(mali.photos.photos, blob.Name(photo(4)))
	mali.restore(backup, true)

	lost := func(country watchlist.Country) (registry.Feed, *registry.FeedLoss) {
		list, err := registry.Feeds.List(mali.reg)
		must(t, err)
		i := slices.IndexFunc(list, func(f registry.Feed) bool { return f.Country == country })
		return list[i], list[i].Lost
	}
	asked := func(country watchlist.Country) *registry.FeedLoss {
		t.Helper()
		for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
			if _, l := lost(country); l.At > 0 {
				return l
			}
			if time.Now().After(end) {
				t.Fatalf("%s is not asked within three minutes", country)
			}
		}
	}
	sen.pull()
	if l := asked("SEN"); l.Back != 4 || l.Photos != 0 {
		t.Errorf("from Senegal: %+v", l)
	}
	keeper := feedserve.Keeper{Registry: mali.reg, Propose: mali.Propose}
	for _, c := range []watchlist.Country{"SEN", "GMB"} {
		f, _ := lost(c)
		must(t, keeper.Rekey(t.Context(), "node", f))
	}
	tick()
	opened, _ := lost("SEN")
	mali.certify("MLI", opened.Epoch)
	have(sen, 4) // and its leaves are those of entries of which half is still missing

	gambia.pull()
	if l := asked("GMB"); l.Photos != 2 {
		t.Errorf("from Gambia: %+v", l)
	}
	for n := 1; n <= 4; n++ {
		e, err := mali.reg.Entry(feedtest.Person("MLI", n).ID)
		must(t, err)
		want := blob.Name(photo(n))
		if n == 4 {
			want = ""
		}
		if len(e.Faces) != 1 || e.Faces[0].Photo != want || e.Facts != "later" {
			t.Errorf("entry %d has %d faces and photo %q", n, len(e.Faces), e.Faces[0].Photo)
		}
	}
	if b, err := mali.photos.held(t.Context(), blob.Name(photo(2))); err != nil || !bytes.Equal(b, photo(2)) {
		t.Errorf("the photo: %d bytes, %v", len(b), err)
	}
	marks, err := registry.ReturnedItems.List(mali.reg)
	must(t, err)
	if len(marks) != 4 || len(marks[0].Lacks)+len(marks[1].Lacks)+len(marks[2].Lacks) != 0 || len(marks[3].Lacks) != 1 || marks[3].Lacks[0].Photo != blob.Name(photo(4)) {
		t.Errorf("noted: %+v", marks)
	}
	must(t, mali.reg.Verify(t.Context()))

	tick()
	for _, l := range []*lone{sen, gambia} {
		l.until("the new epoch", func(k registry.Received) bool {
			r, err := feed.DecodeRatchet(k.Ratchet)
			must(t, err)
			h, _ := r.HeadCheckpoint()
			return r.Epoch == opened.Epoch && r.Size == h.Size && k.VerifiedAt == h.Issued && k.Entries == 4
		})
		if k := l.kept(); k.LastQuarantine.Reason != "" {
			t.Errorf("an honest origin in quarantine: %+v", k.LastQuarantine)
		}
	}
	gambia.until("the photo's name", func(registry.Received) bool {
		e, err := gambia.reg.Entry(feedtest.Person("MLI", 2).ID)
		return err == nil && len(e.Faces) == 1 && e.Faces[0].Photo == blob.Name(photo(2))
	})
}

// TestAttackPhotoBack: a recipient can give an origin no photo that this did not sign and lose,
// and not in other bytes.
func TestAttackPhotoBack(t *testing.T) {
	mali, sen := newCountry(t, "MLI"), newCountry(t, "SEN")
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	mali.add("MLI", sen.border("SEN"))
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: sharing.All}}}})
	now, photo := time.Now().UnixMilli(), bytes.Repeat([]byte{1, 2, 3}, 50_000)
	backup := mali.records()
	for n := 1; n <= 2; n++ {
		e := feedtest.Person("MLI", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now, now+1e9, now+1e10
		e.Faces[0].Photo = ""
		if n == 1 {
			e.Faces[0].Photo = blob.Name(photo)
		}
		mali.do(command.EntryPut{Op: command.OpCreate, Entry: *e})
	}
	for mali.do(command.FeedTick{}).More {
	}
	sen.add("SEN", card)
	stop := sen.pullUntil()
	sen.until("the list", func(k registry.Received) bool { return k.Entries == 2 && k.VerifiedAt > 0 })
	stop()
	mali.restore(backup, true)
	stop = sen.pullUntil()
	id := feedtest.Person("MLI", 1).ID
	for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
		if list, err := registry.Feeds.List(mali.reg); err == nil && list[0].Lost != nil && list[0].Lost.At > 0 {
			break
		}
		if time.Now().After(end) {
			t.Fatal("not asked within three minutes")
		}
	}
	stop()

	border, err := registry.Border.Get(sen.reg)
	must(t, err)
	own, err := feedserve.Certificate(border)
	must(t, err)
	tr := &http.Transport{TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true, Certificates: []tls.Certificate{own}}}
	t.Cleanup(tr.CloseIdleConnections)
	post := func(e watchlist.EntryID, id watchlist.BlobID, offset, size int, piece []byte) (status int, answer []byte) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, fmt.Sprintf("https://%s/feed/1/photos/%s/%s?offset=%d&size=%d", addr, e, id, offset, size), bytes.NewReader(piece))
		must(t, err)
		res, err := tr.RoundTrip(req)
		must(t, err)
		defer res.Body.Close()
		answer, err = io.ReadAll(res.Body)
		must(t, err)
		return res.StatusCode, answer
	}
	has := func() bool {
		e, err := mali.reg.Entry(id)
		must(t, err)
		return e.Faces[0].Photo != ""
	}
	name, other, half := blob.Name(photo), bytes.Repeat([]byte{9}, len(photo)), len(photo)/2
	for what, x := range map[string]struct {
		e            watchlist.EntryID
		id           watchlist.BlobID
		offset, size int
		piece        []byte
		want         int
	}{
		"a photo that was never signed": {id, blob.Name(other), 0, len(other), other, 404},
		"that of another entry":         {feedtest.Person("MLI", 2).ID, name, 0, len(photo), photo, 404},
		"other bytes":                   {id, name, 0, len(other), other, 400},
		"more than a photo has":         {id, name, 0, 1 << 30, photo, 400},
		"behind its end":                {id, name, len(photo), len(photo), photo, 400},
		"before its beginning":          {id, name, -1, len(photo), photo, 400},
		"a piece that is too long":      {id, name, 0, 1 << 20, make([]byte, 300<<10), 400},
	} {
		if status, _ := post(x.e, x.id, x.offset, x.size, x.piece); status != x.want || has() || len(mali.photos.photos) > 0 {
			t.Errorf("%s: %d", what, status)
		}
	}
	if status, b := post(id, name, half, len(photo), photo[half:]); status != 200 || !bytes.Equal(b, make([]byte, 4)) || has() {
		t.Errorf("the second half first: %d %x", status, b)
	}
	if status, b := post(id, name, 0, len(photo), photo[:half]); status != 200 || int(binary.BigEndian.Uint32(b)) != half || has() {
		t.Errorf("the first half: %d %x", status, b)
	}
	if status, _ := post(id, name, half, len(photo), photo[half:]); status != 200 || !has() {
		t.Errorf("the whole: %d", status)
	}
	if status, _ := post(id, name, 0, len(photo), photo); status != 404 {
		t.Errorf("the same again: %d", status)
	}
}
