package evidence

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
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// MaxUses is the most uses of an entry that one node reports, besides the search and the handling of its candidate.
	MaxUses = 500
	// maxCore bounds the events of that handling, so that the asking node can decode the answer.
	maxCore = 3500
	// searchTimeout is how long the members have to search their logs.
	searchTimeout   = 30 * time.Second
	witnessContext  = "vigie/witness/1\n"
	evidenceContext = "vigie/evidence/1\n"
)

// EvidenceQuery selects the audit events that concern a hit.
type EvidenceQuery struct {
	Query  watchlist.QueryID        `cbor:"1,keyasint"`
	Record watchlist.AdjudicationID `cbor:"2,keyasint"`
	Entry  watchlist.EntryID        `cbor:"3,keyasint"`
	// From is the time of the search in Unix milliseconds. Earlier events are not read.
	From int64 `cbor:"4,keyasint"`
	// Post names the edge post that searched, or is "". No other post's log can supply the search.
	Post string `cbor:"-"`
	// Siblings are the other records of the stop whose events are wanted too, separated by spaces.
	Siblings string `cbor:"5,keyasint,omitempty"`
}

// isCore selects the search and the handling of its candidate. It excludes the search's other candidates, and other
// travellers who matched the same entry.
func (q *EvidenceQuery) isCore(e *watchlist.AuditEvent) bool {
	if record, ok := audit.FindRecord(e); ok {
		return record == q.Record || slices.Contains(strings.Fields(q.Siblings), string(record))
	}
	return q.Query != "" && e.Query == q.Query && (e.Kind == watchlist.AuditSearch || q.isOnlyAbout(e))
}

// isUse selects events in which somebody read, changed or passed on this entry alone.
func (q *EvidenceQuery) isUse(e *watchlist.AuditEvent) bool {
	return audit.IsUse(e) && q.isOnlyAbout(e) && !q.isCore(e)
}

func (q *EvidenceQuery) isOnlyAbout(e *watchlist.AuditEvent) bool {
	return len(e.Entries) == 1 && e.Entries[0] == q.Entry
}

// trim removes all other entries from a search event. Every search is marked as an excerpt, so the mark does not
// reveal that there were other entries.
func (q *EvidenceQuery) trim(e *watchlist.AuditEvent) bool {
	if e.Kind != watchlist.AuditSearch {
		return false
	}
	e.Entries = slices.DeleteFunc(e.Entries, func(id watchlist.EntryID) bool { return id != q.Entry })
	e.Findings = slices.DeleteFunc(e.Findings, func(f watchlist.Finding) bool { return f.Encounter.Entry != q.Entry })
	e.Limited = slices.DeleteFunc(e.Limited, func(l watchlist.Limited) bool { return l.Entry != q.Entry })
	e.Suppressed, e.Reports = nil, nil
	lifecycle.TrimFaceScores(e)
	return true
}

// NodeEvidence is an excerpt of one node's audit log. Missing means that the log could not be searched. Then Removed
// is set if the node is no longer a member, and Post names an edge post, whose log has not arrived.
type NodeEvidence struct {
	Node        watchlist.NodeID            `json:"node" cbor:"1,keyasint"`
	Missing     bool                        `json:"missing,omitempty" cbor:"2,keyasint,omitempty"`
	Events      []audit.Proved              `json:"events,omitempty" cbor:"3,keyasint,omitempty"`
	Checkpoints []watchlist.AuditCheckpoint `json:"checkpoints,omitempty" cbor:"4,keyasint,omitempty"`
	// Cut means that the node found more events than it reports, and left out the oldest. Dropped means that part of the
	// period was deleted for its age. Anew means that the log was restarted since the search and lost its earlier events.
	// Damaged means that part of the log is unreadable or contradicts its checkpoints.
	Cut     bool `json:"cut,omitempty" cbor:"5,keyasint,omitempty"`
	Dropped bool `json:"dropped,omitempty" cbor:"6,keyasint,omitempty"`
	Anew    bool `json:"begun_anew,omitempty" cbor:"7,keyasint,omitempty"`
	Damaged bool `json:"damaged,omitempty" cbor:"8,keyasint,omitempty"`
	// Until is the time of the last provable event in Unix milliseconds, or 0 if the log is provable up to now.
	Until int64 `json:"counted_until,omitempty" cbor:"9,keyasint,omitempty"`
	// Signature is the node's signature over Signed.
	Signature *Signature `json:"signature,omitempty" cbor:"10,keyasint,omitempty"`
	Removed   bool       `json:"removed,omitempty" cbor:"11,keyasint,omitempty"`
	Post      string     `json:"edge_post,omitempty" cbor:"12,keyasint,omitempty"`
	// Read spans the checkpoints whose events were all searched, so an event missing from Events did not match. Read is
	// nil if only Events matter.
	Read *CheckpointSpan `json:"read,omitempty" cbor:"13,keyasint,omitempty"`
	// Name is the name of the log's machine. KeptBy is the member that has the log as a copy or from a backup, and that signs for it.
	Name   string           `json:"name,omitempty" cbor:"14,keyasint,omitempty"`
	KeptBy watchlist.NodeID `json:"kept_by,omitempty" cbor:"15,keyasint,omitempty"`
	// LostFrom and LostUntil span the time between a backup and its restore, in Unix milliseconds. No log of that time is left.
	LostFrom  int64 `json:"lost_from,omitempty" cbor:"16,keyasint,omitempty"`
	LostUntil int64 `json:"lost_until,omitempty" cbor:"17,keyasint,omitempty"`
	// Earlier carries a member's logs from before a restore to the asking node, which lists them beside the others.
	Earlier []NodeEvidence `json:"-" cbor:"18,keyasint,omitempty"`
	// Refreshes counts the repeated reads that Events leaves out.
	Refreshes []Refreshes `json:"refreshes,omitempty" cbor:"19,keyasint,omitempty"`
	// Ends takes the place of a long Read, and holds the numbers of its first and last checkpoint.
	Ends []uint64 `json:"-" cbor:"20,keyasint,omitempty"`
	// Copy is set if the asking node has read its own copy of the log.
	Copy *CopyNote `json:"copy,omitempty" cbor:"-"`
}

// OpenEvent reads one of Events. An edge post's accounts are named POST/ID, as in records, so that none passes for another machine's.
func (e *NodeEvidence) OpenEvent(i int) (watchlist.AuditEvent, error) {
	event, err := e.Events[i].Open()
	if e.Copy != nil && e.Copy.Post != "" && event.Principal != "" {
		event.Principal = e.Copy.Post + "/" + event.Principal
	}
	return event, err
}

// CheckpointSpan is a range of a node's checkpoint numbers, both ends included.
type CheckpointSpan struct {
	First uint64 `json:"first" cbor:"1,keyasint"`
	Last  uint64 `json:"last" cbor:"2,keyasint"`
}

// listCheckpoints returns the rising numbers of the checkpoints that the excerpt refers to.
func (e *NodeEvidence) listCheckpoints() []uint64 {
	numbers := slices.Clone(e.Ends)
	for i := range e.Events {
		numbers = append(numbers, e.Events[i].Checkpoint)
	}
	if e.Read != nil {
		for n := e.Read.First; n <= e.Read.Last; n++ {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// Signed returns the bytes that the node signs. They leave out what the asking node adds, and the fields that earlier releases do not
// know, so that those still verify a file. The file's own signature covers both.
func (e *NodeEvidence) Signed() ([]byte, error) {
	own := *e
	own.Checkpoints, own.Until, own.Signature, own.Earlier = nil, 0, nil, nil
	own.Refreshes, own.Ends = nil, nil
	b, err := command.Marshal(own)
	return append([]byte(evidenceContext), b...), err
}

// Signature is a node's signature, with its certificate (DER) from the cluster's authority.
type Signature struct {
	Node        watchlist.NodeID `json:"node" cbor:"1,keyasint"`
	Certificate []byte           `json:"certificate" cbor:"2,keyasint"`
	// Signature is ECDSA over the SHA-256 of the message, in ASN.1.
	Signature []byte `json:"signature" cbor:"3,keyasint"`
}

// Evidence asks every member for the events that concern a hit. The checkpoints in the result are this node's own
// copies, not the answering member's.
func (s *Service) Evidence(ctx context.Context, q EvidenceQuery) ([]NodeEvidence, error) {
	return s.searchAll(ctx, pathEvidence, q, q.makeInquiry())
}

func (s *Service) answerEvidence(ctx context.Context, q EvidenceQuery) (NodeEvidence, error) {
	return s.searchHeld(ctx, q.makeInquiry())
}

func (q *EvidenceQuery) makeInquiry() inquiry {
	terms := []audit.Term{audit.ByRecord(q.Record), audit.ByQuery(q.Query)}
	for id := range strings.FieldsSeq(q.Siblings) {
		terms = append(terms, audit.ByRecord(watchlist.AdjudicationID(id)))
	}
	return inquiry{from: q.From, entry: q.Entry, trim: q.trim, lookups: func(post string) []lookup {
		isCore := func(e *watchlist.AuditEvent) bool {
			maySupply := post == "" || post == q.Post || e.Kind != watchlist.AuditSearch
			return q.isCore(e) && maySupply
		}
		return []lookup{
			{terms, isCore, maxCore},
			{[]audit.Term{audit.ByUse(q.Entry)}, q.isUse, MaxUses},
		}
	}}
}

// Sign signs b with this node's key, under a certificate of the authority in force.
func (s *Service) Sign(b []byte) (Signature, error) {
	c := s.Cluster.CertificateInForce()
	sum := sha256.Sum256(b)
	sig, err := c.PrivateKey.(*ecdsa.PrivateKey).Sign(rand.Reader, sum[:], crypto.SHA256)
	if err != nil {
		return Signature{}, fmt.Errorf("signing: %w", err)
	}
	return Signature{Node: s.Cluster.ID(), Certificate: c.Leaf.Raw, Signature: sig}, nil
}

// Check verifies a signature over b, and that authority had certified the named node at the time at.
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

// WitnessedBytes returns the bytes that a witness of these checkpoints signs.
func WitnessedBytes(list []watchlist.AuditCheckpoint) ([]byte, error) {
	b, err := command.Marshal(list)
	return append([]byte(witnessContext), b...), err
}

// Witnesses asks the other members to sign that they hold the same checkpoints. A member that is unreachable or
// disagrees is left out.
func (s *Service) Witnesses(ctx context.Context, list []watchlist.AuditCheckpoint) []Signature {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	others := s.Cluster.Directory.Others()
	all := make([]Signature, len(others))
	var wg sync.WaitGroup
	for i, m := range others {
		wg.Go(func() {
			if err := transport.Post(ctx, s.Cluster.Net.Client(), m.ID, pathWitness, list, &all[i]); err != nil {
				s.Log.Warn("a member does not witness the checkpoints of audit logs", "member", string(m.ID), "error", err)
				all[i] = Signature{}
			}
		})
	}
	wg.Wait()
	return slices.DeleteFunc(all, func(sig Signature) bool { return sig.Node == "" })
}

// witness signs a list of checkpoints if this node holds the same ones.
func (s *Service) witness(ctx context.Context, list []watchlist.AuditCheckpoint) (Signature, error) {
	if err := s.Cluster.Linearizable(ctx); err != nil { // this node may be behind the caller
		return Signature{}, err
	}
	signed, err := WitnessedBytes(list)
	if err != nil {
		return Signature{}, err
	}
	own := make([]watchlist.AuditCheckpoint, 0, len(list))
	for _, c := range list {
		x, err := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(c.Node, c.Number))
		if err != nil {
			return Signature{}, err
		}
		own = append(own, x)
	}
	if mine, err := WitnessedBytes(own); err != nil || !bytes.Equal(mine, signed) {
		return Signature{}, errors.Join(errors.New("these are not the checkpoints that this node remembers"), err)
	}
	return s.Sign(signed)
}
