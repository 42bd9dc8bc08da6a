package watchlist

import (
	"slices"
	"strings"

	"vigie/watchlist/frozen"
)

// LinkTo makes the entry a warrant for a person, who is given as by PersonID.
func (e *Entry) LinkTo(person EntryID) {
	e.Person = person
	if person == e.ID {
		e.Person = ""
	}
}

// HasSameCase reports whether two entries have one case reference, but for letter case, accents and punctuation.
func (e *Entry) HasSameCase(other *Entry) bool {
	return strings.Join(splitFolded(e.CaseReference), "") == strings.Join(splitFolded(other.CaseReference), "")
}

// IsSurelySamePerson reports whether two entries may be linked without asking anybody. They have the same document and primary name,
// and agree in birth, sex and parents where both state them. A lost, stolen or forged document may have had several bearers.
func (e *Entry) IsSurelySamePerson(other *Entry) bool {
	isOwn := func(d Document) bool {
		return d.Status != DocumentLost && d.Status != DocumentStolen && d.Status != DocumentForged
	}
	sharesDocument := slices.ContainsFunc(e.Documents, func(d Document) bool {
		return slices.ContainsFunc(other.Documents, func(x Document) bool { return d.Same(x) && isOwn(d) && isOwn(x) })
	})
	sharesName := len(e.Names) > 0 && len(other.Names) > 0 && haveSameWords(e.Names[0].Full, other.Names[0].Full)
	fit := func(a, b string) bool { return a == "" || b == "" || haveSameWords(a, b) }
	birthsFit := len(e.Births) == 0 || len(other.Births) == 0 || e.sharesBirth(other)
	parentsFit := fit(e.Parents.Father, other.Parents.Father) && fit(e.Parents.Mother, other.Parents.Mother)
	sexFits := fit(string(e.Sex), string(other.Sex))
	return sharesDocument && sharesName && birthsFit && parentsFit && sexFits && e.Specimen == other.Specimen && !e.DistinctFrom(other)
}

// MayShareDocument reports whether an entry may have a document of another entry of its owner. It may if they are two people, or
// two warrants. An import can't ask whose warrant a row is, and must not leave a warrant out.
func (e *Entry) MayShareDocument(other *Entry, isImported bool) bool {
	isWarrant := isImported || e.Person != "" || e.PersonID() == other.PersonID()
	return e.DistinctFrom(other) || isWarrant && !e.HasSameCase(other)
}

// DescribeSharedDocument says what to do about an entry that may not share its document with the entry other.
func DescribeSharedDocument(other EntryID) string {
	return "entry " + string(other) + " of the same owner has this document: change that one; or, for another case of that person, " +
		"name it in same_person_as (--same-person-as); or say in distinct_from why they are two people"
}

func (e *Entry) sharesBirth(other *Entry) bool {
	return slices.ContainsFunc(e.Births, func(b Birth) bool {
		return slices.ContainsFunc(other.Births, func(x Birth) bool { return x.From == b.From && x.To == b.To })
	})
}

func haveSameWords(a, b string) bool {
	x, y := splitFolded(a), splitFolded(b)
	slices.Sort(x)
	slices.Sort(y)
	return slices.Equal(x, y)
}

// splitFolded returns the words of a text. The state machine relies on it, so its results never change.
func splitFolded(text string) []string {
	isSeparator := func(r rune) bool { return frozen.IsSpace(r) || strings.ContainsRune("-–_/.,;:'’()°", r) }
	return strings.FieldsFunc(frozen.Fold(text), isSeparator)
}

// checkPerson keeps links within a country, so that no partner can attach its entry to a person of ours.
func (e *Entry) checkPerson(c *checker) {
	isAbroad := e.ID.Valid() && e.Person.Origin() != e.ID.Origin()
	if e.Person != "" && (!e.Person.Valid() || e.Person == e.ID || isAbroad) {
		c.add("/same_person_as", "malformed", "give the id of another entry of the same country")
	}
}
