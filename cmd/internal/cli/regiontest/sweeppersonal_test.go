package regiontest

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"vigie/api/apitest"
	"vigie/watchlist"
)

// dataKind is a set of kinds of personal data.
type dataKind int

const (
	// listedIdentity is the name of an entry, or the number of a reported document.
	listedIdentity dataKind = 1 << iota
	// discreetIdentity is the name of an entry that asks for a discreet check.
	discreetIdentity
	// sweptCaseFacts is what an entry says about the case.
	sweptCaseFacts
	// travellerPapers is what a traveller has shown, or a claimant has stated.
	travellerPapers

	wholeList = listedIdentity | discreetIdentity | sweptCaseFacts
)

// seenBy says what a person of each role may see. An API key sees no traveller, and the other roles see nothing.
var seenBy = map[watchlist.Role]dataKind{
	officer:    listedIdentity | travellerPapers,
	supervisor: wholeList | travellerPapers,
	admin:      wholeList | travellerPapers,
	keeper:     wholeList,
}

// personalData makes up names and numbers, and finds them again in any text.
type personalData struct {
	random *rand.Rand
	// kinds holds every word that was made up, in lower case.
	kinds map[string]dataKind
}

// madeUpWord matches what drawWord and drawNumber return, in lower case.
var madeUpWord = regexp.MustCompile(`z[a-z0-9]{8}`)

func newPersonalData() *personalData {
	return &personalData{random: rand.New(rand.NewPCG(1, 2)), kinds: map[string]dataKind{}}
}

func (p *personalData) drawWord(kind dataKind) string {
	word := "Z"
	for range 4 {
		word += string([]byte{"aeiou"[p.random.IntN(5)], "bdfgklmnprstv"[p.random.IntN(13)]})
	}
	p.kinds[strings.ToLower(word)] = kind
	return word
}

func (p *personalData) drawName(kind dataKind) string {
	return p.drawWord(kind) + " " + strings.ToUpper(p.drawWord(kind))
}

func (p *personalData) drawNumber(kind dataKind) string {
	number := fmt.Sprintf("Z%08d", p.random.IntN(1e8))
	p.kinds[strings.ToLower(number)] = kind
	return number
}

func (p *personalData) drawBirth() string {
	return fmt.Sprintf("%d-%02d-%02d", 1940+p.random.IntN(55), 1+p.random.IntN(12), 1+p.random.IntN(28))
}

// find returns the kinds of personal data in a text.
func (p *personalData) find(text string) (found dataKind) {
	for _, word := range madeUpWord.FindAllString(strings.ToLower(text), -1) {
		found |= p.kinds[word]
	}
	return found
}

// check fails the test if text holds a planted value, or personal data that is not among mayShow.
func (p *personalData) check(t *testing.T, what, text string, mayShow dataKind) {
	t.Helper()
	apitest.CheckNotRepeated(t, what, text)
	text = strings.ToLower(text)
	for _, at := range madeUpWord.FindAllStringIndex(text, -1) {
		if p.kinds[text[at[0]:at[1]]]&^mayShow != 0 {
			t.Errorf("%s shows personal data: …%s…", what, text[max(0, at[0]-150):min(len(text), at[1]+50)])
			return
		}
	}
}
