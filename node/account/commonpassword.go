package account

import (
	_ "embed"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/ccojocar/zxcvbn-go/match"
	"github.com/ccojocar/zxcvbn-go/scoring"
	"github.com/trustelem/zxcvbn/frequency"
	"golang.org/x/text/unicode/norm"
)

// Passwords are judged by the lists and the scoring of zxcvbn (Wheeler, USENIX Security 2016). One port has the newer lists, and
// the other the scoring. Their matchers are not used: they index all lists at the start of every command, and know no French keyboard.
const (
	// minPasswordBits stands for about 10^8 guesses, from which the paper's scale calls a password safely unguessable.
	minPasswordBits = 27
	// maxJudged is how many bytes of a password are judged, which bounds the work.
	maxJudged = 100
)

// regionalWords is a model-written list of what people here would try first, since zxcvbn's lists are English.
//
//go:embed commonwords.txt
var regionalWords string

// keyRuns are the alphabet, the digits and the usual walks over QWERTY and AZERTY keyboards.
const keyRuns = "abcdefghijklmnopqrstuvwxyz\n01234567890\n123456789101112131415\n11223344556677889900\n111222333444555666\n" +
	"qwertyuiopasdfghjklzxcvbnm\nazertyuiopqsdfghjklmwxcvbn\n1q2w3e4r5t6y7u8i9o0p\n1a2z3e4r5t6y7u8i9o0p\na1b2c3d4e5f6g7h8\n" +
	"q1w2e3r4t5y6u7i8o9p0\na1z2e3r4t5y6u7i8o9p0\n1qaz2wsx3edc4rfv5tgb\nqazwsxedcrfvtgbyhn\naqwzsxedcrfvtgbyhn\n" +
	"!@#$%^&*()_+\n&e\"'(-e_ca)=\n147258369\n7894561230"

var (
	// undisguise undoes the usual ways of writing a word differently.
	undisguise = strings.NewReplacer("@", "a", "4", "a", "3", "e", "1", "i", "0", "o", "$", "s", "5", "s", "7", "t",
		" ", "", "-", "", "_", "", ".", "", "'", "")
	yearPattern = regexp.MustCompile(`^(19|20)\d\d$`)
)

// loadWordRanks returns the best place of each word in any list, from 1.
var loadWordRanks = sync.OnceValue(func() map[string]int {
	lists := slices.Collect(maps.Values(frequency.FrequencyLists))
	lists = append(lists, strings.Fields(regionalWords))
	ranks := map[string]int{}
	for _, list := range lists {
		for i, word := range list {
			if rank, isKnown := ranks[word]; !isKnown || i < rank {
				ranks[word] = i + 1
			}
		}
	}
	return ranks
})

// isCommonPassword reports whether a password is a common one, or is put together from few common parts. Case and accents don't count.
func isCommonPassword(password string) bool {
	letters := []rune(norm.NFD.String(strings.ToLower(password)))
	text := string(slices.DeleteFunc(letters, unicode.IsMark))
	text = text[:min(len(text), maxJudged)]
	var parts []match.Match
	for from := range len(text) {
		for to := from + 1; to <= len(text); to++ {
			if guesses := countGuesses(text, from, to); guesses > 0 {
				parts = append(parts, match.Match{Pattern: "common", I: from, J: to - 1, Entropy: math.Log2(float64(guesses))})
			}
		}
	}
	return scoring.MinimumEntropyMatchSequence(text, parts).Entropy < minPasswordBits
}

// countGuesses estimates how many guesses find text[from:to], or returns 0 if that part follows no pattern.
func countGuesses(text string, from, to int) int {
	const fewGuesses, years = 10, 100
	part, ranks := text[from:to], loadWordRanks()
	backwards := []byte(part)
	slices.Reverse(backwards)
	isRun := strings.Contains(keyRuns, part) || strings.Contains(keyRuns, string(backwards))
	isRepeated := strings.Index(text, part) < from
	switch {
	case len(part) > 2 && (isRun || isRepeated), len(part) == 1 && strings.Contains("0123456789!@#$*.?_-", part):
		return fewGuesses
	case yearPattern.MatchString(part):
		return years
	case ranks[part] > 0:
		return max(ranks[part], fewGuesses)
	case strings.Trim(part, " -_.'") != part:
		return 0 // What stands between two words counts by itself.
	}
	return fewGuesses * max(ranks[undisguise.Replace(part)], ranks[string(backwards)])
}
