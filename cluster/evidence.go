package cluster

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster/audit"
	"vigie/cluster/internal/rpc"
	"vigie/cluster/pki"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// maxEvidence is the most events that one node gives besides the search and what was
	// done about its candidate, evidencePatience how long the members have to look for them.
	maxEvidence      = 500
	evidencePatience = 30 * time.Second
	witnessContext   = "vigie/witness/1\n"
	evidenceContext  = "vigie/evidence/1\n"
)

// EvidenceQuery says which events of the audit logs concern a hit.
type EvidenceQuery struct {
	Query  watchlist.QueryID        `cbor:"1,keyasint"`
	Record watchlist.AdjudicationID `cbor:"2,keyasint"`
	Entry  watchlist.EntryID        `cbor:"3,keyasint"`
	// From is when the search was, Unix milliseconds: nothing before it is looked at.
	From int64 `cbor:"4,keyasint"`
}

// core picks the search and all that was done about its candidate. Other candidates of the
// search, and other travellers for whom the entry came up, are not this file's business.
func (q *EvidenceQuery) core(e *watchlist.AuditEvent) bool {
	if record, ok := recordOf(e); ok {
		return record == q.Record
	}
	return q.Query != "" && e.Query == q.Query && (e.Kind == watchlist.AuditSearch || q.only(e))
}

// uses picks who saw, changed or passed on the entry by itself.
func (q *EvidenceQuery) uses(e *watchlist.AuditEvent) bool {
	_, about := recordOf(e)
	return !about && e.Kind != watchlist.AuditSearch && q.only(e)
}

func (q *EvidenceQuery) only(e *watchlist.AuditEvent) bool {
	return len(e.Entries) == 1 && e.Entries[0] == q.Entry
}

// recordOf gives the record of a candidate that an event is about.
func recordOf(e *watchlist.AuditEvent) (watchlist.AdjudicationID, bool) {
	for _, kind := range []string{"adjudication:", "hit-report:"} {
		if id, ok := strings.CutPrefix(e.Subject, kind); ok {
			return watchlist.AdjudicationID(id), true
		}
	}
	return "", false
}

// trim takes the others out of a search: whom else it found, showed or kept from the first
// line. Every search is an excerpt, so that being one does not tell that there were any.
func (q *EvidenceQuery) trim(e *watchlist.AuditEvent) bool {
	if e.Kind != watchlist.AuditSearch {
		return false
	}
	e.Entries = slices.DeleteFunc(e.Entries, func(id watchlist.EntryID) bool { return id != q.Entry })
	e.Findings = slices.DeleteFunc(e.Findings, func(f watchlist.Finding) bool { return f.Encounter.Entry != q.Entry })
	e.Limited = slices.DeleteFunc(e.Limited, func(l watchlist.Limited) bool { return l.Entry != q.Entry })
	e.Suppressed, e.Reports = nil, nil
	return true
}

// NodeEvidence is what a node's audit log says. Missing tells that it could not be asked:
// Removed, since the node is no member any more, and Post, since an edge post of that name
// keeps its own log, which is asked for there.
type NodeEvidence struct {
	Node        watchlist.NodeID            `json:"node" cbor:"1,keyasint"`
	Missing     bool                        `json:"missing,omitempty" cbor:"2,keyasint,omitempty"`
	Events      []audit.Proved              `json:"events,omitempty" cbor:"3,keyasint,omitempty"`
	Checkpoints []watchlist.AuditCheckpoint `json:"checkpoints,omitempty" cbor:"4,keyasint,omitempty"`
	// Cut tells that the entry was used more often than one node tells, and that the oldest
	// uses are left out; Dropped that some of the time since the search was deleted for its
	// age; Anew that the log was begun anew since the search, without what it held before;
	// Damaged that a part of it is unreadable, or not what the other nodes remember.
	Cut     bool `json:"cut,omitempty" cbor:"5,keyasint,omitempty"`
	Dropped bool `json:"dropped,omitempty" cbor:"6,keyasint,omitempty"`
	Anew    bool `json:"begun_anew,omitempty" cbor:"7,keyasint,omitempty"`
	Damaged bool `json:"damaged,omitempty" cbor:"8,keyasint,omitempty"`
	// Until is the time of the last event that could be proved, Unix milliseconds, when
	// that was not up to now.
	Until int64 `json:"counted_until,omitempty" cbor:"9,keyasint,omitempty"`
	// Signature is the node's, over Signed.
	Signature *Signature `json:"signature,omitempty" cbor:"10,keyasint,omitempty"`
	Removed   bool       `json:"removed,omitempty" cbor:"11,keyasint,omitempty"`
	Post      string     `json:"edge_post,omitempty" cbor:"12,keyasint,omitempty"`
	// Read are the checkpoints whose events were all looked at: what is not in Events was not
	// asked for. Nil where only Events matter.
	Read *CheckpointSpan `json:"read,omitempty" cbor:"13,keyasint,omitempty"`
}

// CheckpointSpan are the checkpoints of a node from one number to another, both included.
type CheckpointSpan struct {
	First uint64 `json:"first" cbor:"1,keyasint"`
	Last  uint64 `json:"last" cbor:"2,keyasint"`
}

func (s *CheckpointSpan) has(number uint64) bool {
	return s != nil && s.First <= number && number <= s.Last
}

// Signed is what the node itself says and signs: all but Checkpoints and Until, which the
// others remember.
func (e *NodeEvidence) Signed() ([]byte, error) {
	own := *e
	own.Checkpoints, own.Until, own.Signature = nil, 0, nil
	b, err := command.Marshal(own)
	return append([]byte(evidenceContext), b...), err
}

// Signature is a node's, with its certificate (DER), which the cluster's authority signed.
type Signature struct {
	Node        watchlist.NodeID `json:"node" cbor:"1,keyasint"`
	Certificate []byte           `json:"certificate" cbor:"2,keyasint"`
	// Signature is ECDSA over the SHA-256 of what is signed, ASN.1.
	Signature []byte `json:"signature" cbor:"3,keyasint"`
}

// Evidence asks every member for the events that concern a hit. The checkpoints that they
// lead to are this node's own copies.
func (n *Node) Evidence(ctx context.Context, q EvidenceQuery) ([]NodeEvidence, error) {
	return n.gather(ctx, pathEvidence, q, q.From, func() (NodeEvidence, error) { return n.ownEvidence(q) })
}

// ownEvidence searches this node's log for what concerns a hit, and signs what it found.
func (n *Node) ownEvidence(q EvidenceQuery) (NodeEvidence, error) {
	uses, cut := 0, false
	pick := func(e *watchlist.AuditEvent) bool {
		if q.core(e) {
			return true
		}
		if !q.uses(e) {
			return false
		}
		uses++
		cut = uses > maxEvidence
		return !cut
	}
	out, err := n.searchLog(q.From, 0, pick, q.trim)
	if err != nil {
		return out, err
	}
	out.Cut, out.Read = cut, nil
	return n.signEvidence(out)
}

func (n *Node) serveEvidence(w http.ResponseWriter, r *http.Request) {
	var q EvidenceQuery
	if err := rpc.ReadRequest(r, &q); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	out, err := n.ownEvidence(q)
	rpc.Reply(w, out, err)
}

// Sign signs bytes with this node's key. The authority in force vouches for it.
func (n *Node) Sign(b []byte) (Signature, error) {
	c := n.vouched()
	sum := sha256.Sum256(b)
	sig, err := c.PrivateKey.(*ecdsa.PrivateKey).Sign(rand.Reader, sum[:], crypto.SHA256)
	if err != nil {
		return Signature{}, fmt.Errorf("signing: %w", err)
	}
	return Signature{Node: n.id.Node, Certificate: c.Leaf.Raw, Signature: sig}, nil
}

// Check checks a signature made at a time, and that the authority's certificate vouches
// for the node that it names.
func (s *Signature) Check(b []byte, authority *x509.Certificate, cluster string, at time.Time) error {
	cert, err := x509.ParseCertificate(s.Certificate)
	if err != nil {
		return errors.New("a certificate is unreadable")
	}
	id, err := pki.Verify(cert, authority, cluster, x509.ExtKeyUsageServerAuth, at)
	if err != nil {
		return err
	}
	key, ok := cert.PublicKey.(*ecdsa.PublicKey)
	if sum := sha256.Sum256(b); !ok || id.Node != s.Node || !ecdsa.VerifyASN1(key, sum[:], s.Signature) {
		return errors.New("a signature does not fit what was signed")
	}
	return nil
}

// WitnessedBytes are what a member signs that holds the same checkpoints.
func WitnessedBytes(list []watchlist.AuditCheckpoint) ([]byte, error) {
	b, err := command.Marshal(list)
	return append([]byte(witnessContext), b...), err
}

// Witnesses asks the other members to sign that they remember checkpoints as given. Who
// can't be asked, or remembers otherwise, is left out.
func (n *Node) Witnesses(ctx context.Context, list []watchlist.AuditCheckpoint) []Signature {
	ctx, cancel := context.WithTimeout(ctx, checkpointPatience)
	defer cancel()
	others := n.book.others()
	all := make([]Signature, len(others))
	var wg sync.WaitGroup
	for i, m := range others {
		wg.Go(func() {
			if err := n.post(ctx, m.ID, pathWitness, list, &all[i]); err != nil {
				n.log.Warn("a member does not witness the checkpoints of audit logs", "member", string(m.ID), "error", err)
				all[i] = Signature{}
			}
		})
	}
	wg.Wait()
	return slices.DeleteFunc(all, func(s Signature) bool { return s.Node == "" })
}

func (n *Node) serveWitness(w http.ResponseWriter, r *http.Request) {
	var list []watchlist.AuditCheckpoint
	if err := rpc.ReadRequest(r, &list); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	if err := n.Linearizable(r.Context()); err != nil { // it may be behind the one that asks
		rpc.Reply(w, nil, err)
		return
	}
	s, err := n.witness(list)
	rpc.Reply(w, s, err)
}

func (n *Node) witness(list []watchlist.AuditCheckpoint) (Signature, error) {
	signed, err := WitnessedBytes(list)
	if err != nil {
		return Signature{}, err
	}
	own := make([]watchlist.AuditCheckpoint, 0, len(list))
	for _, c := range list {
		x, err := n.rep.Registry.Checkpoint(c.Node, c.Number)
		if err != nil {
			return Signature{}, err
		}
		own = append(own, x)
	}
	if mine, err := WitnessedBytes(own); err != nil || !bytes.Equal(mine, signed) {
		return Signature{}, errors.Join(errors.New("these are not the checkpoints that this node remembers"), err)
	}
	return n.Sign(signed)
}
