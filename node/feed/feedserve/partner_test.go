package feedserve_test

import (
	"bytes"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// partner follows the feed over the wire, by docs/feed-format.md alone.
type partner struct {
	t      *testing.T
	base   string
	web    *http.Client
	border watchlist.Border
	codec  *feed.Codec
	r      feed.Ratchet
	keys   feed.ContentKeys
	live   *feed.Live
	held   map[string]feed.Change
	// plain is everything that was inside of the boxes.
	plain bytes.Buffer
	// bytes counts what came over the wire.
	bytes int
}

func newPartner(t *testing.T, w *world, b watchlist.Border) *partner {
	t.Helper()
	c, err := feedserve.Certificate(b)
	must(t, err)
	codec, err := feed.NewCodec()
	must(t, err)
	tr := &http.Transport{
		ForceAttemptHTTP2: true,
		TLSClientConfig:   &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true, Certificates: []tls.Certificate{c}},
	}
	t.Cleanup(tr.CloseIdleConnections)
	return &partner{
		t: t, base: "https://" + w.addr + "/feed/1/", web: &http.Client{Transport: tr, Timeout: time.Minute}, border: b, codec: codec,
		keys: feed.ContentKeys{}, live: feed.NewLive(), held: map[string]feed.Change{},
	}
}

// get gives status, headers, body and the proof that came with it.
func (p *partner) get(path string, header ...string) (int, http.Header, []byte, [][]byte) {
	p.t.Helper()
	path = strings.Replace(path, "checkpoint?", "checkpoint?bodies=8&", 1)
	req, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, p.base+path, nil)
	must(p.t, err)
	for i := 0; i < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	res, err := p.web.Do(req)
	must(p.t, err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	must(p.t, err)
	p.bytes += len(body)
	raw, err := base64.StdEncoding.DecodeString(res.Header.Get("Vigie-Proof"))
	must(p.t, err)
	proof, err := feed.SplitHashes(raw)
	must(p.t, err)
	return res.StatusCode, res.Header, body, proof
}

func (p *partner) ok(path string, a ...any) ([]byte, [][]byte) {
	p.t.Helper()
	status, _, body, proof := p.get(fmt.Sprintf(path, a...))
	if status != http.StatusOK {
		p.t.Fatalf("%s: %d %s", fmt.Sprintf(path, a...), status, body)
	}
	return body, proof
}

func (p *partner) must(err error) {
	p.t.Helper()
	must(p.t, err)
}

// meet pairs with the feed that the origin serves, and checks its certificate.
func (p *partner) meet(w *world) {
	p.t.Helper()
	_, h, cert, _ := p.get("certificate")
	r, err := feed.Pair(feed.ID(h.Get("Vigie-Feed")), feed.Country{Threshold: 1, Keys: []string{w.country}})
	p.must(err)
	p.r, err = r.AcceptCertificate(cert)
	p.must(err)
}

func (p *partner) fetchKey() {
	p.t.Helper()
	_, h, b, _ := p.get("key")
	epoch, err := strconv.ParseUint(h.Get("Vigie-Epoch"), 10, 64)
	p.must(err)
	generation := binary.BigEndian.Uint32(b)
	key, err := feed.UnwrapKey(p.border.Recipient, p.r.Feed, epoch, generation, b[4:])
	p.must(err)
	p.keys = feed.ContentKeys{generation: key}
}

// checkpoint takes the newest one over and gives its size.
func (p *partner) checkpoint(wait int) (feed.News, uint64) {
	p.t.Helper()
	from := p.r.Size
	if h, ok := p.r.HeadCheckpoint(); ok && h.Epoch == p.r.Epoch {
		from = h.Size
	}
	b, proof := p.ok("checkpoint?epoch=%d&from=%d&wait=%d", p.r.Epoch, from, wait)
	r, news, err := p.r.AcceptCheckpoint(b, proof, feed.Clock{Now: time.Now().UnixMilli(), Trusted: true}, feed.DefaultLimits())
	p.must(err)
	p.r = r
	h, _ := r.HeadCheckpoint()
	return news, h.Size
}

func (p *partner) take(changes []feed.Change) {
	for _, c := range changes {
		switch {
		case c.Elided:
		case c.Leaf.Type == feed.Put:
			p.live.Put(c.Leaf.Record, c.Hash)
		case c.Leaf.Type == feed.Tombstone:
			p.live.Drop(c.Leaf.Record)
		}
		for _, b := range c.Bodies {
			p.plain.Write(b)
		}
		switch {
		case c.Elided || c.Leaf.Record == "":
		case c.Leaf.Type == feed.Put:
			p.held[c.Leaf.Record] = c
		default:
			delete(p.held, c.Leaf.Record)
		}
	}
}

// follow takes over all leaves up to the head.
func (p *partner) follow() {
	p.t.Helper()
	h, _ := p.r.HeadCheckpoint()
	for p.r.Size < h.Size {
		b, proof := p.ok("frames/%d?epoch=%d&size=%d", p.r.Size, h.Epoch, h.Size)
		r, changes, err := p.r.AcceptFrame(p.codec, b, p.keys, proof, nil)
		p.must(err)
		p.r = r
		p.take(changes)
	}
}

// fetchState takes the state over by bucket.
func (p *partner) fetchState() {
	p.t.Helper()
	h, _ := p.r.HeadCheckpoint()
	b, _ := p.ok("state/frontier?epoch=%d&size=%d", h.Epoch, h.Size)
	front, err := feed.SplitHashes(b)
	p.must(err)
	p.r, err = p.r.SkipTo(front)
	p.must(err)
	table, _ := p.ok("state/table?epoch=%d&size=%d", h.Epoch, h.Size)
	p.must(p.r.AcceptTable(table))
	for _, n := range p.listDiffering(table) {
		b, _ := p.ok("state/buckets?epoch=%d&size=%d&want=%d", h.Epoch, h.Size, n)
		bucket, records, err := p.r.AcceptBucket(p.codec, b[4:], p.keys, nil, table)
		p.must(err)
		for _, id := range p.replaceBucket(bucket, records) {
			delete(p.held, id)
		}
		p.take(records)
	}
	p.r, err = p.r.Synced(p.live.Root())
	p.must(err)
}

// listDiffering returns the buckets whose hash is another in a verified table.
func (p *partner) listDiffering(table []byte) (buckets []int) {
	own := p.live.Table()
	for b := range feed.Buckets {
		if from, to := b*sha256.Size, (b+1)*sha256.Size; !bytes.Equal(own[from:to], table[from:to]) {
			buckets = append(buckets, b)
		}
	}
	return buckets
}

// replaceBucket makes a bucket hold exactly the records of a verified one, and returns the ids that it held besides.
func (p *partner) replaceBucket(bucket int, changes []feed.Change) (gone []string) {
	for _, id := range p.live.Records(bucket) {
		if !slices.ContainsFunc(changes, func(c feed.Change) bool { return c.Leaf.Record == id }) {
			p.live.Drop(id)
			gone = append(gone, id)
		}
	}
	for _, c := range changes {
		p.live.Put(c.Leaf.Record, c.Hash)
	}
	return gone
}
