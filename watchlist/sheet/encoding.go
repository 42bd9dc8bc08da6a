package sheet

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	wide "golang.org/x/text/encoding/unicode"
)

// codePages are the encodings that Excel and older programs write in the region, the most usual first.
var codePages = []struct {
	name string
	*charmap.Charmap
}{
	{"windows-1252", charmap.Windows1252},
	{"windows-1256", charmap.Windows1256},
	{"ibm850", charmap.CodePage850},
	{"macintosh", charmap.Macintosh},
}

// Decode is Text for a file in any usual encoding, and names the encoding: UTF-8, UTF-16, or the code page of Windows,
// MS-DOS or the Macintosh in which most of its words look like French, Portuguese or Arabic.
func Decode(file []byte) (text []byte, encoding string, err error) {
	sample := file[:min(len(file), 4096)]
	if zero := bytes.IndexByte(sample, 0); !Marked(file) && zero >= 0 && bytes.Count(sample, []byte{0}) > len(sample)/4 {
		order := wide.LittleEndian
		if zero%2 == 0 {
			order = wide.BigEndian
		}
		file, _ = wide.UTF16(order, wide.IgnoreBOM).NewDecoder().Bytes(file) // what is no UTF-16 keeps zeros, which Text refuses
		encoding = "utf-16"
	}
	file = bytes.TrimSuffix(file, []byte("\x1a")) // MS-DOS ends a text so
	text, err = Text(file)
	switch {
	case err == nil && (encoding != "" || begins(file, wideMarks...)):
		return text, "utf-16", nil
	case err == nil:
		return text, "utf-8", nil
	case Marked(file) || begins(file, packed...):
		return nil, "", err
	case bytes.IndexByte(file, 0) >= 0:
		return nil, "", Error{Line: 1, Detail: "this file is no text and no workbook: give the list as .xlsx, .ods or CSV"}
	case isPartlyUTF8(file):
		return nil, "", Error{
			Line: 1 + bytes.Count(file[:odd(file)], []byte("\n")), Detail: "the file mixes UTF-8 with another encoding: " +
				"save it as CSV UTF-8",
		}
	}
	best, bestScore := codePages[0], 0
	for i, page := range codePages {
		words, _ := page.NewDecoder().Bytes(file[:min(len(file), 1<<20)])
		if score := scoreWords(string(words)); i == 0 || score > bestScore {
			best, bestScore = page, score
		}
	}
	text, err = best.NewDecoder().Bytes(file)
	return Lines(text), best.name, err
}

// isPartlyUTF8 reports whether a file has the accented letters of UTF-8 more than once.
func isPartlyUTF8(file []byte) bool {
	n := 0
	for _, letter := range "éèêïçôãÉ" {
		n += bytes.Count(file, utf8.AppendRune(nil, letter))
	}
	return n > 1 && n*50 > bytes.Count(file, []byte{0xc3}) // in Arabic text, 0xC3 is a frequent letter
}

// scoreWords counts the plausible words with letters beyond ASCII, less the implausible ones.
func scoreWords(text string) (score int) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r < utf8.RuneSelf && !unicode.IsLetter(r) || r == '\u00a0' }) {
		switch {
		case utf8.RuneCountInString(word) == len(word):
		case isPlausible([]rune(word)):
			score++
		default:
			score--
		}
	}
	return score
}

func isPlausible(word []rune) bool {
	arabic, run := 0, 0
	for i, r := range word {
		if run++; r < utf8.RuneSelf {
			run = 0
		}
		switch {
		case unicode.Is(unicode.Arabic, r):
			arabic++
		case run == 0 || r == '°' || r == 'º' || r == '’' || r == '«' || r == '»' || r == '–':
		case run > 2 || !strings.ContainsRune("àâáãçéèêëíîïñóôõöúùûüœ", unicode.ToLower(r)):
			return false
		case i > 0 && unicode.IsUpper(r) && unicode.IsLower(word[i-1]):
			return false
		}
	}
	return arabic == 0 || arabic == len(word) && arabic > 1
}
