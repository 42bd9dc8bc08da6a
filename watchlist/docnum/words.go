package docnum

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
)

// The tables hold words in capitals without accents. They are only read.
var (
	// labels name a document or its number. GHA begins the number of every Ghana Card.
	labels = setOf(`NUMERO NUM NRO NBR NUMBER REF DOC DOCUMENT DOCUMENTO PIECE TITRE SEJOUR PERMIS PERMIT LICENCE LICENSE VISA VISTO
		PASSEPORT PASSPORT PASSAPORTE PASS PASSP PSPT PPT PPN CARTE CARD CARTAO BILHETE IDENTITE IDENTITY IDENTIDADE NATIONALE NATIONAL
		CNI CNIB CNIE CIN NIN NINA NNI NIC NID NPI DNI NIE CEDEAO ECOWAS GHA`)
	// countries are the region's issuers, which clerks write before or after a number.
	countries = setOf(countryWords)
	// shortLabels are labels that could also be the letters of a number's series.
	shortLabels = setOf("N NO NR PP ID CI BI CC " + countryWords)
	// remarkWords begin a remark after a number.
	remarkWords = setOf(`DELIVRE DELIVREE DELIV EMIS EMISE ETABLI ETABLIE FAIT DATE EXP EXPIRE EXPIREE EXPIRATION VALABLE VALIDE
		PERIME PERIMEE PERDU PERDUE VOLE VOLEE FAUX ANCIEN ISSUED ISS DATED EXPIRES EXPIRED EXPIRY VALID UNTIL LOST STOLEN
		FAKE OLD NEW EMITIDO EMITIDA VALIDO VALIDA VALIDADE CADUCADO PERDIDO ROUBADO`)
	// connectives begin a remark when a date or another word follows them.
	connectives = setOf("A AU D DE DU EN LE PAR AT BY FROM IN OF ON ATE DA DO EM POR")
)

const countryWords = "BEN BFA CIV CPV GIN GMB GNB LBR MLI MRT NER NGA SEN SLE TGO MALI TOGO"

// unaccent takes the accents off the capitals of French and Portuguese.
var unaccent = strings.NewReplacer(
	"À", "A", "Á", "A", "Â", "A", "Ã", "A", "Ç", "C", "É", "E", "È", "E", "Ê", "E",
	"Í", "I", "Î", "I", "Ï", "I", "Ó", "O", "Ô", "O", "Õ", "O", "Ú", "U", "Û", "U",
)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for _, w := range strings.Fields(words) {
		set[w] = true
	}
	return set
}

// datePattern matches 12/03/2020, 12.03.20, 2020-03-12, 03/2020 and 12 mars 2020.
const datePattern = `(?:[0-3]?\d[./-][0-3]?\d[./-](?:19|20)?\d\d|(?:19|20)\d\d[./-][01]\d[./-][0-3]\d|[01]\d/(?:19|20)\d\d|` +
	`[0-3]?\d(?:er)?[ ./-]+(?:de )?\pL{3,9}[ ./-]+(?:de )?(?:19|20)\d\d)\b`

var (
	date        = lazyregexp.New(`\b` + datePattern)
	leadingDate = lazyregexp.New(`^` + datePattern)
	year        = lazyregexp.New(`^(19|20)\d\d$`)
)

// word is a run of letters and digits in a text.
type word struct {
	text string
	// key is the word in capitals without accents, as the tables have it.
	key string
	// before is what parts the word from the one before; rest is the text from the word on.
	before, rest string
}

// splitWords cuts a text into words. The º of "nº" is a letter to Unicode, and a mark here.
func splitWords(text string) []word {
	inWord := func(r rune) bool {
		return r != 'º' && (unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r))
	}
	var words []word
	for {
		from := strings.IndexFunc(text, inWord)
		if from < 0 {
			return words
		}
		w := word{text: text[from:], before: text[:from], rest: text[from:]}
		if to := strings.IndexFunc(w.rest, func(r rune) bool { return !inWord(r) }); to >= 0 {
			w.text = w.rest[:to]
		}
		w.key = Normalise(unaccent.Replace(strings.ToUpper(w.text)))
		words, text = append(words, w), w.rest[len(w.text):]
	}
}

// joinWords gives the normalised number that the words make.
func joinWords(words []word) string {
	var b strings.Builder
	for _, w := range words {
		b.WriteString(Normalise(w.text))
	}
	return b.String()
}

func (w word) hasDigit() bool { return strings.ContainsAny(w.key, "0123456789") }

func (w word) beginsDate() bool { return leadingDate.MatchString(w.rest) }

// isMarked reports whether a sign after the word shows it to be a label: "N°", "No.", "ID:".
func (w word) isMarked() bool {
	after := w.rest[len(w.text):]
	if strings.HasPrefix(after, ". ") || strings.HasPrefix(after, ".") && w.key == "NO" {
		return true
	}
	sign, _ := utf8.DecodeRuneInString(strings.TrimLeft(after, " .\u00a0"))
	return strings.ContainsRune("°º˚:#", sign)
}

// isOrdinary reports whether the word looks like one of a language, and not like the letters
// of a series or an office's initials: five letters, an accent, or four written as a name.
func (w word) isOrdinary() bool {
	switch {
	case w.hasDigit():
		return false
	case len(w.key) >= 5 || len(w.key) != len(w.text):
		return true
	}
	return len(w.key) == 4 && w.text == w.key[:1]+strings.ToLower(w.key[1:])
}

// mayFollowSeries reports whether letters before the word may be a series. They are none when
// the word has a series of its own, as A0471902 has.
func (w word) mayFollowSeries() bool { return !w.hasDigit() || isDigit(w.key[0]) }
