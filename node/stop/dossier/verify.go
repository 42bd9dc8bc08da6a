package dossier

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"vigie/cluster/member/pki"
	"vigie/node/audit"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
)

// The limits on an archive that is not trusted yet: its unpacked size in bytes, and its number of files.
const (
	maxUnpacked = 256 << 20
	maxFiles    = 1000
)

// Verified is the result of verifying an archive. Either Hit or Journal is set.
type Verified struct {
	Hit     *Hit     `json:"dossier,omitempty"`
	Journal *Journal `json:"journal,omitempty"`
	// Node signed the archive. Authority is the hexadecimal SHA-256 of the key of the CA that certifies the nodes.
	Node      watchlist.NodeID `json:"signed_by"`
	Authority string           `json:"authority"`
	// Events counts the events that are proved to have been in the logs. Excerpts counts those shown only in part, for
	// which the log's node vouches. Witnesses counts the other nodes that confirm the logs, and Missing lists the nodes
	// whose logs are absent.
	Events    int                `json:"events"`
	Excerpts  int                `json:"excerpts"`
	Witnesses int                `json:"witnesses"`
	Missing   []watchlist.NodeID `json:"missing,omitempty"`
}

// Disclosed returns the part that hits and journals share.
func (v *Verified) Disclosed() *Disclosed {
	if v.Journal != nil {
		return &v.Journal.Disclosed
	}
	return &v.Hit.Disclosed
}

// ErrAuthority means that none of the trusted certificate authorities vouches for an archive.
var ErrAuthority = errors.New("another authority than the one given vouches for it")

// Authorities parses a cluster's CA certificates from PEM. A file has two during a rotation, and more if old ones were
// kept.
func Authorities(text []byte) ([]*x509.Certificate, error) {
	var out []*x509.Certificate
	for {
		var block *pem.Block
		if block, text = pem.Decode(text); block == nil {
			return out, nil
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certificate %d: %w", len(out)+1, err)
		}
		out = append(out, cert)
	}
}

// Verify checks an archive from Pack or PackJournal offline. One of the trusted certificate authorities must vouch for
// the archive. If none is given, the archive's own CA is accepted and the caller must compare its fingerprint.
func Verify(b []byte, trusted ...*x509.Certificate) (*Verified, error) {
	files, err := unpack(b)
	if err != nil {
		return nil, err
	}
	var s signed
	if err := json.Unmarshal(files[signatureFile], &s); err != nil {
		return nil, errors.New("signature.json is missing or damaged: this is no file on a hit, or it was changed")
	}
	authority, err := x509.ParseCertificate(s.Authority)
	if err != nil {
		return nil, errors.New("the authority's certificate is damaged")
	}
	if len(trusted) > 0 && !slices.ContainsFunc(trusted, authority.Equal) {
		return nil, ErrAuthority
	}
	var m manifest
	if err := json.Unmarshal(files[manifestFile], &m); err != nil || m.Format != Format {
		return nil, fmt.Errorf("manifest.json is missing, damaged, or of another version (format %d, known is %d)", m.Format, Format)
	}
	if err := s.Check(files[manifestFile], authority, s.Cluster, m.MadeAt); err != nil {
		return nil, fmt.Errorf("manifest.json: %w", err)
	}
	if len(files) != len(m.SHA256)+2 {
		return nil, errors.New("there are files that the manifest does not name, or it names others")
	}
	for name, want := range m.SHA256 {
		if f, ok := files[name]; !ok || watchlist.Digest(f) != want {
			return nil, fmt.Errorf("%s was changed or is missing", name)
		}
	}
	out := &Verified{Node: s.Node, Authority: pki.SPKI(authority)}
	if text, ok := files[journalFile]; ok {
		err = json.Unmarshal(text, &out.Journal)
	} else {
		err = json.Unmarshal(files[caseFile], &out.Hit)
	}
	if err != nil || out.Journal == nil && out.Hit == nil {
		return nil, errors.New("dossier.json or journal.json is missing or damaged")
	}
	return out, out.checkLogs(authority, s.Cluster, s.Node)
}

// checkLogs checks every event's proof and every witness's signature.
func (v *Verified) checkLogs(authority *x509.Certificate, clusterID string, maker watchlist.NodeID) error {
	d := v.Disclosed()
	for _, l := range d.Logs {
		if l.Missing {
			v.Missing = append(v.Missing, l.Node)
			continue
		}
		if err := checkLogSignature(&l, authority, clusterID, d.MadeAt); err != nil {
			return fmt.Errorf("the log of node %s: %w", l.Node, err)
		}
		known := map[uint64]*watchlist.AuditCheckpoint{}
		for i, c := range l.Checkpoints {
			if c.Node == l.Node {
				known[c.Number] = &l.Checkpoints[i]
			}
		}
		if err := checkContiguous(l.Read, known); err != nil {
			return fmt.Errorf("the log of node %s: %w", l.Node, err)
		}
		for _, e := range l.Events {
			if err := checkProof(&e, known); err != nil {
				return fmt.Errorf("audit event %d of node %s: %w", e.Seq, l.Node, err)
			}
			v.Events++
			if e.Leaf != nil {
				v.Excerpts++
			}
		}
	}
	witnessed, err := evidence.WitnessedBytes(d.Checkpoints())
	if err != nil {
		return err
	}
	seen := map[watchlist.NodeID]bool{maker: true}
	for _, w := range d.Witnesses {
		if err := w.Check(witnessed, authority, clusterID, d.MadeAt); err != nil {
			return fmt.Errorf("witness %s: %w", w.Node, err)
		}
		if !seen[w.Node] {
			seen[w.Node] = true
			v.Witnesses++
		}
	}
	return nil
}

// checkLogSignature checks that a node signed what the file says about its log.
func checkLogSignature(l *evidence.NodeEvidence, authority *x509.Certificate, clusterID string, at time.Time) error {
	if l.Signature == nil || l.Signature.Node != cmp.Or(l.KeptBy, l.Node) {
		return errors.New("the node has not signed it")
	}
	b, err := l.Signed()
	if err != nil {
		return err
	}
	return l.Signature.Check(b, authority, clusterID, at)
}

// checkContiguous checks that each checkpoint of a span begins where the previous one ended.
func checkContiguous(s *evidence.CheckpointSpan, known map[uint64]*watchlist.AuditCheckpoint) error {
	if s == nil {
		return nil
	}
	for n := s.First; n <= s.Last; n++ {
		if c, before := known[n], known[n-1]; c == nil || n > s.First && c.First != before.Last+1 {
			return errors.New("a part of what was read is missing")
		}
	}
	return nil
}

func checkProof(e *audit.Proved, known map[uint64]*watchlist.AuditCheckpoint) error {
	c := known[e.Checkpoint]
	if c == nil {
		return errors.New("its checkpoint is missing")
	}
	if err := e.Check(c); err != nil {
		return err
	}
	_, err := e.Open()
	return err
}

// unpack reads all files of an archive, and refuses a name that occurs twice.
func unpack(b []byte) (map[string][]byte, error) {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, fmt.Errorf("no ZIP archive: %w", err)
	}
	if len(z.File) > maxFiles {
		return nil, fmt.Errorf("%d files of at most %d: this is no file on a hit", len(z.File), maxFiles)
	}
	files, room := map[string][]byte{}, int64(maxUnpacked)
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			return nil, fmt.Errorf("%q: %w", f.Name, err)
		}
		text, err := io.ReadAll(io.LimitReader(r, room+1))
		if err = errors.Join(err, r.Close()); err != nil {
			return nil, fmt.Errorf("%q: %w", f.Name, err)
		}
		if room -= int64(len(text)); room < 0 {
			return nil, fmt.Errorf("unpacked, it has more than %d MiB: this is no file on a hit", maxUnpacked>>20)
		}
		if _, twice := files[f.Name]; twice {
			return nil, fmt.Errorf("%q comes twice", f.Name)
		}
		files[f.Name] = text
	}
	return files, nil
}
