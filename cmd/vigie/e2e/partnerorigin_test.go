//go:build e2e

package e2e

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// asPartner is a partner's machine with nothing but its keys and the origin's card.
type asPartner struct {
	t       *testing.T
	web     *http.Client
	border  watchlist.Border
	ratchet feed.Ratchet
	keys    feed.ContentKeys
	codec   *feed.Codec
}

// newAsPartner makes a country's keys and its card.
func newAsPartner(t *testing.T, country watchlist.Country) (p *asPartner, cardFile, fingerprint string) {
	t.Helper()
	b, err := feedserve.NewBorder(country, time.Now())
	must(t, err)
	b.Name, b.CountryKeys, b.Threshold = watchlist.JoinCardName("Police", feed.BodiesV8), []string{b.Signers[0].Verifier}, 1
	card, err := feedserve.Card(country, b)
	must(t, err)
	text, err := feed.FormatCard(card)
	must(t, err)
	c, err := feedserve.Certificate(b)
	must(t, err)
	codec, err := feed.NewCodec()
	must(t, err)
	tr := &http.Transport{TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true, Certificates: []tls.Certificate{c}}}
	t.Cleanup(tr.CloseIdleConnections)
	p = &asPartner{t: t, web: &http.Client{Transport: tr, Timeout: time.Minute}, border: b, codec: codec}
	return p, writeFile(t, filepath.Join(t.TempDir(), "partner.card"), []byte(text)), feed.Fingerprint(card)
}

var must = testkit.Must

func (p *asPartner) get(addr, path string) (*http.Response, []byte) {
	p.t.Helper()
	res, err := p.web.Get("https://" + addr + "/feed/1/" + path)
	must(p.t, err)
	b, err := io.ReadAll(res.Body)
	must(p.t, err)
	must(p.t, res.Body.Close())
	if res.StatusCode != http.StatusOK {
		p.t.Fatalf("%s: %d %s", path, res.StatusCode, b)
	}
	return res, b
}

// follow takes over everything that a node has, and gives what was inside.
func (p *asPartner) follow(addr string, origin watchlist.PartnerCard) (changes []feed.Change) {
	p.t.Helper()
	if p.ratchet.Feed == "" {
		res, cert := p.get(addr, "certificate")
		r, err := feed.Pair(feed.ID(res.Header.Get("Vigie-Feed")), feed.Country{Threshold: origin.Threshold, Keys: origin.CountryKeys})
		must(p.t, err)
		p.ratchet, err = r.AcceptCertificate(cert)
		must(p.t, err)
	}
	_, key := p.get(addr, "key")
	opened, err := feed.UnwrapKey(p.border.Recipient, p.ratchet.Feed, 1, binary.BigEndian.Uint32(key), key[4:])
	must(p.t, err)
	p.keys = feed.ContentKeys{binary.BigEndian.Uint32(key): opened}
	res, note := p.get(addr, fmt.Sprintf("checkpoint?bodies=8&epoch=%d&from=%d&wait=10", p.ratchet.Epoch, p.ratchet.Size))
	p.ratchet, _, err = p.ratchet.AcceptCheckpoint(note, proofOf(p.t, res), feed.Clock{}, feed.DefaultLimits())
	must(p.t, err)
	head, _ := p.ratchet.HeadCheckpoint()
	for p.ratchet.Size < head.Size {
		res, b := p.get(addr, fmt.Sprintf("frames/%d?epoch=1&size=%d", p.ratchet.Size, head.Size))
		next, more, err := p.ratchet.AcceptFrame(p.codec, b, p.keys, proofOf(p.t, res), nil)
		must(p.t, err)
		p.ratchet, changes = next, append(changes, more...)
	}
	return changes
}

// renewed takes the certificate and the first checkpoint of another epoch over.
func (p *asPartner) renewed(addr string) feed.News {
	p.t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		_, cert := p.get(addr, "certificate")
		r, err := p.ratchet.AcceptCertificate(cert)
		must(p.t, err)
		res, err := p.web.Get(fmt.Sprintf("https://%s/feed/1/checkpoint?bodies=8&epoch=%d&from=%d", addr, r.Epoch, r.Size))
		must(p.t, err)
		note, err := io.ReadAll(res.Body)
		must(p.t, errors.Join(err, res.Body.Close()))
		if res.StatusCode == http.StatusOK {
			_, news, err := r.AcceptCheckpoint(note, proofOf(p.t, res), feed.Clock{}, feed.DefaultLimits())
			must(p.t, err)
			return news
		}
		if time.Now().After(deadline) { // by then the leader has drawn the new keys
			p.t.Fatalf("%d %s", res.StatusCode, note)
		}
	}
}

func proofOf(t *testing.T, res *http.Response) [][]byte {
	t.Helper()
	b, err := base64.StdEncoding.DecodeString(res.Header.Get("Vigie-Proof"))
	must(t, err)
	proof, err := feed.SplitHashes(b)
	must(t, err)
	return proof
}

// TestE2EPartnerOrigin: an administrator sets the country up, pairs, shares and previews;
// every node serves the partner the same bytes, in which nothing that is withheld can be
// found; a withdrawal follows, and a removed partner gets nothing.
func TestE2EPartnerOrigin(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Set: map[string]string{"listen.partners": "127.0.0.1:0"}})
	v := newCLI(t, c)
	card, fingerprint := countrySetup(t, c)
	own, err := feed.ParseCard(string(readFile(t, card)))
	if err != nil || feed.Fingerprint(own) != fingerprint || len(own.Addresses) != 3 {
		t.Fatalf("the card: %+v %v", own, err)
	}
	mali, maliCard, read := newAsPartner(t, "MLI")
	v.fails(exitFailure, "another fingerprint", "partner", "add", maliCard, "--fingerprint", fingerprint, "--pause")
	v.ok("partner", "add", maliCard, "--fingerprint", strings.ToLower(read))
	v.has(v.ok("partner", "list"), "MLI", read)
	v.fails(exitFailure, "exists", "partner", "add", maliCard, "--fingerprint", read, "--pause")
	v.lacks(v.ok("partner", "policy", "show"), "paused")

	entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": ["MLI"]`, "Convicted in 2024.", "plantedfacts", "O00012345", "PLANTEDDOC").Replace(exampleEntry(t))
	r := call(t, c, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "partner-entry-1")
	var w client.EntryWritten
	r.decode(t, &w)
	v.has(v.ok("partner", "preview", w.Id, "--partner", "MLI"), "sees nothing", "grants the country nothing")
	setPolicy(t, c, "grants:\n  - partner: MLI\n    groups: [identity]\ncaveats: []\n")
	v.has(v.ok("partner", "preview", w.Id, "--partner", "MLI"), "identity", "yes", "does not grant it")
	policy := v.ok("partner", "policy", "show")
	v.has(policy, "revision: 1", "partner: MLI", "groups: [identity]", "decided_by")
	v.ok("partner", "policy", "set", writeFile(t, filepath.Join(t.TempDir(), "same.yaml"), []byte(policy)))
	v.fails(exitFailure, "changed", "partner", "policy", "set", writeFile(t, filepath.Join(t.TempDir(), "same.yaml"), []byte(policy)))
	v.has(v.ok("partner", "policy", "show", "--revision", "1"), "revision: 1")
	if out := v.ok("partner", "preview", w.Id, "--partner", "MLI", "--json"); !strings.Contains(out, "Mamadou") || strings.Contains(out, "planted") || strings.Contains(out, "PLANTED") {
		t.Errorf("the copy in the preview:\n%s", out)
	}
	size := partnerSettled(t, v, "MLI", 1).Sending.Size
	if _, err := c.Converge(t.Context(), uint64(w.Index)); err != nil {
		t.Fatal(err)
	}
	sameBytes(t, c, mali, size)

	changes := mali.follow(partnerAddr(t, c, 1), own)
	var plain bytes.Buffer
	found := 0
	for _, x := range changes {
		if x.Entry != nil && string(x.Entry.ID) == w.Id && x.Entry.Names[0].Surname == "DIALLO" {
			found++
		}
		for _, b := range x.Bodies {
			plain.Write(b)
		}
	}
	if found != 1 || !bytes.Contains(plain.Bytes(), []byte("DIALLO")) {
		t.Fatalf("the entry came %d times", found)
	}
	for _, word := range []string{"planted", "PLANTED", "warrant", "DKR-2026"} {
		if bytes.Contains(plain.Bytes(), []byte(word)) {
			t.Errorf("%q was sent", word)
		}
	}

	v.ok("entry", "withdraw", w.Id, "--reason", "found")
	gone := mali.follow(partnerAddr(t, c, 2), own)
	for late := time.Now().Add(patience); len(gone) == 0 && time.Now().Before(late); {
		gone = mali.follow(partnerAddr(t, c, 2), own)
	}
	if n := len(gone); n == 0 || gone[n-1].Leaf.Type != feed.Tombstone || gone[n-1].Leaf.Record != w.Id {
		t.Errorf("after the withdrawal came %d changes", n)
	}
	v.has(v.ok("partner", "status"), "MLI", "as of")
	head, _ := mali.ratchet.HeadCheckpoint()
	for _, x := range []struct {
		root []byte
		want string
	}{{make([]byte, 32), "NEVER SIGNED"}, {head.Root, "as of"}} {
		mali.get(partnerAddr(t, c, 0), fmt.Sprintf("checkpoint?bodies=8&epoch=1&from=%d&root=%x", head.Size, x.root))
		v.has(v.ok("partner", "status"), x.want)
	}

	v.runPreviewed("MLI will get nothing new", "country", "new-epoch", "--reason", "the end of the log was lost")
	v.has(v.ok("country", "show"), "not good for epoch 2")
	certifyCountry(t, v, filepath.Join(filepath.Dir(card), "country.key"), filepath.Join(t.TempDir(), "again.txt"))
	// A node that lags could serve the old certificate, and then a checkpoint that needs the new one.
	_, err = c.Converge(t.Context(), 0)
	must(t, err)
	again := mali.renewed(partnerAddr(t, c, 1))
	if again != feed.NewEpoch {
		t.Errorf("the next epoch is %q to the partner", again)
	}

	file := filepath.Join(t.TempDir(), "mali.vigie")
	v.ok("partner", "export", "MLI", file)
	if b := readFile(t, file); !bytes.HasPrefix(b, []byte("VIGIEFC\x01")) {
		t.Errorf("the file has %d bytes", len(b))
	}
	v.fails(exitFailure, "Not found", "partner", "export", "GMB", file+"2")
	if _, err := os.Stat(file + "2"); err == nil {
		t.Error("a refused export left a file")
	}
	v.ok("partner", "rotate", "MLI")
	v.ok("partner", "add", maliCard, "--fingerprint", read, "--replace", "--bureau", bureauPhone)
	v.has(v.ok("partner", "policy", "show"), bureauPhone, "groups: [identity]")
	v.ok("partner", "remove", "MLI", "--yes", "--forget")
	if out := v.ok("partner", "list"); strings.Contains(out, "MLI") {
		t.Errorf("still there:\n%s", out)
	}
	if _, err := c.Converge(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	mali.web.CloseIdleConnections()
	if res, err := mali.web.Get("https://" + partnerAddr(t, c, 0) + "/feed/1/certificate"); err == nil {
		_ = res.Body.Close()
		t.Errorf("a removed partner was answered: %d", res.StatusCode)
	}
	events, err := json.Marshal(lastEvent(t, c, 0, "removePartner"))
	if err != nil || !bytes.Contains(events, []byte("partner:MLI")) {
		t.Errorf("the audit log ends with %s", events)
	}
}

// sameBytes asks all nodes for the same things. A heartbeat between two answers changes
// the time of issue: then they are asked again.
func sameBytes(t *testing.T, c *clustertest.Cluster, p *asPartner, size int64) {
	t.Helper()
	for _, path := range []string{"certificate", "key", "checkpoint?bodies=8&from=0", "frames/0?epoch=1&size=%d", "revocations?epoch=1&size=%d", "state/table?epoch=1&size=%d"} {
		if strings.Contains(path, "%d") {
			path = fmt.Sprintf(path, size)
		}
		for late := time.Now().Add(patience); ; {
			_, first := p.get(partnerAddr(t, c, 0), path)
			same := true
			for i := 1; i < c.Len(); i++ {
				_, b := p.get(partnerAddr(t, c, i), path)
				same = same && bytes.Equal(first, b)
			}
			if same {
				break
			}
			if time.Now().After(late) {
				t.Fatalf("%s differs between nodes", path)
			}
			time.Sleep(200 * time.Millisecond)
		}
	}
}
