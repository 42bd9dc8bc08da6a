package upstream_test

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// relay stands between Senegal and the two nodes that Mali has at one address.
type relay struct {
	// other reports whether a request gets to the second node; seen is given each answer.
	other func(*http.Request) bool
	seen  func(*http.Response) error
}

func (r *relay) serve(t *testing.T, s *httptest.Server, mali, sen *lone) {
	t.Helper()
	shown := func(l *lone) []tls.Certificate {
		b, err := registry.Border.Get(l.reg)
		must(t, err)
		c, err := feedserve.Certificate(b)
		must(t, err)
		return []tls.Certificate{c}
	}
	_, one := mali.serve()
	_, two := mali.serve()
	tr := &http.Transport{TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true, Certificates: shown(sen)}}
	t.Cleanup(tr.CloseIdleConnections)
	s.Config.Handler = &httputil.ReverseProxy{Transport: tr, ModifyResponse: r.seen, ErrorLog: log.New(io.Discard, "", 0), Rewrite: func(p *httputil.ProxyRequest) {
		p.Out.URL.Scheme, p.Out.URL.Host = "https", one
		if r.other != nil && r.other(p.In) {
			p.Out.URL.Host = two
		}
	}}
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.TLS = &tls.Config{MinVersion: tls.VersionTLS13, ClientAuth: tls.RequireAnyClientCert, Certificates: shown(mali)}
	s.StartTLS()
	t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
}

// lostPhoto has Mali lose its only entry with the photo. Gambia and Senegal had the entry,
// Senegal with some groups alone.
func lostPhoto(t *testing.T, photo []byte, toSen sharing.Groups, r *relay) (mali, sen, gambia *lone) {
	t.Helper()
	mali, sen, gambia = newCountry(t, "MLI"), newCountry(t, "SEN"), newCountry(t, "GMB")
	s := httptest.NewUnstartedServer(nil)
	card := mali.border("MLI", s.Listener.Addr().String())
	mali.add("MLI", sen.border("SEN"))
	mali.add("MLI", gambia.border("GMB"))
	r.serve(t, s, mali, sen)
	mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{
		{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: toSen},
		{To: sharing.Recipient{Kind: sharing.Partner, Country: "GMB"}, Groups: sharing.All},
	}}})
	backup, now := mali.records(), time.Now().UnixMilli()
	e := feedtest.Person("MLI", 1)
	e.Issued, e.ReviewBy, e.ExpiresAt, e.ReleasableTo = now, now+1e9, now+1e10, []watchlist.Country{"SEN", "GMB"}
	e.Faces[0].Photo = blob.Name(photo)
	mali.do(command.EntryPut{Op: command.OpCreate, Entry: *e})
	for mali.do(command.FeedTick{}).More {
	}
	sen.add("SEN", card)
	_, direct := mali.serve()
	card.Addresses = []string{direct}
	gambia.add("GMB", card)
	for _, l := range []*lone{sen, gambia} {
		stop := l.pullUntil()
		l.until("the list", func(k registry.Received) bool { return k.Entries == 1 && k.VerifiedAt > 0 })
		stop()
	}
	mali.restore(backup, true)
	return mali, sen, gambia
}

// handsIn waits until a partner has given back what it holds.
func (l *lone) handsIn(to *lone, country watchlist.Country) *registry.FeedLoss {
	l.t.Helper()
	defer l.pullUntil()()
	for end := time.Now().Add(3 * time.Minute); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		list, err := registry.Feeds.List(to.reg)
		must(l.t, err)
		i := slices.IndexFunc(list, func(f registry.Feed) bool { return f.Country == country })
		if lost := list[i].Lost; lost != nil && lost.At > 0 {
			return lost
		}
		if q := l.kept().Quarantine; q.Reason != "" {
			l.t.Fatalf("an honest origin in quarantine: %+v", q)
		}
	}
	l.t.Fatal("nothing is handed in within three minutes")
	return nil
}

// TestPhotoGoesOnElsewhere: a piece of a photo that comes back gets to a node that has none of
// those before it, as after a restart.
func TestPhotoGoesOnElsewhere(t *testing.T) {
	photo := bytes.Repeat([]byte{1, 2, 3}, 70_000)
	var pieces atomic.Int32
	mali, sen, _ := lostPhoto(t, photo, sharing.All, &relay{other: func(r *http.Request) bool {
		return r.Method == http.MethodPost && strings.Contains(r.URL.Path, "/photos/") && pieces.Add(1) == 2
	}})
	_, err := sen.photos.keep(t.Context(), photo)
	must(t, err)
	if l := sen.handsIn(mali, "SEN"); l.Back != 1 || l.Photos != 1 || pieces.Load() < 3 {
		t.Errorf("%+v after %d pieces", l, pieces.Load())
	}
}

// TestPhotoIsNotNamedToAll: who was shown no photo of an entry is not asked for it, although
// another partner's copy named it and could not give it back.
func TestPhotoIsNotNamedToAll(t *testing.T) {
	var answers atomic.Int32
	mali, sen, gambia := lostPhoto(t, []byte("photo"), sharing.Core|sharing.Identity, &relay{seen: func(r *http.Response) error {
		if !strings.HasSuffix(r.Request.URL.Path, "/held") {
			return nil
		}
		b, err := io.ReadAll(r.Body)
		if err := errors.Join(err, r.Body.Close()); err != nil {
			return err
		}
		answers.Add(1)
		if lost, err := feed.DecodeLostPhotos(b); err != nil || len(lost) > 0 {
			t.Errorf("Senegal is asked for %+v %v", lost, err)
		}
		r.Body = io.NopCloser(bytes.NewReader(b))
		return nil
	}})
	gambia.handsIn(mali, "GMB")
	sen.handsIn(mali, "SEN")
	marks, err := registry.ReturnedItems.List(mali.reg)
	must(t, err)
	if len(marks) != 1 || len(marks[0].Lacks) != 1 || answers.Load() == 0 {
		t.Errorf("%d answers, noted: %+v", answers.Load(), marks)
	}
}
