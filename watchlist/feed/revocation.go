package feed

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"vigie/watchlist"

	"golang.org/x/mod/sumdb/note"
)

// MaxRevocations is the most records of one revocation set.
const MaxRevocations = 1 << 18

// Revocation says that a record's last leaf, at Seq, is a Tombstone: it is shown no
// more. A copy that was put by an earlier leaf stops counting at once; a later leaf
// decides anew.
type Revocation struct {
	_      struct{} `cbor:",toarray"`
	Record string
	Seq    uint64
	// End says how an entry's alert ended, if the origin tells. Only a reader of BodiesV4 takes a set in which a record has one.
	End watchlist.AlertEnd `cbor:"-"`
	// Grounds are those of an executed alert whose case is disclosed. They and End.Corrected need a reader of BodiesV6.
	Grounds Grounds `cbor:"-"`
}

// Grounds are the fields of the group case that a prosecutor needs.
type Grounds struct{ LegalBasis, Offence, CaseReference string }

// GroundsOf returns the grounds of an entry.
func GroundsOf(e *watchlist.Entry) Grounds {
	return Grounds{LegalBasis: e.LegalBasis, Offence: e.Offence, CaseReference: e.CaseReference}
}

// AddTo returns a copy of an entry with these grounds.
func (g Grounds) AddTo(e *watchlist.Entry) *watchlist.Entry {
	out := e.Clone()
	out.LegalBasis, out.Offence, out.CaseReference = g.LegalBasis, g.Offence, g.CaseReference
	return out
}

// IsUsable reports whether there are grounds, and whether an entry may have them.
func (g Grounds) IsUsable() bool {
	isAboutGrounds := func(f watchlist.FieldError) bool {
		return f.Code != "required" && slices.Contains([]string{"/legal_basis", "/offence", "/case_reference"}, f.Pointer)
	}
	faults, _ := errors.AsType[watchlist.ValidationError](g.AddTo(&watchlist.Entry{}).Validate())
	return g != Grounds{} && !slices.ContainsFunc(faults, isAboutGrounds)
}

// The first lines of a set without kinds of endings, of a set with them, of a set with last words too, of one with links, and of
// one with the arrests that were meant.
const (
	plainSetLine   = "vigie-feed-revocations/1\n"
	endsSetLine    = "vigie-feed-revocations/2\n"
	wordsSetLine   = "vigie-feed-revocations/3\n"
	linksSetLine   = "vigie-feed-revocations/4\n"
	arrestsSetLine = "vigie-feed-revocations/5\n"
)

// lastWord follows each endedRecord in a set of version 3.
type lastWord struct {
	_                                  struct{} `cbor:",toarray"`
	Corrected                          uint64
	LegalBasis, Offence, CaseReference string
}

// lastLink follows each lastWord in a set of version 4.
type lastLink struct {
	_                     struct{} `cbor:",toarray"`
	CorrectedFrom, Spared uint64
	Person                watchlist.EntryID
}

// endedRecord is a Revocation as it travels in a set with kinds of endings.
type endedRecord struct {
	_      struct{} `cbor:",toarray"`
	Record string
	Seq    uint64
	Kind   watchlist.EndKind
	Into   watchlist.EntryID
}

// HasEnds reports whether a signed revocation set claims to have kinds of endings. It verifies nothing.
func HasEnds(set []byte) bool { return readSetLine(set) != plainSetLine }

// ReadSetVersion returns the version of the bodies that the reader of a signed revocation set needs. It verifies nothing.
func ReadSetVersion(set []byte) uint8 {
	versions := map[string]uint8{
		plainSetLine: BodiesV1, endsSetLine: BodiesV4, wordsSetLine: BodiesV6, linksSetLine: BodiesV7, arrestsSetLine: BodiesV8,
	}
	return versions[readSetLine(set)]
}

func readSetLine(set []byte) string {
	for _, line := range []string{endsSetLine, wordsSetLine, linksSetLine, arrestsSetLine} {
		if bytes.HasPrefix(set, []byte(line)) {
			return line
		}
	}
	return plainSetLine
}

// chooseLine returns the first line of the oldest version that holds all of the set.
func (s RevocationSet) chooseLine() string {
	if slices.ContainsFunc(s.Records, func(r Revocation) bool { return r.End.Arrest != "" }) {
		return arrestsSetLine
	}
	if slices.ContainsFunc(s.Records, func(r Revocation) bool { return r.End.CorrectedFrom != 0 || r.End.Person != "" }) {
		return linksSetLine
	}
	line := plainSetLine
	for _, r := range s.Records {
		if r.End.Corrected != 0 || r.Grounds != (Grounds{}) {
			return wordsSetLine
		}
		if r.End.Kind != "" {
			line = endsSetLine
		}
	}
	return line
}

// listValues returns what stands for the record in a set with that first line.
func (r Revocation) listValues(line string) []any {
	ended := endedRecord{Record: r.Record, Seq: r.Seq, Kind: r.End.Kind, Into: r.End.Into}
	switch g := r.Grounds; line {
	case arrestsSetLine:
		return append(r.listValues(linksSetLine), r.End.Arrest)
	case linksSetLine:
		return append(r.listValues(wordsSetLine), lastLink{CorrectedFrom: r.End.CorrectedFrom, Spared: r.End.Spared, Person: r.End.Person})
	case wordsSetLine:
		return []any{ended, lastWord{Corrected: r.End.Corrected, LegalBasis: g.LegalBasis, Offence: g.Offence, CaseReference: g.CaseReference}}
	case endsSetLine:
		return []any{ended}
	}
	return []any{r}
}

// readRevocation reads the first record of a set. It leaves out an ending that it can't use, so that the withdrawal still counts.
func readRevocation(plain []byte, line string) (r Revocation, rest []byte, err error) {
	if line == plainSetLine {
		rest, err = unmarshalFirst(plain, &r)
		return r, rest, err
	}
	var x endedRecord
	rest, err = unmarshalFirst(plain, &x)
	r = Revocation{Record: x.Record, Seq: x.Seq}
	switch x.Kind {
	case watchlist.EndExecuted, watchlist.EndLifted, watchlist.EndMistaken, watchlist.EndExpired, watchlist.EndMerged:
		r.End.Kind = x.Kind
	}
	id := watchlist.EntryID(x.Record)
	if x.Kind == watchlist.EndMerged && x.Into.Valid() && x.Into != id && x.Into.Origin() == id.Origin() {
		r.End.Into = x.Into
	}
	if err != nil || line == endsSetLine {
		return r, rest, err
	}
	var w lastWord
	rest, err = unmarshalFirst(rest, &w)
	if x.Kind == watchlist.EndExecuted {
		r.End.Corrected = w.Corrected
		r.Grounds = Grounds{LegalBasis: w.LegalBasis, Offence: w.Offence, CaseReference: w.CaseReference}
	}
	if err != nil || line == wordsSetLine {
		return r, rest, err
	}
	var link lastLink
	rest, err = unmarshalFirst(rest, &link)
	if r.End.Kind != "" {
		r.End.CorrectedFrom, r.End.Corrected, r.End.Spared = link.CorrectedFrom, w.Corrected, link.Spared
	}
	if r.End.Kind != "" && link.Person.Valid() && link.Person.Origin() == id.Origin() {
		r.End.Person = link.Person
	}
	if err != nil || line == linksSetLine {
		return r, rest, err
	}

	var arrest watchlist.AdjudicationID
	rest, err = unmarshalFirst(rest, &arrest)
	if arrest != "" && !watchlist.EntryID(arrest).Valid() {
		arrest = watchlist.ArrestUnclear
	}
	if x.Kind == watchlist.EndExecuted {
		r.End.Arrest = arrest
	}
	return r, rest, err
}

// RevocationSet are the records that were taken away from leaf From on, as of Size
// leaves. It is small, and fetched before anything else.
type RevocationSet struct {
	Feed       ID
	Epoch      uint64
	From, Size uint64
	Records    []Revocation
}

func (s RevocationSet) text(sum [32]byte, line string) string {
	return line + fmt.Sprintf("feed %s\nepoch %d\nfrom %d\nsize %d\ncount %d\nbox %s\n",
		s.Feed, s.Epoch, s.From, s.Size, len(s.Records), base64.StdEncoding.EncodeToString(sum[:]))
}

// Sign packs a set and signs it: the note, then the box, see splitRevocations. The
// records are in the order of Seq.
func (s RevocationSet) Sign(c *Codec, generation uint32, key []byte, signer note.Signer) ([]byte, error) {
	var plain bytes.Buffer
	enc := encoder.NewEncoder(&plain)
	line := s.chooseLine()
	for i, r := range s.Records {
		if r.Seq < s.From || r.Seq >= s.Size || i > 0 && r.Seq <= s.Records[i-1].Seq {
			return nil, reject(Malformed, "order of revocations")
		}
		for _, value := range r.listValues(line) {
			if err := enc.Encode(value); err != nil {
				return nil, errMalformed
			}
		}
	}
	if len(s.Records) > MaxRevocations {
		return nil, reject(Flood, "revocations")
	}
	box, err := c.seal(header{kind: boxRevocations, epoch: s.Epoch, first: s.From, size: s.Size, count: uint32(len(s.Records)), key: generation}, s.Feed, key, plainBytes{plain.Bytes()})
	if err != nil {
		return nil, err
	}
	n, err := note.Sign(&note.Note{Text: s.text(sha256.Sum256(box), line)}, signer)
	if err != nil {
		return nil, fmt.Errorf("sign revocations: %w", err)
	}
	return append(n, box...), nil
}

// splitRevocations parts a signed set into its note and its box, which begins with
// the magic of a box; a note is text and does not hold it.
func splitRevocations(b []byte) (signed, box []byte, err error) {
	i := bytes.Index(b[:min(len(b), maxNote)], []byte(boxMagic))
	if i < 0 {
		return nil, nil, reject(Malformed, "revocations")
	}
	return b[:i], b[i:], nil
}

// openRevocations checks signature, box and content. keys are the feed keys to check
// the signature with; it gives those that have signed.
func (c *Codec) openRevocations(b []byte, feed ID, keys []string, content ContentKeys) (s RevocationSet, signed []string, err error) {
	n, box, err := splitRevocations(b)
	if err != nil {
		return s, nil, err
	}
	text, signed, err := openNote(n, keys)
	if err != nil {
		return s, nil, err
	}
	h, plain, err := c.open(box, boxRevocations, feed, content)
	if err != nil {
		return s, nil, err
	}
	if h.count > MaxRevocations {
		return s, nil, reject(Flood, "revocations")
	}
	s = RevocationSet{Feed: feed, Epoch: h.epoch, From: h.first, Size: h.size}
	for range h.count {
		var r Revocation
		if r, plain, err = readRevocation(plain, readSetLine(b)); err != nil {
			return s, nil, reject(Malformed, "revocations")
		}
		id := watchlist.EntryID(r.Record)
		switch {
		case !id.Valid() || r.Seq < s.From || r.Seq >= s.Size || len(s.Records) > 0 && r.Seq <= s.Records[len(s.Records)-1].Seq:
			return s, nil, reject(Malformed, "revocations")
		case !feed.speaksFor(id):
			return s, nil, reject(ForeignOrigin, "")
		}
		r.Record = strings.Clone(r.Record)
		s.Records = append(s.Records, r)
	}
	if len(plain) > 0 || s.text(sha256.Sum256(box), readSetLine(b)) != text {
		return s, nil, reject(Malformed, "the signed text is of other revocations")
	}
	return s, signed, nil
}
