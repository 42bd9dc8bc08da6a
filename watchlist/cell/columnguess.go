package cell

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// ColumnKind is what a column's values look like.
type ColumnKind int

// The kinds of column.
const (
	OtherColumn ColumnKind = iota
	DocumentNumbers
	BirthDates
)

const (
	// maxSamples is how many filled cells are looked at.
	maxSamples = 200
	// minAge is how many years back most dates of a column lie if they are births. No valid document was issued that long ago.
	minAge = 15
	// maxSerialStep is the widest gap between two numbers from one book of tickets or receipts.
	maxSerialStep = 20
)

// These patterns match the folded words of a header.
var (
	documentHeader = lazyregexp.New(`\b(pass?\w?port\w*|ppt?|piece|papier|paper|doc|identi[td]\w+)s?\b|\bdocument|^pass\b`)
	// otherNumberHeader names the numbers that can have the very shape of a document's.
	otherNumberHeader = lazyregexp.New(`ticket|\b(tkt|billet|booking|reserv|pnr|boarding|bag|recu|receipt|factur|invoice|tel|phone|` +
		`mobile|contact|fax|dossier|case|file|ref|proce|mandat|warrant|record|group|unique|logical|regist|immatric|plate|plaque|tax|` +
		`account|compte|montant|amount|prix|price|fare|zip|postal|imo|mmsi|imei|flight|vol\b)`)
	otherDateHeader = lazyregexp.New(`\b(issu|deliv|emis|exped|expir|valid|list|inscri|design|publi|updat|start|since|depuis|` +
		`mandat|warrant|incorpor|creat|regist|death|deces|faits|offence|condamn|convict)`)
	camelCase = lazyregexp.New(`(\p{Ll})(\p{Lu})`)
)

// These patterns match values.
var (
	// seriesNumber is a number with the letters of a series, such as A01738264, 12AB34567 or C01X00T47.
	seriesNumber = lazyregexp.New(`^([A-Z]{1,4}\d{6,13}[A-Z]?|\d\d[A-Z]{2}\d{5}|\d{7,12}[A-Z]\d{0,3}|[A-Z]{1,2}\d[A-Z\d]{5,6}\d)$`)
	longNumber   = lazyregexp.New(`^\d{9,18}$`)
	// phoneNumber is written with a country's code or in pairs, or has the length and first digit of the region's mobile numbers.
	phoneNumber = lazyregexp.New(`^\(?(\+|00)|\d\d[ .-]\d\d[ .-]\d\d$|^([3679]\d{8}|0\d{9,10}|2[1-4]\d{8,10})$`)
	// caseNumber has a year as one of its parts.
	caseNumber = lazyregexp.New(`(^|[\pL/ -])20[0-4]\d[/-]|[/-]20[0-4]\d($|[/ -])`)
	digitRun   = lazyregexp.New(`\d(?: ?\d){4}`)
	dateShape  = lazyregexp.New(`\d[-/. ]\d\d?[-/. ]\d|\d.?\pL{3}.*\d\d|\pL{3}.* \d{4}|^(19|20)\d\d(\d{4})?$`)
)

// GuessColumn says what most of a column's filled cells look like, so one odd cell decides nothing. The header only settles what values
// can't: a ticket may be numbered like a passport. Guess stops reading values once it has seen enough.
func GuessColumn(header string, values iter.Seq[string], today time.Time) ColumnKind {
	var samples []string
	for text := range values {
		if text = DropLinks(text); !Empty(text) {
			samples = append(samples, docnum.Digits(text))
		}
		if len(samples) == maxSamples {
			break
		}
	}
	words := strings.Join(Words(camelCase.ReplaceAllString(header, "$1 $2")), " ")
	distinct := slices.Compact(slices.Sorted(slices.Values(samples)))
	isConstant := len(distinct) == 1 && len(samples) > 2
	switch {
	case isConstant:
		return OtherColumn
	case holdsMostly(samples, func(text string) bool { return isBirth(text, today) }) && !otherDateHeader.MatchString(words):
		return BirthDates
	case documentHeader.MatchString(words) && holdsMostly(samples, digitRun.MatchString) && !otherDateHeader.MatchString(words):
		return DocumentNumbers
	case holdsMostly(samples, isDocumentNumber) && !otherNumberHeader.MatchString(words) && !areSerial(distinct):
		return DocumentNumbers
	}
	return OtherColumn
}

// holdsMostly reports whether at least half of the samples pass a test.
func holdsMostly(samples []string, test func(string) bool) bool {
	passed := watchlist.Count(samples, test)
	return passed > 0 && passed*2 >= len(samples)
}

func isBirth(text string, today time.Time) bool {
	if len(text) > 80 || !dateShape.MatchString(text) {
		return false
	}
	return slices.ContainsFunc([]Order{DayFirst, MonthFirst}, func(order Order) bool {
		// With Future, 14/03/31 is an expiry in 2031 and no birth in 1931.
		births, _, _ := Dates{Order: order, Today: today, Future: true}.ReadBirths(text)
		return len(births) > 0 && births[0].From.Year <= today.Year()-minAge
	})
}

func isDocumentNumber(text string) bool {
	if len(text) > 80 {
		return false
	}
	documents, _ := Documents(text)
	if len(documents) == 0 {
		return false
	}
	written := documents[0].Number
	number := docnum.Normalise(written)
	switch {
	case !docnum.Identifies(number):
		return false
	case documents[0].Type != "":
		return true
	case caseNumber.MatchString(written):
		return false
	}
	isPhone := phoneNumber.MatchString(text) || phoneNumber.MatchString(number)
	return seriesNumber.MatchString(number) || longNumber.MatchString(number) && !isPhone
}

// areSerial reports whether sorted numbers follow each other closely. The few passports of one family may do so too.
func areSerial(numbers []string) bool {
	near, last := 0, 0
	for _, text := range numbers {
		n, _ := strconv.Atoi(text[len(strings.TrimRight(text, "0123456789")):])
		if n > last && n-last <= maxSerialStep {
			near++
		}
		last = n
	}
	return len(numbers) > 5 && near == len(numbers)-1
}
