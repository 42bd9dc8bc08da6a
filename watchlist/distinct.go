package watchlist

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"vigie/watchlist/docnum"
	"vigie/watchlist/frozen"
)

// MaxDistinctions is how many entries one can be told apart from.
const MaxDistinctions = 20

// Distinction says that the person of another entry, who has the same document, is
// somebody else: a person has looked at both, and says why.
type Distinction struct {
	Entry  EntryID `json:"entry" cbor:"1,keyasint"`
	Reason string  `json:"reason" cbor:"2,keyasint"`
}

// DistinctFrom reports whether one of two entries says that the other is about somebody
// else.
func (e *Entry) DistinctFrom(other *Entry) bool {
	says := func(a, b *Entry) bool {
		return slices.ContainsFunc(a.Distinct, func(d Distinction) bool { return d.Entry == b.ID })
	}
	return says(e, other) || says(other, e)
}

// Same reports whether two documents are one: of the same number, which can be that of one
// document alone (docnum.Identifies), and of one issuer and kind, where both say.
func (d Document) Same(o Document) bool {
	number := docnum.Normalise(d.Number)
	return docnum.Identifies(number) && number == docnum.Normalise(o.Number) &&
		(d.Issuer == "" || o.Issuer == "" || d.Issuer == o.Issuer) &&
		(d.Type == "other" || o.Type == "other" || d.Type == o.Type)
}

func (e *Entry) checkDistinct(c *checker) {
	c.count("/distinct_from", len(e.Distinct), MaxDistinctions)
	for i, d := range e.Distinct {
		c.in("/distinct_from", i)
		if !d.Entry.Valid() || d.Entry == e.ID {
			c.add("/entry", "malformed", "the id of another entry")
		}
		if utf8.RuneCountInString(frozen.TrimSpace(d.Reason)) < MinFamilyReason {
			c.add("/reason", "too_short", fmt.Sprintf("say why they are two people, in at least %d characters", MinFamilyReason))
		} else {
			c.text("/reason", d.Reason, MaxNote, true)
		}
	}
	c.out()
}
