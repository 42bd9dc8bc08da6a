package dossier

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path"
	"slices"
	"time"

	"vigie/models"
	"vigie/node/audit/evidence"
	"vigie/watchlist"
	"vigie/watchlist/plaintext"
)

// Format is the version of the archive that this release writes and reads.
const Format = 1

// The files of an archive besides photos and calibration.
const (
	manifestFile  = "manifest.json"
	signatureFile = "signature.json"
	caseFile      = "dossier.json"
	pageFile      = "dossier.html"
)

// Disclosed is the part that all files for a court share: whose list the file is about, who disclosed it to whom and
// why, and the extracts of the audit logs.
type Disclosed struct {
	Format int `json:"format"`
	// Cluster and Origin say whose list it is.
	Cluster string           `json:"cluster"`
	Origin  watchlist.Origin `json:"origin"`
	MadeAt  time.Time        `json:"made_at"`
	// MadeBy is the account that disclosed the file to Recipient for Reason.
	MadeBy    string `json:"made_by"`
	Recipient string `json:"recipient"`
	Reason    string `json:"reason"`

	Logs []evidence.NodeEvidence `json:"logs"`
	// Witnesses holds the signatures of the nodes that confirm the checkpoints in Logs.
	Witnesses []evidence.Signature `json:"witnesses"`
	// Accounts maps the account ids in the events to names, and Nodes does the same for nodes.
	Accounts map[string]string           `json:"accounts"`
	Nodes    map[watchlist.NodeID]string `json:"nodes"`
}

// Hit is the content of the file about one hit.
type Hit struct {
	Disclosed
	Record watchlist.Adjudication `json:"record"`
	// LacksSearch tells that no log has given the event of the search.
	LacksSearch bool `json:"search_missing,omitempty"`
	// Stop is zero in the files of earlier releases.
	Stop Stop `json:"traveller,omitzero"`
	Overview
	// Entry is the entry at Record.Encounter.Revision, without templates. It is nil if the entry can't be shown, and
	// Absent then says why.
	Entry  *watchlist.Entry `json:"entry,omitempty"`
	Absent string           `json:"entry_absent,omitempty"`
	// Compared is the hit's extract of an own entry, if Entry is absent or is not the revision that was confirmed.
	Compared *watchlist.Entry `json:"entry_compared,omitempty"`
	// Alert is the entry as the handover page has it: the identity that was compared, with the present grounds. It may be nil.
	Alert *watchlist.Entry `json:"alert,omitempty"`
	// MissingPhotos lists the entry's photos that no reachable node had.
	MissingPhotos []watchlist.BlobID `json:"photos_missing,omitempty"`
	// Calibration describes the calibration of the search, or is nil if no face was compared.
	Calibration *Calibration `json:"calibration,omitempty"`
}

// Calibration describes the calibration of face scores, and the people on whom it was measured.
type Calibration struct {
	Version  string                         `json:"version"`
	Model    string                         `json:"model"`
	Decision *watchlist.CalibrationDecision `json:"decision,omitempty"`
	Groups   []Measured                     `json:"groups"`
}

// Measured holds the error rates of one group of people who were left out of the fit.
type Measured struct {
	Group   string `json:"group"`
	Persons int    `json:"persons"`
	// FMR is the false match rate over Strangers non-mated pairs, at a threshold that all groups share. FNMR is the false
	// non-match rate over Mated pairs at that threshold. Both are fractions of 1.
	FMR       float64 `json:"fmr"`
	Strangers int     `json:"stranger_pairs"`
	FNMR      float64 `json:"fnmr"`
	Mated     int     `json:"mated_pairs"`
}

// PoolFolds returns one row per group, from the rows of each fold. The test of all pairs has the same people as the two halves,
// so the halves count only in a calibration without it.
func PoolFolds(byFold map[string][]Measured) []Measured {
	var parts []Measured
	all := byFold[models.FoldAll]
	for _, fold := range slices.Sorted(maps.Keys(byFold)) {
		for _, p := range byFold[fold] {
			if fold == models.FoldAll || !slices.ContainsFunc(all, func(m Measured) bool { return m.Group == p.Group }) {
				parts = append(parts, p)
			}
		}
	}
	return Pool(parts)
}

// Pool merges the folds of each group. Every fold was measured on different people.
func Pool(parts []Measured) (out []Measured) {
	for _, p := range parts {
		i := slices.IndexFunc(out, func(m Measured) bool { return m.Group == p.Group })
		if i < 0 {
			out = append(out, p)
			continue
		}
		m := &out[i]
		m.FMR = weightedMean(m.FMR, m.Strangers, p.FMR, p.Strangers)
		m.FNMR = weightedMean(m.FNMR, m.Mated, p.FNMR, p.Mated)
		m.Persons, m.Strangers, m.Mated = m.Persons+p.Persons, m.Strangers+p.Strangers, m.Mated+p.Mated
	}
	return out
}

// weightedMean returns the mean of two rates, weighted by their numbers of pairs.
func weightedMean(a float64, n int, b float64, m int) float64 {
	if n+m == 0 {
		return 0
	}
	return (a*float64(n) + b*float64(m)) / float64(n+m)
}

// Why an entry is not in the file.
const (
	AbsentErased  = "erased"
	AbsentChanged = "changed"
	AbsentForeign = "foreign"
)

// Checkpoints lists the checkpoints of all logs, in a fixed order.
func (d *Disclosed) Checkpoints() (out []watchlist.AuditCheckpoint) {
	return watchlist.FlatMap(d.Logs, func(l evidence.NodeEvidence) []watchlist.AuditCheckpoint { return l.Checkpoints })
}

// manifest names the files of an archive.
type manifest struct {
	Format int               `json:"format"`
	MadeAt time.Time         `json:"made_at"`
	SHA256 map[string]string `json:"sha256"`
}

// signed is the content of signatureFile.
type signed struct {
	Cluster string `json:"cluster"`
	// Authority is the certificate (DER) that vouches for the nodes.
	Authority []byte `json:"authority"`
	evidence.Signature
}

// Signer signs on behalf of the node that makes a file.
type Signer interface {
	Sign(b []byte) (evidence.Signature, error)
}

// Pack writes a hit and its accompanying files into a signed archive. authority is the cluster's CA certificate in DER
// form.
func Pack(h *Hit, files map[string][]byte, authority []byte, s Signer) ([]byte, error) {
	h.Format = Format
	page, err := hitPage(h, files)
	if err != nil {
		return nil, err
	}
	all := maps.Collect(maps.All(files))
	all[pageFile] = page
	photos := h.Stop.Photos
	if c := h.Stop.Correction; c != nil {
		photos = slices.Concat(photos, c.Photos)
	}
	for i, p := range photos {
		all[fmt.Sprintf("traveller/%d-%s.%s", i+1, p.Source, path.Base(http.DetectContentType(p.Image)))] = p.Image
	}
	return h.pack(caseFile, h, all, authority, s)
}

// pack adds content as the JSON file name, signs the manifest of all files, and returns the archive.
func (d *Disclosed) pack(name string, content any, all map[string][]byte, authority []byte, s Signer) ([]byte, error) {
	var err error
	if all[name], err = json.MarshalIndent(content, "", "  "); err != nil {
		return nil, fmt.Errorf("write %s: %w", name, err)
	}
	all[name] = plaintext.EscapeJSON(all[name])
	m := manifest{Format: Format, MadeAt: d.MadeAt, SHA256: map[string]string{}}
	for name, b := range all {
		m.SHA256[name] = watchlist.Digest(b)
	}
	if all[manifestFile], err = json.MarshalIndent(m, "", "  "); err != nil {
		return nil, fmt.Errorf("write the manifest: %w", err)
	}
	sig, err := s.Sign(all[manifestFile])
	if err != nil {
		return nil, err
	}
	if all[signatureFile], err = json.MarshalIndent(signed{d.Cluster, authority, sig}, "", "  "); err != nil {
		return nil, fmt.Errorf("write the signature: %w", err)
	}
	return zipFiles(all, d.MadeAt)
}

func zipFiles(files map[string][]byte, at time.Time) ([]byte, error) {
	var buf bytes.Buffer
	z := zip.NewWriter(&buf)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: at})
		if err == nil {
			_, err = w.Write(files[name])
		}
		if err != nil {
			return nil, fmt.Errorf("pack %s: %w", name, err)
		}
	}
	if err := z.Close(); err != nil {
		return nil, fmt.Errorf("pack the archive: %w", err)
	}
	return buf.Bytes(), nil
}
