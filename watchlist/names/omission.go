package names

// Papers differ in how many of a person's given names they hold. Where a longer name is a shorter one
// with more given names, the words left over cost in full up to the weight firstOmitted, about one word,
// and furtherExtra beyond it. agreeFrom is the similarity from which two words count as the same there.
const (
	firstOmitted = 0.85
	furtherExtra = 0.04
	agreeFrom    = 0.91
)

// omitsGivenNames reports whether the shorter of two aligned names is the longer one without two or more
// of its given names. Two words must agree, one of them a possible surname at an end of the longer name.
// The word with which the given names then begin must be paired or known as a given name: otherwise it may be
// a second surname, as in Ramirez Abadia Juan Carlos.
func (a *alignment) omitsGivenNames(probe, entry []*Token, sims *[MaxTokens][MaxTokens]float32, probeIsLonger bool) bool {
	longer := entry
	if probeIsLonger {
		longer = probe
	}
	var agrees [MaxTokens]bool
	count := 0
	for i, p := range probe {
		j := a.match[i]
		if j < 0 || float64(sims[i][j]) < agreeFrom || p.Class > Honorific {
			continue
		}
		if count++; probeIsLonger {
			agrees[i] = true
		} else {
			agrees[j] = true
		}
	}
	first, last := nameEnds(longer)
	if count < 2 || len(longer) < count+2 || first >= last {
		return false
	}
	isSurname := func(i int) bool { return agrees[i] && !longer[i].givenOnly }
	isGiven := func(i int) bool { return agrees[i] || longer[i].givenOnly || longer[i].Class == Honorific }
	return isSurname(last) && isGiven(first) || isSurname(first) && isGiven(first+1)
}

// nameEnds gives the places of the first and the last word that is neither particle nor initial, -1 without any.
func nameEnds(name []*Token) (first, last int) {
	first, last = -1, -1
	for i, t := range name {
		if t.Class > Honorific {
			continue
		}
		if last = i; first < 0 {
			first = i
		}
	}
	return first, last
}

// mayOmitGivenNames bounds omitsGivenNames for the longer name by what the best pair of each of its words is
// worth: it is true wherever omitsGivenNames is.
func mayOmitGivenNames(best []float64) bool {
	count := 0
	for _, b := range best {
		if b >= agreeFrom*shade(agreeFrom) {
			count++
		}
	}
	return count >= 2 && len(best) >= 4
}
