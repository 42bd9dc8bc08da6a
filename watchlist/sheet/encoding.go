package sheet

import (
	"bytes"
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html/charset"

	"vigie/internal/lazyregexp"
)

// CodeEncoding is the code of the Error for a file whose text comes out garbled.
const CodeEncoding = "file_encoding"

// Text is Decode for a file that declares no encoding.
func Text(file []byte) ([]byte, error) {
	text, _, err := Decode(file, "")
	return text, err
}

// Peek returns the text of a file's first bytes without the space in front, to tell its format by. It may be garbled.
func Peek(file []byte, size int) []byte {
	text, _ := Text(file[:min(len(file), size)])
	return bytes.TrimLeft(text, " \t\r\n")
}

// Decode turns a file's bytes into UTF-8 whose lines end with \n or \r\n, and names the encoding. The library reads UTF-8, UTF-16
// with its byte order mark, Windows-1252, and the declared encoding if that is not "". The error is an Error. With CodeEncoding, the
// garbled text comes with it.
func Decode(file []byte, declared string) (text []byte, encoding string, err error) {
	if isPacked(file) {
		return nil, "", Error{Line: 1, Detail: "this is a workbook, not a text: save its sheet as CSV UTF-8"}
	}
	// The library looks at 1,024 bytes, and ASCII tells it nothing. The accent makes it call a file of ASCII alone UTF-8.
	sample := bytes.TrimLeftFunc(file, isASCII)
	sample = slices.Concat(sample[:min(len(sample), 1024)], []byte("é\n"))
	decoder, name, _ := charset.DetermineEncoding(sample, "text/plain; charset="+declared)
	if text, err = decoder.NewDecoder().Bytes(file); err != nil {
		return nil, "", err
	}
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	text = endLines(bytes.TrimSuffix(text, []byte("\x1a"))) // MS-DOS ends a text so.
	encoding = strings.TrimSuffix(strings.TrimSuffix(name, "le"), "be")
	return text, encoding, checkDecoded(file, text, encoding)
}

func isASCII(r rune) bool { return r < utf8.RuneSelf }

// checkDecoded refuses a text that shows that its file has another encoding than the one in which it was read.
func checkDecoded(file, text []byte, encoding string) error {
	refuse := func(before []byte, cause string) error {
		line := 1 + bytes.Count(before, []byte("\n"))
		return Error{Line: line, Code: CodeEncoding, Detail: cause + ": save it from its source as CSV UTF-8, or a table as .xlsx"}
	}
	if at := bytes.IndexByte(text, 0); at >= 0 {
		return refuse(text[:at], "the file is no text, or UTF-16 without a byte order mark")
	}
	if encoding == "utf-8" && !utf8.Valid(file) {
		return refuse(file[:bytes.IndexRune(file, utf8.RuneError)], "the file mixes UTF-8 with another encoding")
	}
	if strings.HasPrefix(encoding, "utf") {
		return nil
	}
	if word := findGarbledWord(string(text)); word != "" {
		return refuse(text[:bytes.Index(text, []byte(word))], "the letters come out garbled as "+encoding+
			", like those of a file in Arabic Windows, MS-DOS or Macintosh encoding")
	}
	return nil
}

// listAccentedWords yields the words that have a character beyond ASCII. Signs beyond ASCII count as letters.
func listAccentedWords(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return isASCII(r) && !unicode.IsLetter(r) }) {
			if utf8.RuneCountInString(word) < len(word) && !yield(word) {
				return
			}
		}
	}
}

const (
	accents     = "àáâãäçèéêëíîïñóôõöùúûüœÀÁÂÃÄÇÈÉÊËÍÎÏÑÓÔÕÖÙÚÛÜŒ"
	letters     = "A-Za-z" + accents
	punctuation = "\u00a0‘’´“”«»–—…°ºª€²"
)

var (
	// misspelt matches a word that no Western language writes, and doubtful one in which punctuation may stand for a letter.
	misspelt = lazyregexp.New(`[` + letters + `][^` + letters + punctuation + `]|[^•£` + letters + punctuation + `][` + letters + `]|` +
		`[a-z][À-ÞŒ]|[a-z][‘“”][a-z]|Õ[^Ee]|œ([^iu]|$)|[çÇ]([^aouãõâûAOUÃÕÂÛ]|$)`)
	doubtful = lazyregexp.New(`[A-Za-z]{2}[^A-Za-z°º€²´]|[A-Za-z][^A-Za-z°º€²´’]`)
)

// findGarbledWord returns the first bad word of a text that was read in a wrong code page, or "". A few bad words among many
// sound accents were damaged earlier, and only their rows are refused, by Misread.
func findGarbledWord(text string) string {
	const enough = 2000
	var sound, garbled int
	var firstGarbled, firstDoubtful string
	for word := range listAccentedWords(text) {
		switch {
		case sound+garbled == enough:
		case misread.MatchString(word) || misspelt.MatchString(word):
			garbled++
			firstGarbled = cmp.Or(firstGarbled, word)
		case strings.ContainsAny(word, accents):
			sound++
		case firstDoubtful == "" && doubtful.MatchString(word):
			firstDoubtful = word
		}
	}
	if sound > 0 && sound >= 4*garbled {
		return ""
	}
	return cmp.Or(firstGarbled, firstDoubtful)
}

// misread finds the traces of an encoding taken for another in a word: letters that were
// given up, UTF-8 read as Windows-1252 (KantÃ©, Ø§Ù„), files of MS-DOS and Macintosh read so
// (Kant‚, KantŽ), and Arabic letters read so (ãÍãÏ).
var misread = lazyregexp.New(`[\x{FFFD}\x{80}-\x{9F}‚ˆ‰‡]|` +
	`ƒ([^aeiouɛɔ]|$)|` + // before a vowel it is a letter of Ewe
	`[ÃÄÅÆØÙÚÛ][€¡-ª¬-º¼-¿‹›ŒœŠšŽžŸ™˜„†‘“•]|Ã[ƒ’”–—…«»]\pL|[ØÙ]…|É[“›]|É[”—]\p{Ll}|Â[¡-¿]|â€|` +
	`[a-zà-ÿ][ŠŽ]|[À-ÖØ-öø-ÿ]{3}`)

// isSign reports whether a character is neither ASCII nor among the letters of Latin-1.
func isSign(r rune) bool { return !isASCII(r) && (r < 'À' || r > 'ÿ') }

// Misread reports whether a text shows such traces.
func Misread(text string) bool {
	for word := range listAccentedWords(text) {
		// The pattern is slow, and finds nothing in a word that has one or two accents and no other sign.
		isPlain := len(word)-utf8.RuneCountInString(word) <= 2 && !strings.ContainsFunc(word, isSign)
		if !isPlain && misread.MatchString(word) {
			return true
		}
	}
	return false
}
