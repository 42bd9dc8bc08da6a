package names

import "strings"

// isShortened reports whether one of two words is a short form of the other by the rules.
func isShortened(a, b *Token) bool {
	if len(a.Text) > len(b.Text) {
		a, b = b, a
	}
	return shortForm(a, b) || shortEnd(a, b) || isContraction(a, b) || isClipped(a, b)
}

// isContraction reports whether short is long written with a few of its consonants: Mstph for Moustapha.
func isContraction(short, long *Token) bool {
	if !short.contracted || long.Consonantal || long.Class != Core || len(long.Text) < len(short.Text)+2 || short.Text[0] != long.Text[0] {
		return false
	}
	rest := short.Text
	for i := 0; i < len(long.Text) && rest != ""; i++ {
		if long.Text[i] == rest[0] {
			rest = rest[1:]
		}
	}
	return rest == ""
}

// mayBeContraction reports whether a word is three to five Latin letters without a vowel.
func mayBeContraction(t *Token) bool {
	return len(t.Text) >= 3 && len(t.Text) <= 5 && t.Source == "" && !t.Consonantal && !strings.ContainsAny(t.Text, "aeiouy")
}

// compoundHeads begin Yoruba and Igbo names that are a sentence, such as Oluwa-seun (God is thanked). The
// bearer is called by the head or by the rest. A longer head stands before a shorter one that begins it.
var compoundHeads = []string{"oluwa", "olu", "chukwu", "baba", "ade", "ola", "ayo", "omo", "akin", "ife", "temi", "anu"}

// minCompoundRest is the number of letters from which the rest of such a name is a name.
const minCompoundRest = 4

// cutCompound gives the head and the rest of a compound name, or two empty strings.
func cutCompound(w string) (head, rest string) {
	for _, head := range compoundHeads {
		if rest, ok := strings.CutPrefix(w, head); ok && len(rest) >= minCompoundRest {
			return head, rest
		}
	}
	return "", ""
}

// isClipped reports whether short is what the bearer of the compound name long is called: its head (Ayo
// for Ayodele), or its rest behind the shorter head of the same meaning (Olufemi for Oluwafemi).
func isClipped(short, long *Token) bool {
	if long.Called == nil {
		return false
	}
	head, rest := cutCompound(long.Text)
	return head != "" && short.Text == head || head == "oluwa" && (short.Text == "olu" || short.Text == "olu"+rest)
}

// hasFeminineEnding reports whether long is short with the ending that Arabic feminine names take in the
// region: Salima and Salimata, Habiba and Habibatou.
func hasFeminineEnding(short, long *Token) bool {
	stem, ok := strings.CutSuffix(short.Sounds[0], "a")
	ending, begins := strings.CutPrefix(long.Sounds[0], stem)
	return ok && begins && (ending == "aTu" || ending == "aTa" || ending == "eTu" || ending == "aT") && shortForm(short, long)
}

// shortScore scores two words of which one is a short form of the other. The regular ways to shorten
// a name score more than a common beginning or end.
func shortScore(a, b *Token) float64 {
	if len(a.Text) > len(b.Text) {
		a, b = b, a
	}
	if godAlone(a, b) || isContraction(a, b) || hasFeminineEnding(a, b) || len(a.Text) > minCompoundRest+2 && isClipped(a, b) {
		return scoreRegularShort
	}
	return scoreShort
}
