package dossier

import (
	"archive/zip"
	"bytes"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/cluster/member/pki"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// TestPool: a group that was measured in parts has one rate, by the pairs of each.
func TestPool(t *testing.T) {
	got := Pool([]Measured{{"a", 10, 0.1, 100, 0.5, 2}, {"b", 5, 0, 50, 0, 1}, {"a", 20, 0.2, 300, 0, 6}})
	if len(got) != 2 || got[0].Persons != 30 || got[0].Strangers != 400 || got[0].FMR < 0.1749 || got[0].FMR > 0.1751 || got[0].FNMR != 0.125 {
		t.Errorf("%+v", got)
	}
	if formatRate(0.0005) != "1 sur 2000" || formatRate(0.125) != "12,5 %" || formatRate(0) != "aucune observée" {
		t.Error(formatRate(0.0005), formatRate(0.125), formatRate(0))
	}
}

// TestWords: a court reads French, also of what the log says in codes.
func TestWords(t *testing.T) {
	for code, want := range map[string]string{
		"passport": "passeport", "getFacePhoto": "vue d'une photo de la liste", "verdict=confirmed": "verdict : confirmé",
		"until=2027-01-02": "jusqu'au : 2027-01-02", "unheard": "unheard",
	} {
		if got := Word(code); got != want {
			t.Errorf("%s: %q, want %q", code, got, want)
		}
	}
}

// office signs as a node of a cluster does.
type office struct {
	key  *ecdsa.PrivateKey
	cert *x509.Certificate
}

func (o office) Sign(b []byte) (evidence.Signature, error) {
	sum := sha256.Sum256(b)
	sig, err := ecdsa.SignASN1(rand.Reader, o.key, sum[:])
	return evidence.Signature{Node: "n1", Certificate: o.cert.Raw, Signature: sig}, err
}

// TestSignerCannotInventEvents: also who signs the file can't put an event into it that the
// log did not have, nor leave out a part of the log that was read, nor pass as another
// cluster's.
func TestSignerCannotInventEvents(t *testing.T) {
	now := time.Now().UTC().Truncate(time.Second)
	authority, err := pki.NewAuthority("c1", now)
	if err != nil {
		t.Fatal(err)
	}
	o := office{}
	if o.key, err = pki.NewKey(); err != nil {
		t.Fatal(err)
	}
	if o.cert, err = authority.SignNode(&o.key.PublicKey, "c1", "n1", now); err != nil {
		t.Fatal(err)
	}
	ev := watchlist.AuditEvent{
		Seq: 1, Prev: make([]byte, sha256.Size), Kind: watchlist.AuditSearch, Operation: "match", Principal: "u1", Outcome: "ok",
	}
	leaf, err := audit.Canonical(ev)
	if err != nil {
		t.Fatal(err)
	}
	root := rfc6962.DefaultHasher.HashLeaf(leaf) // of a tree with one leaf
	pack := func(change string) []byte {
		t.Helper()
		ev := ev
		ev.Reason = change
		b, err := audit.Canonical(ev)
		if err != nil {
			t.Fatal(err)
		}
		h := &Hit{Disclosed: Disclosed{Cluster: "c1", MadeAt: now, Logs: []evidence.NodeEvidence{{
			Node: "n1", Events: []audit.Proved{{Event: b, Seq: 1, Checkpoint: 1}},
			Checkpoints: []watchlist.AuditCheckpoint{{Node: "n1", Number: 1, First: 1, Last: 1, Head: audit.HashEvent(leaf), Root: root}},
		}}}}
		said, err := h.Logs[0].Signed()
		if err != nil {
			t.Fatal(err)
		}
		if sig, err := o.Sign(said); err == nil && change != "unsigned" {
			h.Logs[0].Signature = &sig
		}
		file, err := Pack(h, nil, authority.Certificate().Raw, o)
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
	if v, err := Verify(pack(""), authority.Certificate()); err != nil || v.Events != 1 || v.Witnesses != 0 {
		t.Errorf("%+v %v", v, err)
	}
	if _, err := Verify(pack("invented"), authority.Certificate()); err == nil || !strings.Contains(err.Error(), "audit event 1") {
		t.Errorf("an invented event: %v", err)
	}
	if _, err := Verify(pack("unsigned"), authority.Certificate()); err == nil || !strings.Contains(err.Error(), "has not signed") {
		t.Errorf("a log that its node has not signed: %v", err)
	}
	journal := func(drop int) []byte {
		t.Helper()
		j := &Journal{
			Disclosed: Disclosed{
				Cluster: "c1", MadeAt: now, Logs: []evidence.NodeEvidence{{Node: "n1", Read: &evidence.CheckpointSpan{First: 1, Last: 3}}},
			},
		}
		for i := range uint64(3) {
			if int(i) != drop {
				j.Logs[0].Checkpoints = append(j.Logs[0].Checkpoints,
					watchlist.AuditCheckpoint{Node: "n1", Number: i + 1, First: 10*i + 1, Last: 10*i + 10, Root: root})
			}
		}
		said, err := j.Logs[0].Signed()
		if err != nil {
			t.Fatal(err)
		}
		sig, err := o.Sign(said)
		if err != nil {
			t.Fatal(err)
		}
		j.Logs[0].Signature = &sig
		file, err := PackJournal(j, authority.Certificate().Raw, o)
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
	if v, err := Verify(journal(-1), authority.Certificate()); err != nil || v.Journal == nil || len(v.Journal.Parts()) != 1 ||
		v.Journal.Parts()[0].Last != 30 {
		t.Errorf("%+v %v", v, err)
	}
	for drop := range 3 {
		if _, err := Verify(journal(drop), authority.Certificate()); err == nil ||
			!strings.Contains(err.Error(), "a part of what was read is missing") {
			t.Errorf("a log without its part %d: %v", drop, err)
		}
	}
	for name, sizes := range map[string][]int{"files of at most": make([]int, 1001), "more than 256 MiB": {100 << 20, 100 << 20, 100 << 20}} {
		var bomb bytes.Buffer
		z := zip.NewWriter(&bomb)
		for i, n := range sizes {
			w, err := z.Create(fmt.Sprint(i))
			if err == nil {
				_, err = io.CopyN(w, zeros{}, int64(n))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		if _, err := Verify(bomb.Bytes(), authority.Certificate()); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("an archive of %d bytes: %v", bomb.Len(), err)
		}
	}
	other, err := pki.NewAuthority("c1", now)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Verify(pack(""), other.Certificate()); !errors.Is(err, ErrAuthority) {
		t.Errorf("another authority vouches for it: %v", err)
	}
	// While an authority is replaced, and after, clients have the certificates of both.
	both, err := Authorities(append(pki.EncodePEM(other.Certificate()), pki.EncodePEM(authority.Certificate())...))
	if err != nil || len(both) != 2 {
		t.Fatalf("%d certificates, %v", len(both), err)
	}
	if _, err := Verify(pack(""), both...); err != nil {
		t.Errorf("the second of two authorities vouches for it: %v", err)
	}
}

// zeros is read without an end.
type zeros struct{}

func (zeros) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}
