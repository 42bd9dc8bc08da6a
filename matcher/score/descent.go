package score

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// The codes of evidence on parents and the place of birth.
const (
	CodeParentsSame      = "parents_same"
	CodeFatherSame       = "father_same"
	CodeMotherSame       = "mother_same"
	CodeParentsMixed     = "parents_one_differs"
	CodeParentsDiffer    = "parents_different"
	CodeBirthPlaceSame   = "birth_place_same"
	CodeBirthPlaceDiffer = "birth_place_different"
)

// These LLRs are estimates; no data at hand can fit them. m and u are as in llr.go.
const (
	// maxParentLLR caps one parent's name, since brothers and sisters share it.
	maxParentLLR = 2.0
	// parentDiffers: m 0.1, for guardians, nicknames and clerks' errors.
	parentDiffers = -1.0
	// birthPlaceSame: m 0.7, u 0.12, since many are born in the capital.
	birthPlaceSame = 0.8
	// birthPlaceDiffers: m 0.3, since one record names the village and another the district.
	birthPlaceDiffers = -0.5
	// sameWord is the similarity from which two words of a parent's name or of a place are one.
	sameWord = 0.85
)

// CompareParents holds father against father and mother against mother. own are the entry's own
// names: a surname that a parent shares with the child says nothing beyond the child's name, and
// is left out. It returns false when neither parent is known on both sides.
func CompareParents(table *names.Table, probe, entry watchlist.Parents, own []watchlist.Name) (watchlist.Evidence, bool) {
	ownWords := watchlist.FlatMap(own, func(n watchlist.Name) []*names.Token { return table.Parse(n).Tokens })
	father := compareParent(table, probe.Father, entry.Father, ownWords)
	mother := compareParent(table, probe.Mother, entry.Mother, ownWords)
	ev := watchlist.Evidence{Kind: watchlist.EvidenceParents, Score: 1, LLR: father + mother}
	switch {
	case father == 0 && mother == 0:
		return watchlist.Evidence{}, false
	case father > 0 && mother > 0:
		ev.Code, ev.Reason = CodeParentsSame, "Mêmes noms du père et de la mère."
	case father*mother < 0:
		ev.Score, ev.Code, ev.Reason = 0.5, CodeParentsMixed, "Le nom d'un parent correspond, celui de l'autre diffère."
	case father > 0:
		ev.Code, ev.Reason = CodeFatherSame, "Même nom du père."
	case mother > 0:
		ev.Code, ev.Reason = CodeMotherSame, "Même nom de la mère."
	default:
		ev.Score, ev.Code, ev.Reason = 0, CodeParentsDiffer, "La filiation diffère."
	}
	return ev, true
}

// compareParent gives the LLR of one parent's name, 0 when there is nothing to compare.
func compareParent(table *names.Table, probe, entry string, own []*names.Token) float64 {
	a, b := withoutOwn(nameWords(table, probe), own), withoutOwn(nameWords(table, entry), own)
	if len(a) == 0 || len(b) == 0 {
		return 0
	}
	shared, ok := containedWords(a, b)
	if !ok {
		shared = agreeButForSlip(a, b)
	}
	if len(shared) == 0 {
		return parentDiffers
	}
	llr := 0.0
	for _, t := range shared {
		llr += Shipped().equal(t.Frequency)
	}
	return min(maxParentLLR, llr)
}

// agreeButForSlip gives the words that two names share if the rest is merely misheard or mistyped, and otherwise nil.
// An officer types a parent's name from speech.
func agreeButForSlip(a, b []*names.Token) (shared []*names.Token) {
	paired := 0
	for _, p := range names.Compare(a, b).Pairs {
		if p.Rule == names.RuleMissing || p.Rule == names.RuleTwoNames {
			continue
		}
		paired++
		if p.Score >= sameWord {
			shared = append(shared, a[p.Probe])
		}
	}
	if paired < min(len(a), len(b)) {
		return nil
	}
	return shared
}

// withoutOwn drops the last and the first word of a parent's name where the child bears it, since
// the surname is written at either end. A name of one word stays, unless it is that surname alone.
func withoutOwn(words, own []*names.Token) []*names.Token {
	switch last := len(words) - 1; {
	case last == 0 && !words[0].IsGivenName() && holdsWord(own, words[0]):
		return nil
	case last < 1:
		return words
	case holdsWord(own, words[last]):
		return words[:last]
	case holdsWord(own, words[0]):
		return words[1:]
	}
	return words
}

// CompareBirthPlace holds the probe's place of birth against each of the entry's. A place agrees
// with a fuller form of itself (Pikine; Pikine, Dakar). It returns false when either side has none.
func CompareBirthPlace(table *names.Table, probe string, entry []watchlist.Birth) (ev watchlist.Evidence, ok bool) {
	shown := nameWords(table, probe)
	for _, b := range entry {
		listed := nameWords(table, b.Place)
		if len(shown) == 0 || len(listed) == 0 {
			continue
		}
		ev.Kind = watchlist.EvidenceBirthPlace
		if _, same := containedWords(shown, listed); same {
			ev.Score, ev.LLR, ev.Code, ev.Reason = 1, birthPlaceSame, CodeBirthPlaceSame, "Même lieu de naissance."
			return ev, true
		}
		ev.LLR, ev.Code, ev.Reason, ok = birthPlaceDiffers, CodeBirthPlaceDiffer, "Autre lieu de naissance.", true
	}
	return ev, ok
}

// nameWords gives the words of a text that name somebody or a place.
func nameWords(table *names.Table, text string) []*names.Token {
	if names.IsPlaceholder(text) {
		return nil
	}
	return slices.DeleteFunc(table.Parse(watchlist.Name{Full: text}).Tokens, func(t *names.Token) bool {
		return !isWholeWord(t) || names.IsFiller(t.Text)
	})
}

// containedWords reports whether every word of the shorter text is in the longer one, and gives those words.
func containedWords(a, b []*names.Token) ([]*names.Token, bool) {
	if len(b) < len(a) {
		a, b = b, a
	}
	return a, !slices.ContainsFunc(a, func(t *names.Token) bool { return !holdsWord(b, t) })
}

func holdsWord(words []*names.Token, word *names.Token) bool {
	return slices.ContainsFunc(words, func(t *names.Token) bool {
		similarity, _ := names.Similarity(t, word)
		return similarity >= sameWord
	})
}
