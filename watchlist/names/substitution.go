package names

// Two words that are only somewhat alike are more often two names than one name misspelt: Castro and
// Castillo, Ahmed and Mohamed. Under the similarity doubtBelow, such a pair adds doubtSlope times what it lacks
// to its weight, so that the other words of a long name can't hide it. Both were chosen on half of the
// labelled pairs of name_bench.
const (
	doubtBelow = 0.84
	doubtSlope = 4
)

// substitutionCost is what a pair of words of similarity s costs beyond its weight, in units of that weight. Short
// forms, single slips of the hand and words without their vowels cost nothing more: their likeness has a reason.
func substitutionCost(a, b *Token, s float64) float64 {
	if s >= doubtBelow || a.Class != Core || b.Class != Core || a.Consonantal || b.Consonantal || isShortened(a, b) {
		return 0
	}
	if (len(a.Families) == 0 || len(b.Families) == 0) && letterDistance(a.Text, b.Text) <= 1 {
		return 0
	}
	return doubtSlope * (doubtBelow - s)
}

// swapsGenerations reports whether two aligned names are those of father and son: Hasan bin Ahmad al-Ubaidi and
// Ahmad bin Hasan al-Ubaidi. A family name must follow in both. Without one, the two may be a single name
// with its surname first and last.
func (a *alignment) swapsGenerations(probe, entry []*Token) bool {
	for i := 1; i+2 < len(probe); i++ {
		j := a.match[i]
		if j > 0 && a.match[i-1] == j+1 && a.match[i+1] == j-1 && a.match[len(probe)-1] > j+1 &&
			probe[i-1].Text != probe[i+1].Text && particleKind(probe[i]) == "son" && entry[j].Class == Particle {
			return true
		}
	}
	return false
}
