package api

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"go.uber.org/goleak"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

func testTLS(t *testing.T) (*tls.Config, []byte) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	tpl := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "test"}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	}
	der, err := x509.CreateCertificate(rand.Reader, tpl, tpl, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}},
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// running is a rig that serves on a socket.
type running struct {
	*rig
	addr string
	stop func() error
}

func serve(t *testing.T, change ...func(*setup)) *running {
	t.Helper()
	r := newRig(t, change...)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- r.s.Serve(ctx, ln) }()
	var once sync.Once
	var result error
	stop := func() error {
		once.Do(func() {
			cancel()
			result = <-done
		})
		return result
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Errorf("serve: %v", err)
		}
	})
	return &running{rig: r, addr: ln.Addr().String(), stop: stop}
}

func TestShutdownFinishesMatches(t *testing.T) {
	running := goleak.IgnoreCurrent()
	t.Cleanup(func() { goleak.VerifyNone(t, running, goleak.IgnoreAnyFunction("net/http.(*conn).closeWriteAndWait")) })
	tlsConf, ca := testTLS(t)
	r := serve(t, func(o *setup) { o.TLS = tlsConf })
	started, release := make(chan struct{}), make(chan struct{})
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		close(started)
		<-release
		return r.sampleLead(), nil
	}
	c, err := client.New(client.Config{Server: "https://" + r.addr, CA: ca, Credential: r.tokens[officer], Retries: -1})
	if err != nil {
		t.Fatal(err)
	}
	type answer struct {
		lead *client.Lead
		err  error
	}
	got := make(chan answer, 1)
	go func() {
		lead, err := client.Answer[client.Lead](c.Match(context.Background(), client.MatchRequest{Names: []client.ProbeName{{Full: "A"}}, Purpose: "test", Reason: "stop"}))
		got <- answer{lead, err}
	}()
	<-started
	stopped := make(chan error, 1)
	go func() { stopped <- r.stop() }()
	// New connections are refused while the match goes on.
	for {
		conn, err := net.Dial("tcp", r.addr)
		if err != nil {
			break
		}
		conn.Close()
	}
	select {
	case err := <-stopped:
		t.Fatalf("stopped with a match in flight: %v", err)
	default:
	}
	if !r.s.pipeline.Stopping.Load() {
		t.Error("still ready")
	}
	close(release)
	if a := <-got; a.err != nil || a.lead.QueryId != "q-1" {
		t.Errorf("the match in flight got %+v", a)
	}
	if err := <-stopped; err != nil {
		t.Error(err)
	}
	c.CloseIdleConnections()
}

func TestShutdownIsBounded(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	started := make(chan struct{})
	r.tap.match = func(ctx context.Context, _ watchlist.Probe) (*watchlist.Lead, error) {
		close(started)
		<-ctx.Done() // until the connection is broken
		return nil, ctx.Err()
	}
	done := make(chan error, 1)
	go func() { done <- r.s.Serve(context.Background(), ln) }()
	req := r.request(ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	req.RequestURI, req.URL.Scheme, req.URL.Host = "", "http", ln.Addr().String()
	gone := make(chan error, 1)
	go func() {
		res, err := http.DefaultTransport.RoundTrip(req)
		if err == nil {
			res.Body.Close()
		}
		gone <- err
	}()
	<-started
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Millisecond)
	defer cancel()
	if err := r.s.Shutdown(ctx); err != nil || !strings.Contains(r.log.String(), "node.stop_grace") {
		t.Errorf("a slow request must be logged, and fail no stop: %v", err)
	}
	if err := <-gone; err == nil {
		t.Error("the connection wasn't broken")
	}
	if err := <-done; err != nil {
		t.Errorf("serve: %v", err)
	}
}

// TestSlowClients: senders that dribble are cut off with 408 or silence, and
// don't disturb the others.
func TestSlowClients(t *testing.T) {
	t.Parallel()
	r := serve(t, func(o *setup) { o.HeaderTimeout, o.BodyTimeout = 2*time.Second, 2*time.Second })
	slowHeader, err := net.Dial("tcp", r.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer slowHeader.Close()
	fmt.Fprint(slowHeader, "POST /v1/match HTTP/1.1\r\nHost: x\r\n")
	for _, kind := range []string{request.MediaJSON, "multipart/form-data; boundary=x"} {
		conn, err := net.Dial("tcp", r.addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		fmt.Fprintf(conn, "POST /v1/match HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\nContent-Length: 5000\r\n\r\n--x\r\n", r.tokens[officer], kind)
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			t.Fatalf("%s: %v", kind, err)
		}
		body, _ := io.ReadAll(res.Body)
		res.Body.Close()
		if res.StatusCode != 408 || !strings.Contains(string(body), "request_timeout") {
			t.Errorf("%s: %d %s", kind, res.StatusCode, body)
		}
	}
	if err := slowHeader.SetReadDeadline(time.Now().Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	var ne net.Error
	if _, err := io.Copy(io.Discard, slowHeader); errors.As(err, &ne) && ne.Timeout() {
		t.Error("the sender of a slow header was not cut off")
	}
	r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
}

func TestHugeHeader(t *testing.T) {
	r := serve(t)
	req, err := http.NewRequestWithContext(context.Background(), http.MethodGet, "http://"+r.addr+"/health/live", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("X-Big", strings.Repeat("x", 64<<10))
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	if res.StatusCode != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("status %d", res.StatusCode)
	}
}

// TestUploadsCountBytes: the limit is on bytes, not on how many send them, and a
// body that is over it alone passes alone.
func TestUploadsCountBytes(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.MaxUploadBytes = 1 << 20 })
	entered, release := make(chan struct{}), make(chan struct{})
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		entered <- struct{}{}
		<-release
		return r.sampleLead(), nil
	}
	awa, binta, omar := r.account("awa", officer), r.account("binta", officer), r.account("omar", officer)
	photo := func(by string, n int) ask {
		return ask{method: "POST", path: "/v1/match", token: by, body: jsonText(t, probeInput(map[string]any{"photos": []any{map[string]any{"image": make([]byte, n)}}}))}
	}
	codes := make(chan int, 2)
	send := func(a ask) {
		t.Helper()
		req := r.request(a)
		go func() {
			rec := newRecorder()
			r.s.Handler().ServeHTTP(rec, req)
			codes <- rec.Code
		}()
		select {
		case <-entered:
		case code := <-codes:
			t.Fatalf("sent away with %d", code)
		}
	}
	send(photo(awa, 360<<10))                    // 480 KiB in base64
	r.problem("overloaded", photo(awa, 360<<10)) // more than an account's share
	send(photo(binta, 360<<10))
	r.problem("overloaded", photo(omar, 300<<10))
	passed := func() {
		t.Helper()
		release <- struct{}{}
		if code := <-codes; code != 200 {
			t.Errorf("status %d", code)
		}
	}
	passed()
	passed() // both have given back what they held
	send(photo(awa, 3<<20))
	r.problem("overloaded", photo(omar, 300<<10))
	passed()
}

func TestCompression(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for range 30 {
		r.enrolled()
	}
	plain := r.want(200, ask{method: "GET", path: "/v1/entries", role: admin}).Body.Bytes()
	req := r.request(ask{method: "GET", path: "/v1/entries", role: admin, header: map[string]string{"Accept-Encoding": "zstd, gzip"}})
	rec := newRecorder()
	r.s.Handler().ServeHTTP(rec, req)
	if rec.Header().Get("Content-Encoding") != "zstd" || rec.Body.Len() > len(plain)/3 {
		t.Fatalf("%s, %d of %d bytes", rec.Header().Get("Content-Encoding"), rec.Body.Len(), len(plain))
	}
	d, err := zstd.NewReader(rec.Body)
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	got, err := io.ReadAll(d)
	if err != nil || !bytes.Equal(got, plain) {
		t.Errorf("the compressed answer differs: %v", err)
	}
}

// TestBusyServer hammers the server from several sides; under -race it finds
// unguarded state.
func TestBusyServer(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled()
	asks := []ask{
		{method: "POST", path: "/v1/match", role: officer, body: probeInput()},
		{method: "POST", path: "/v1/match", role: officer, body: "{"},
		{method: "GET", path: "/v1/entries/" + id + "?consistency=local", role: admin},
		{method: "POST", path: "/v1/entries", role: admin, body: entryInput()},
		{method: "GET", path: "/v1/me", role: officer},
		{method: "GET", path: "/v1/me", token: "x"},
		login("nobody", "wrong password 1"),
		{method: "GET", path: "/metrics", role: admin},
		{method: "GET", path: "/v1/entries", role: officer},
	}
	var wg sync.WaitGroup
	for i := range 8 {
		reqs := make([]*http.Request, 0, 3*len(asks))
		for j := range 3 * len(asks) {
			reqs = append(reqs, r.request(asks[(i+j)%len(asks)]))
		}
		wg.Go(func() {
			for _, req := range reqs {
				rec := newRecorder()
				r.s.Handler().ServeHTTP(rec, req)
				if rec.Code >= 500 {
					t.Errorf("%s %s: %d %s", req.Method, req.URL, rec.Code, rec.Body)
				}
			}
		})
	}
	wg.Wait()
}
