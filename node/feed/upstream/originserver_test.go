package upstream_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/big"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// makeIdentity makes a TLS key with a self-signed certificate, both DER.
func makeIdentity(t testing.TB) (cert, key []byte) {
	t.Helper()
	k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	tpl := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: time.Unix(0, 0), NotAfter: time.Unix(1<<33, 0)}
	cert, err = x509.CreateCertificate(rand.Reader, tpl, tpl, k.Public(), k)
	must(t, err)
	key, err = x509.MarshalPKCS8PrivateKey(k)
	must(t, err)
	return cert, key
}

// originServer serves a feedtest.Origin over HTTPS as a partner's node does.
type originServer struct {
	// Addr is host:port.
	Addr string
	// Tamper, when not nil, may change an answer before it is sent. It is called with
	// Do's lock held.
	Tamper func(path string, body []byte) []byte
	// Insatiable has the origin ask for what it has lost, whatever it is given.
	Insatiable bool
	// Stall has answers break off in silence: the connection stays open.
	Stall bool

	mu     sync.Mutex
	o      *feedtest.Origin
	asked  map[string]int
	cuts   int
	sent   int
	news   chan struct{}
	server *httptest.Server
}

// serveOrigin serves o until the test ends.
func serveOrigin(t testing.TB, o *feedtest.Origin, cert, key []byte) *originServer {
	t.Helper()
	k, err := x509.ParsePKCS8PrivateKey(key)
	must(t, err)
	s := &originServer{o: o, asked: map[string]int{}, news: make(chan struct{})}
	s.server = httptest.NewUnstartedServer(http.HandlerFunc(s.serve))
	s.server.TLS = &tls.Config{MinVersion: tls.VersionTLS13, ClientAuth: tls.RequireAnyClientCert, Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: k}}}
	s.server.StartTLS()
	t.Cleanup(func() {
		s.Do(func(*feedtest.Origin) {}) // frees those who wait
		s.server.CloseClientConnections()
		s.server.Close()
	})
	s.Addr = s.server.Listener.Addr().String()
	return s
}

// Do changes the origin while nothing is served.
func (s *originServer) Do(fn func(o *feedtest.Origin)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fn(s.o)
	close(s.news)
	s.news = make(chan struct{})
}

// Cut has the next n answers that are longer than a kilobyte break off in the middle.
func (s *originServer) Cut(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cuts = n
}

// Asked tells how often a kind of answer was asked for, such as "frames".
func (s *originServer) Asked(what string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.asked[what]
}

// Sent tells how many bytes of answers were sent, headers not counted.
func (s *originServer) Sent() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sent
}

func (s *originServer) serve(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(r.URL.Path, "/feed/1/")
	number := func(name string) uint64 {
		n, _ := strconv.ParseUint(r.FormValue(name), 10, 63)
		return n
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if wait := time.Duration(number("wait")) * time.Second; path == "checkpoint" && wait > 0 && !s.Insatiable && s.o.Size() <= number("from") && s.o.Epoch == number("epoch") {
		news := s.news
		s.mu.Unlock()
		select {
		case <-news:
		case <-time.After(wait):
		case <-r.Context().Done():
		}
		s.mu.Lock()
	}
	kind, rest, _ := strings.Cut(path, "/")
	s.asked[kind]++
	body, proof, code, word := s.answer(kind, rest, number, r.FormValue("want"))
	if code != http.StatusOK {
		http.Error(w, word, code)
		return
	}
	if s.Tamper != nil {
		body = s.Tamper(path, body)
	}
	if kind == "revocations" {
		if _, next := s.o.PageRevocations(number("from")); next > 0 {
			w.Header().Set("Vigie-Next", fmt.Sprint(next))
		}
	}
	w.Header().Set("Vigie-Feed", string(s.o.ID))
	w.Header().Set("Vigie-Epoch", fmt.Sprint(s.o.Epoch))
	w.Header().Set("Vigie-Size", fmt.Sprint(s.o.Size()))
	if len(proof) > 0 {
		w.Header().Set("Vigie-Proof", base64.StdEncoding.EncodeToString(proof))
	}
	s.send(w, r, kind, body)
}

// send writes an answer; frames can be gone on with after a cut.
func (s *originServer) send(w http.ResponseWriter, r *http.Request, kind string, body []byte) {
	from := 0
	if kind == "frames" {
		w.Header().Set("ETag", `"`+fmt.Sprintf("%x", feedtest.Secret(string(body)))+`"`)
		if _, err := fmt.Sscanf(r.Header.Get("Range"), "bytes=%d-", &from); err == nil {
			w.Header().Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", from, len(body)-1, len(body)))
		}
	}
	w.Header().Set("Content-Length", fmt.Sprint(len(body)-from))
	if from > 0 {
		w.WriteHeader(http.StatusPartialContent)
	}
	if s.Stall && len(body) > 1 {
		_, _ = w.Write(body[from : from+1])
		_ = http.NewResponseController(w).Flush()
		s.mu.Unlock()
		<-r.Context().Done()
		s.mu.Lock()
		return
	}
	if s.cuts > 0 && len(body)-from > 1024 {
		s.cuts--
		_, _ = w.Write(body[from : from+(len(body)-from)/2])
		_ = http.NewResponseController(w).Flush()
		panic(http.ErrAbortHandler)
	}
	s.sent += len(body) - from
	_, _ = w.Write(body[from:])
}

func (s *originServer) answer(kind, rest string, number func(string) uint64, want string) (body, proof []byte, code int, word string) {
	o, ok := s.o, http.StatusOK
	if s.Insatiable {
		switch kind {
		case "checkpoint":
			return nil, nil, http.StatusConflict, "hand_in"
		case "remains":
			return append(binary.BigEndian.AppendUint64(nil, o.Size()), o.Live.Table()...), nil, ok, ""
		case "held":
			return nil, nil, ok, ""
		}
	}
	if size := number("size"); size > o.Size() || number("from") > o.Size() && number("epoch") == o.Epoch {
		return nil, nil, http.StatusConflict, "behind"
	}
	switch kind {
	case "certificate":
		return o.Certificate(1), nil, ok, ""
	case "key":
		return o.WrappedKey(), nil, ok, ""
	case "checkpoint":
		if from := number("from"); from <= o.Size() {
			proof = o.Proof(from, o.Size())
		}
		return o.Checkpoint(), proof, ok, ""
	case "proof":
		return o.Proof(number("from"), number("to")), nil, ok, ""
	case "revocations":
		return o.Revocations(number("from")), nil, ok, ""
	case "frames":
		at, _ := strconv.ParseUint(rest, 10, 63)
		b, end := o.Frame(at, number("size"))
		return b, o.Proof(end, number("size")), ok, ""
	}
	if number("size") != o.Size() {
		return nil, nil, http.StatusGone, "moved_on"
	}
	switch rest {
	case "frontier":
		return o.Frontier(), nil, ok, ""
	case "table":
		return o.Live.Table(), nil, ok, ""
	case "buckets":
		for _, r := range strings.Split(want, ",") {
			first, last, found := strings.Cut(r, "-")
			if !found {
				last = first
			}
			a, _ := strconv.Atoi(first)
			b, _ := strconv.Atoi(last)
			for n := a; n <= b && n < feed.Buckets; n++ {
				box := o.Bucket(n)
				body = append(binary.BigEndian.AppendUint32(body, uint32(len(box))), box...)
			}
		}
		return body, nil, ok, ""
	}
	return nil, nil, http.StatusBadRequest, "bad_request"
}
