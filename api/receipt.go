package api

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// receipt is what a lead gives its reader to report on its candidates with, at any node
// and after any restart: leads are stored nowhere. Only members of the cluster can make
// one, and it holds nothing of the probe.
type receipt struct {
	_     struct{} `cbor:",toarray"`
	Query watchlist.QueryID
	At    int64
	Node  watchlist.NodeID
	Post  string
	By    string
	Shown []shown
}

type shown struct {
	_         struct{} `cbor:",toarray"`
	Entry     watchlist.EntryID
	Revision  uint64
	Band      watchlist.Band
	CarriedBy []watchlist.EvidenceKind
}

// encounter is what is recorded of a candidate.
func (r *receipt) encounter(c shown) watchlist.Encounter {
	return watchlist.Encounter{
		Query: r.Query, Entry: c.Entry, Revision: c.Revision, Band: c.Band, CarriedBy: c.CarriedBy,
		At: r.At, Node: r.Node, Post: r.Post, By: r.By,
	}
}

// shownOf gives what a record keeps of a candidate. It names the place of birth as the birth and
// the parents as the name: members and homes of an older release refuse a record with other kinds
// of evidence, and the verdict or discreet alert would be lost.
func shownOf(c watchlist.Candidate) shown {
	var kinds []watchlist.EvidenceKind
	for _, kind := range c.CarriedBy {
		switch kind {
		case watchlist.EvidenceBirthPlace:
			kind = watchlist.EvidenceBirth
		case watchlist.EvidenceParents:
			kind = watchlist.EvidenceName
		}
		if !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return shown{Entry: c.Entry.ID, Revision: c.Entry.Revision, Band: c.Band, CarriedBy: kinds}
}

// receiptOf begins the receipt of a lead that a request is answered with.
func (s *service) receiptOf(c *call, l *watchlist.Lead) *receipt {
	return &receipt{Query: l.Query, At: s.opt.Now().UnixMilli(), Node: l.Stamp.Node, Post: s.postOf(c), By: c.who.ID}
}

// issueReceipt seals the receipt of a lead's candidates and reported documents. It returns "" if the lead has neither.
func (s *service) issueReceipt(c *call, l *watchlist.Lead) (string, error) {
	r := s.receiptOf(c, l)
	r.Shown = list(l.Candidates, shownOf)
	for _, f := range l.Documents {
		if f.Kind != watchlist.ReportNear { // A near number only asks to be read again.
			r.Shown = append(r.Shown, shownOfDocument(f))
		}
	}
	if len(r.Shown) == 0 {
		return "", nil
	}
	return s.sealReceipt(r)
}

// shownOfDocument gives what a record keeps of a reported document. The report's id stands in for the entry's.
func shownOfDocument(f watchlist.DocumentFinding) shown {
	band := watchlist.BandStrong
	if f.Kind == watchlist.ReportConfusable || f.OtherType || f.IssuerUnknown {
		band = watchlist.BandPossible
	}
	return shown{
		Entry: watchlist.EntryID(f.Report.ID), Revision: f.Report.Revision, Band: band,
		CarriedBy: []watchlist.EvidenceKind{watchlist.EvidenceDocument},
	}
}

// postOf is where whoever makes a request works.
func (s *service) postOf(c *call) string {
	return cmp.Or(c.who.Post, s.opt.Post)
}

func (s *service) sealReceipt(r *receipt) (string, error) {
	b, err := command.Marshal(r)
	if err != nil {
		return "", err
	}
	marks, err := s.receiptMarks(b)
	if err != nil {
		return "", err
	}
	return base64.RawURLEncoding.EncodeToString(append(marks[0], b...)), nil
}

// openReceipt gives what a receipt says of one entry; the error has a pointer.
func (s *Server) openReceipt(text string, entry watchlist.EntryID) (watchlist.Encounter, error) {
	var r receipt
	var marks [][]byte
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err == nil && len(b) >= sha256.Size {
		if marks, err = s.receiptMarks(b[sha256.Size:]); err != nil {
			return watchlist.Encounter{}, err
		}
	}
	if !slices.ContainsFunc(marks, func(m []byte) bool { return hmac.Equal(b[:sha256.Size], m) }) || command.Unmarshal(b[sha256.Size:], &r) != nil {
		return watchlist.Encounter{}, failField("invalid", "/receipt", "not_genuine", "not the receipt of a lead of this cluster")
	}
	for _, c := range r.Shown {
		if c.Entry == entry {
			return r.encounter(c), nil
		}
	}
	return watchlist.Encounter{}, failField("invalid", "/entry_id", "not_in_lead", "no candidate or reported document of that lead")
}

// receiptMarks gives the marks that a receipt may have, that of a new one first.
func (s *Server) receiptMarks(b []byte) (out [][]byte, err error) {
	keys, err := s.opt.ReceiptKeys()
	for _, key := range keys {
		m := hmac.New(sha256.New, key)
		m.Write(b)
		out = append(out, m.Sum(nil))
	}
	return out, err
}
