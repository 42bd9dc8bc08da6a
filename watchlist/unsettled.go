package watchlist

import "slices"

// maxCarriedBy is the most items of Encounter.CarriedBy.
const maxCarriedBy = 6

// MarkUnsettled returns the Encounter.CarriedBy of an unsettled namesake, in which the first kind stands twice. Earlier releases
// never repeat a kind, and pass the list on unchanged. They would refuse a new field in a receipt or a finding, and the referral
// would be lost during an upgrade or at an older home.
func MarkUnsettled(kinds []EvidenceKind) []EvidenceKind {
	if len(kinds) == 0 {
		kinds = []EvidenceKind{EvidenceName}
	}
	return slices.Concat(kinds[:1], kinds[:min(len(kinds), maxCarriedBy-1)])
}

// IsUnsettled reports whether the candidate was a mere namesake, whom no answer settled.
func (e *Encounter) IsUnsettled() bool {
	return len(e.CarriedBy) > 1 && e.CarriedBy[0] == e.CarriedBy[1]
}

// Kinds returns the kinds of evidence that supported the candidate, each once.
func (e *Encounter) Kinds() []EvidenceKind {
	if e.IsUnsettled() {
		return e.CarriedBy[1:]
	}
	return e.CarriedBy
}

// IsConcealed reports whether the record is about an unsettled namesake whom the second line has never confirmed. The first line
// then learns nothing of the entry, and decides nothing.
func (a *Adjudication) IsConcealed() bool {
	confirms := func(s VerdictStep) bool { return s.Verdict == VerdictConfirmed && s.Role.SecondLine() && !s.Late }
	return a.Encounter.IsUnsettled() && !slices.ContainsFunc(a.Steps, confirms)
}
