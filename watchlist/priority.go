package watchlist

import (
	"slices"

	"vigie/internal/texts"
)

// byPriority lists the actions in the order in which they go first when several owners ask
// for something about one person: that of the SIRENE Manual, section 2.2.1 (Commission
// Decision 2008/333/EC), with the inquiry check of Regulation (EU) 2018/1862 between the
// other two. A document can be taken whatever else is done, so that it comes last.
var byPriority = []Action{
	ActionArrest, ActionRefuse, ActionSpecificCheck, ActionInquiryCheck, ActionDiscreetCheck, ActionLocate, ActionSeizeDocument,
}

// Before reports whether an action goes before another one about the same person.
func (a Action) Before(b Action) bool {
	return slices.Index(byPriority, a) < slices.Index(byPriority, b)
}

// Links tells of the other entries on the person of a candidate: linked warrants, and entries of other owners.
type Links struct {
	// Entries are theirs, in the order of the lead.
	Entries []EntryID
	// First is the entry whose action goes first, the candidate's own among them; Action
	// is what it asks for.
	First  EntryID
	Action Action
	// HasWarrants tells that some of Entries are linked with the candidate's.
	HasWarrants bool
}

// Notice tells an officer which of several entries to follow.
func (l *Links) Notice() Advice {
	if l.HasWarrants {
		return texts.Get("lead.linked_entries", string(l.First))
	}
	return texts.Get("lead.several_services", string(l.First))
}

// SamePerson reports whether two candidates of one lead are taken for one person: they have
// a document in common, or each is strongly taken for the traveller.
func (c *Candidate) SamePerson(o *Candidate) bool {
	return c.Band == BandStrong && o.Band == BandStrong ||
		slices.ContainsFunc(c.Entry.Documents, func(d Document) bool { return slices.ContainsFunc(o.Entry.Documents, d.Same) })
}
