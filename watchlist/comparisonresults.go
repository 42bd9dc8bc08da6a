package watchlist

// ComparisonResult says how one kind of evidence came out. The values are stored.
type ComparisonResult uint8

// The results of a comparison.
const (
	ResultNotCompared ComparisonResult = iota
	// ResultPoorPhoto is a face that decides nothing, because one of the two photos is poor.
	ResultPoorPhoto
	ResultUndecided
	// ResultStatedOtherwise is a difference that rests on the traveller's word alone.
	ResultStatedOtherwise
	ResultDifferent
	ResultSimilar
	ResultSame
)

// ComparisonResults holds a result for each of ComparedKinds, in that order. It has no score and nothing of the traveller.
type ComparisonResults [8]ComparisonResult

// ComparedKinds returns the kinds of evidence that ComparisonResults has.
func ComparedKinds() []EvidenceKind {
	return []EvidenceKind{
		EvidenceFace, EvidenceName, EvidenceBirth, EvidenceDocument, EvidenceSex, EvidenceNationality, EvidenceParents, EvidenceBirthPlace,
	}
}

// IsZero reports whether nothing is known of any comparison.
func (r ComparisonResults) IsZero() bool { return r == ComparisonResults{} }
