package importer

import (
	"fmt"
	"regexp"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// What programs do to letters and numbers on the way, and no rule on a single field finds.

var (
	exponent = regexp.MustCompile(`^[0-9]([.,][0-9]+[eE][+]?|[eE][+])[0-9]+$`)
	decimals = regexp.MustCompile(`^[0-9]+[.,]0+$`)
	digits   = regexp.MustCompile(`^[0-9]+$`)
	// between is what people write between two document numbers.
	between = regexp.MustCompile(`(?i)[/;,|&+\n]|\s([-–]|et|ou|à|au|and|or|to|e|até)\s`)
	// digitGroups finds a number among remarks.
	digitGroups = regexp.MustCompile(`\pL?[0-9][0-9 .-]*`)
	// beside finds words in a number.
	beside = regexp.MustCompile(`[:°º№]|\(\pL{2}|(^|[^\pL\pN])(\p{Ll}{3,}|\pL{5,})([^\pL\pN]|$)`)
)

// spoilt says why a cell is not the document number that was meant, "" for nothing: the
// number that it would make is on no document, and nobody would be found by it. Labels and
// remarks that a search sets aside spoil nothing.
func spoilt(cell string) string {
	number, remarks := docnum.Cut(cell)
	switch {
	case exponent.MatchString(number):
		return "a spreadsheet has rounded this number: format the column as text"
	case decimals.MatchString(number):
		return "a spreadsheet has given this number decimals, and taken away any 0 at its beginning: format the column as text"
	case numbersIn(between.Split(number, -1))+numbersIn(digitGroups.FindAllString(remarks, -1)) > 1:
		return "two document numbers stand in one cell: put them apart, in a mapping by split; a single number is written without / or ,"
	case beside.MatchString(number) && numbersIn([]string{number}) > 0:
		return "there are words beside the document number: leave the number alone"
	}
	return ""
}

// numbersIn counts the texts that can be the number of one document alone.
func numbersIn(texts []string) (n int) {
	for _, s := range texts {
		if docnum.Identifies(docnum.Normalise(s)) {
			n++
		}
	}
	return n
}

// series are the numbers of the documents of one kind and issuer.
type series struct {
	kind   string
	issuer watchlist.Country
}

// numbered is one document number and where it stands.
type numbered struct {
	line          int
	field, number string
	of            series
}

// joined finds several names in one text: SOW Aïssata / BA Aïcha, or alias, or ou. In some
// countries "dit" is part of a name, and A/Rahman is one.
var joined = regexp.MustCompile(`[;|]|\s/|/\s|\s(?i:alias)\s|\sou\s`)

// Doubts lists what may be wrong with the names and document numbers of a file, and can be
// right.
func Doubts(list []*Record) (out []Problem) {
	var all []numbered
	for _, r := range list {
		for i, n := range r.Entry.Names {
			if joined.MatchString(n.Full) {
				out = append(out, Problem{r.Line, fmt.Sprintf("/names/%d/full", i), "several names seem to stand in one, by which neither is found: put each into a name of its own, in a mapping by split"})
			}
		}
		for i, d := range r.Entry.Documents {
			all = append(all, numbered{r.Line, fmt.Sprintf("/documents/%d/number", i), d.Number, series{d.Type, d.Issuer}})
		}
	}
	return append(out, doubts(all)...)
}

// ReportDoubts is Doubts for reported documents.
func ReportDoubts(list []*Report) []Problem {
	var all []numbered
	for _, r := range list {
		all = append(all, numbered{r.Line, "/number", r.Document.Number, series{r.Document.Type, r.Document.Issuer}})
	}
	return doubts(all)
}

// doubts finds what a spreadsheet takes from numbers without a trace: the zeros at their
// beginning, and the digits after the fifteenth. In numbers of one kind and issuer the
// first shows where some are shorter than most and none begins with a zero, the second
// where all long ones end with zeros. It names the first line of each.
func doubts(all []numbered) (out []Problem) {
	of := map[series]*habits{}
	for _, n := range all {
		if digits.MatchString(n.number) {
			if of[n.of] == nil {
				of[n.of] = &habits{lengths: map[int]int{}}
			}
			of[n.of].add(n.number)
		}
	}
	for _, n := range all {
		h := of[n.of]
		if h == nil || !digits.MatchString(n.number) {
			continue
		}
		if usual := h.usual(); !h.zero && len(n.number) < usual && len(n.number) >= usual-2 {
			out = append(out, Problem{n.line, n.field, "shorter than most numbers of this issuer, of which none begins with 0: a spreadsheet takes such zeros away, unless the column is formatted as text"})
			h.zero = true
		}
		if len(n.number) > exactDigits && !h.exact {
			out = append(out, Problem{n.line, n.field, "all long numbers of this issuer end with 0: a spreadsheet makes zeros of the digits after the 15th, unless the column is formatted as text"})
			h.exact = true
		}
	}
	return out
}

// exactDigits is how many digits of a number a spreadsheet keeps.
const exactDigits = 15

// habits is what the numbers of a series have in common.
type habits struct {
	lengths map[int]int
	zero    bool // some begin with 0
	exact   bool // some have more than exactDigits digits and other ones than 0 behind them
}

func (h *habits) add(number string) {
	h.lengths[len(number)]++
	h.zero = h.zero || number[0] == '0'
	h.exact = h.exact || len(number) > exactDigits && strings.Trim(number[exactDigits:], "0") != ""
}

// usual is the commonest length, the longest of several.
func (h *habits) usual() (length int) {
	for n, times := range h.lengths {
		if t := h.lengths[length]; times > t || times == t && n > length {
			length = n
		}
	}
	return length
}
