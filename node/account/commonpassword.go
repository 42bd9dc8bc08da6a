package account

import (
	"compress/gzip"
	_ "embed"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Passwords are judged by the lists and the scoring of zxcvbn (Wheeler, USENIX Security 2016). Its ports to Go are not used:
// they build their tables at the start of every command, and know no French keyboard.
const (
	// minPasswordBits stands for about 10^8 guesses, from which the paper's scale calls a password safely unguessable.
	minPasswordBits = 27
	// maxJudged is how many bytes of a password are judged, which bounds the work.
	maxJudged = 100
)

// packedLists holds zxcvbn's six lists, each with the commonest word first and an empty line after it. packaging/zxcvbn.copyright
// gives their source.
//
//go:embed zxcvbnwords.txt.gz
var packedLists string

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
	var lists []byte
	unpacked, err := gzip.NewReader(strings.NewReader(packedLists))
	if err == nil {
		lists, err = io.ReadAll(unpacked)
	}
	if err != nil {
		panic("account: the embedded lists of common words are broken: " + err.Error()) // A test reads them.
	}
	ranks := map[string]int{}
	for _, list := range append(strings.Split(string(lists), "\n\n"), regionalWords) {
		for i, word := range strings.Fields(list) {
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
	// bits[n] is the least entropy of the first n bytes. Each is either guessed by brute force or ends a common part.
	bits, perByte := make([]float64, len(text)+1), math.Log2(countAlphabet(text))
	for to := 1; to <= len(text); to++ {
		bits[to] = bits[to-1] + perByte
		for from := range to {
			if guesses := countGuesses(text, from, to); guesses > 0 {
				bits[to] = min(bits[to], bits[from]+math.Log2(float64(guesses)))
			}
		}
	}
	return bits[len(text)] < minPasswordBits
}

// countAlphabet returns how many characters a search by brute force must try in each place of a text in lower case.
func countAlphabet(text string) (size float64) {
	const letters, digits, symbols = 26, 10, 33
	if strings.ContainsFunc(text, unicode.IsLower) {
		size += letters
	}
	if strings.ContainsFunc(text, unicode.IsDigit) {
		size += digits
	}
	if strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsLower(r) && !unicode.IsDigit(r) }) {
		size += symbols
	}
	return size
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
