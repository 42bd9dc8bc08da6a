package upstream

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/node/audit/evidence"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

const (
	// defaultIdle is how long an answer may stand still.
	defaultIdle = 30 * time.Second
	// maxResumes is how often one download is gone on with after a cut that brought
	// something.
	maxResumes = 100
	// maxSmall bounds the answers that are no boxes.
	maxSmall = 256 << 10
)

// answer is what a partner's node sent. Nothing of it is verified.
type answer struct {
	body, proof []byte
	feed        feed.ID
	// epoch and size are what the node has now; next is from where to ask for the rest, 0
	// for nothing.
	epoch, size, next uint64
	// disclosed is the index of the partner's newest disclosure to this country, 0 for none.
	disclosed uint64
	// orders marks what holds at an edge post's home, lists says how new the partners' lists
	// are there; "" of a partner, and lists also while the home still looks which records
	// belong into the feed.
	orders, lists string
	// records marks an edge post's records at its home.
	records string
	// notes marks the notes that an edge post copies from its home.
	notes string
	// receipt answers the audit events that rode on an edge post's request.
	receipt string
	// wantsState tells that an edge post's home does not know the state that the post has named.
	wantsState bool
	// lost: the node's cluster lacks photos of its own entries.
	lost bool
	// time is what the clock of an edge post's home says, Unix milliseconds, 0 if it is not
	// trusted there.
	time int64
	// addresses are the home's, if the post has not heard them.
	addresses string
}

// statusError is a refusal of a partner's node.
type statusError struct {
	status int
	word   string
	after  time.Duration
	// isStolen tells that the home removed this post as stolen.
	isStolen bool
}

// Error implements error.
func (e *statusError) Error() string {
	if e.word == "forgotten" {
		return "the partner has forgotten the steps that this cluster would go on from, since it once had later ones: remove the partner and pair anew"
	}
	return fmt.Sprintf("the partner's node answers %d %s", e.status, e.word)
}

// saidWord reports whether a partner's node refused with that word.
func saidWord(err error, word string) bool {
	var s *statusError
	return errors.As(err, &s) && s.word == word
}

// tooBusy reports whether a partner's node will answer later.
func tooBusy(err error) bool {
	var s *statusError
	return errors.As(err, &s) && s.status == http.StatusServiceUnavailable
}

// client asks the nodes of one partner, one address after the other.
type client struct {
	http  *http.Client
	addrs []string
	at    int
	idle  time.Duration
	cut   cut
	// spki is the pinned key. With acceptsSuccessor, a key that it has endorsed will do too.
	spki             string
	acceptsSuccessor bool
	// acceptsAnyKey is for fetching the file of a join code. Nothing secret is sent then, and the code tells whose the answer is.
	acceptsAnyKey bool
}

// newClient shows this cluster's border certificate and accepts no other key than the
// one on the partner's card.
func newClient(p watchlist.PartnerCard, b watchlist.Border, opt *PullOptions) (*client, error) {
	key, err := parseKey(b)
	if err != nil {
		return nil, err
	}
	return pinned(p, key, "", opt), nil
}

var errWrongKey = errors.New("the node at this address does not hold the key on the partner's card")

// pinned shows a key and accepts no other than that on a card. name is the TLS server name,
// "" for that of the address.
func pinned(p watchlist.PartnerCard, key tls.Certificate, name string, opt *PullOptions) *client {
	c := &client{addrs: p.Addresses, idle: opt.Idle, spki: p.SPKI}
	conf := &tls.Config{
		MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{key}, ServerName: name,
		InsecureSkipVerify: true, // replaced by VerifyConnection: the key is pinned, names and dates are not
		VerifyConnection:   c.verifyKey,
	}
	dial := opt.Dial
	if dial == nil {
		dial = (&net.Dialer{Timeout: dialTimeout, KeepAliveConfig: keepAlive}).DialContext
	}
	tr := &http.Transport{
		DialContext: eager(dial), TLSClientConfig: conf, TLSHandshakeTimeout: 20 * time.Second, MaxConnsPerHost: 2, IdleConnTimeout: 90 * time.Second,
		MaxResponseHeaderBytes: 16 << 10, DisableCompression: true, ForceAttemptHTTP2: false,
	}
	c.http = &http.Client{Transport: tr, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	return c
}

func (c *client) verifyKey(s tls.ConnectionState) error {
	if len(s.PeerCertificates) == 0 {
		return errWrongKey
	}
	leaf := s.PeerCertificates[0]
	if pki.SPKI(leaf) == c.spki || c.acceptsAnyKey {
		return nil
	}
	if _, follows := received.FollowKeyChain(c.spki, leaf); follows && c.acceptsSuccessor {
		return nil
	}
	return &otherKeyError{leaf}
}

func (c *client) close() { c.http.CloseIdleConnections() }

// next turns to the partner's next address.
func (c *client) next() { c.at++ }

// get fetches one answer about a feed, as download does.
func (c *client) get(ctx context.Context, path string, wait time.Duration, limit int) (answer, error) {
	h, body, err := c.download(ctx, path, wait, limit)
	if err != nil {
		return answer{}, err
	}
	a, err := headers(h)
	a.body = body
	return a, err
}

// download fetches one answer of at most limit bytes, and goes on with one that broke off. wait
// is how long the node may take before it begins to answer, beside idle.
func (c *client) download(ctx context.Context, path string, wait time.Duration, limit int) (http.Header, []byte, error) {
	buf, etag := c.cut.takeOut(path)
	for try := 0; ; try++ {
		had := buf.Len()
		h, done, err := c.once(ctx, path, wait, limit, buf, &etag)
		if done || ctx.Err() != nil || etag == "" || buf.Len() <= had || try == maxResumes {
			if !done || tooBusy(err) {
				c.cut.keep(path, buf, etag)
			}
			return h, buf.Bytes(), err
		}
	}
}

// once asks once and appends to buf; done tells that the answer is whole, or that
// asking again is of no use.
func (c *client) once(ctx context.Context, path string, wait time.Duration, limit int, buf *bytes.Buffer, etag *string) (h http.Header, done bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	still := time.AfterFunc(wait+c.idle, cancel)
	defer still.Stop()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+c.addrs[c.at%len(c.addrs)]+"/feed/1/"+path, nil)
	if err != nil {
		return nil, true, fmt.Errorf("ask a partner: %w", err)
	}
	addTrail(req)
	if buf.Len() > 0 {
		req.Header.Set("Range", "bytes="+strconv.Itoa(buf.Len())+"-")
		req.Header.Set("If-Range", *etag)
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, false, fmt.Errorf("ask a partner: %w", explain(err))
	}
	defer resp.Body.Close()
	switch resp.StatusCode {
	case http.StatusOK:
		buf.Reset()
		*etag = resp.Header.Get("ETag")
	case http.StatusPartialContent:
	default:
		return nil, true, refusal(resp)
	}
	still.Reset(c.idle)
	_, err = io.Copy(buf, io.LimitReader(progress{resp.Body, still, c.idle}, int64(limit+1-buf.Len())))
	if buf.Len() > limit {
		return nil, true, &feed.Rejection{Reason: feed.Flood, Detail: "an answer longer than allowed"}
	}
	if err != nil {
		return nil, false, fmt.Errorf("read a partner's answer: %w", err)
	}
	return resp.Header, true, nil
}

// progress gives the answer more time with each piece that comes.
type progress struct {
	r     io.Reader
	still *time.Timer
	idle  time.Duration
}

// Read implements io.Reader.
func (p progress) Read(b []byte) (int, error) {
	n, err := p.r.Read(b)
	if n > 0 {
		p.still.Reset(p.idle)
	}
	return n, err
}

func refusal(resp *http.Response) error {
	line, _ := io.ReadAll(io.LimitReader(resp.Body, 200))
	word, _, _ := strings.Cut(string(line), "\n")
	e := &statusError{status: resp.StatusCode, isStolen: word == "removed_stolen"}
	for _, known := range []string{
		"no_feed", "behind", "other_epoch", "moved_on", "bad_request", "not_certified", "removed", "no_file", "hand_in", "forgotten",
		"clock_ahead", "retired_key", "return_due",
	} {
		if strings.HasPrefix(word, known) {
			e.word = known // what else a partner writes does not go into the log
		}
	}
	if s, err := strconv.Atoi(resp.Header.Get("Retry-After")); err == nil {
		e.after = time.Duration(max(0, min(s, 600))) * time.Second
	}
	return e
}

func headers(h http.Header) (a answer, err error) {
	a.feed = feed.ID(h.Get("Vigie-Feed"))
	var errs [3]error
	a.epoch, errs[0] = strconv.ParseUint(h.Get("Vigie-Epoch"), 10, 63)
	a.size, errs[1] = strconv.ParseUint(h.Get("Vigie-Size"), 10, 63)
	a.proof, errs[2] = base64.StdEncoding.DecodeString(h.Get("Vigie-Proof"))
	a.orders, a.lists = h.Get("Vigie-Orders"), h.Get("Vigie-Lists")
	a.records = h.Get("Vigie-Records")
	a.receipt = h.Get(evidence.TrailHeader)
	a.addresses = h.Get(feedserve.AddressHeader)
	a.notes = h.Get("Vigie-Notes")
	a.wantsState = h.Get(feedserve.StateWantedHeader) != ""
	a.lost = h.Get("Vigie-Lost") != ""
	a.time, _ = strconv.ParseInt(h.Get("Vigie-Time"), 10, 63)
	a.next, _ = strconv.ParseUint(h.Get("Vigie-Next"), 10, 63) // 0 without one
	a.disclosed, _ = strconv.ParseUint(h.Get("Vigie-Disclosed"), 10, 63)
	if errors.Join(errs[:]...) != nil || !a.feed.Valid() {
		return a, &feed.Rejection{Reason: feed.Malformed, Detail: "headers of an answer"}
	}
	return a, nil
}

// parseKey makes the TLS certificate that this cluster shows to its partners.
func parseKey(b watchlist.Border) (tls.Certificate, error) {
	if len(b.Announcement) > 0 {
		return feedserve.Certificate(b)
	}
	key, err := x509.ParsePKCS8PrivateKey(b.TLSKey)
	if err != nil {
		return tls.Certificate{}, errors.New("the key that this cluster shows to its partners is damaged") // the cause may quote it
	}
	return tls.Certificate{Certificate: [][]byte{b.TLSCert}, PrivateKey: key}, nil
}
