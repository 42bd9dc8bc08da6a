package cell

import (
	"slices"
	"strings"
	"time"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

const (
	// maxMentions bounds the work for one text.
	maxMentions = 100
	// maxLabelWords is how many words before a value may say what it is.
	maxLabelWords = 8
	monthName     = `(?:jan|ene|f[eé][bv]|ma[riy]|a[bpv]r|ju[iln]|a[ogu]|se[pt]|o[cu]t|nov|d[eéi][cz])\pL{0,6}\.?`
)

var (
	// dateOrNumber has a date as its group. Anything else that it matches is a year or a number.
	dateOrNumber = lazyregexp.New(`\b((?i:\d\d?[./-]\d\d?[./-](?:\d\d){1,2}|\d{4}[/-]\d\d[/-]\d\d|` +
		`\d\d?(?:er|st|nd|rd|th| de)?[ -]?` + monthName + `(?: de)?[ -]?\d{4}|` + monthName + ` \d\d?, \d{4}))\b|` +
		`\+?\b[A-Za-z]*\d{5}[A-Za-z\d]*(?:[/-]\d+)*|\+?\b[A-Za-z]*\d[A-Za-z\d]*(?:[ ./-]\d+\b)*`)
	onlyYear = lazyregexp.New(`^(19|20)\d\d$`)
	// These two match folded words.
	birthLabel = lazyregexp.New(`\b(born|birth\w*|dob|d o b|yob|ddn|naissance|nas?cid[oa]|nas?cimi?ento)\b|` +
		`\bnee?( e)?($| (le|en|vers|a|au)\b)|ميلاد|مولود`)
	otherNumberLabel = lazyregexp.New(`\b(tel\w*|phone|fax|whatsapp|ref|dossier|pv|case|box|ticket|billet|(tax|registration) id)` +
		`( (no?|nr|number|numero))?$`)
)

// Mention is a value within a text that looks like a document's number or a birth. It may be anybody's.
type Mention struct {
	Kind  ColumnKind
	Value string
	// IsLabelled tells that words say what the value is. Otherwise only its shape does.
	IsLabelled bool
}

// FindMentions returns what looks like a document's number or a birth in a text that stands under a header.
func FindMentions(header, text string, today time.Time) (found []Mention) {
	text = docnum.Digits(DropLinks(text))
	if len(text) < 4 || !strings.ContainsAny(text, "0123456789") {
		return nil
	}
	end, label := 0, camelCase.ReplaceAllString(header, "$1 $2")
	for _, at := range dateOrNumber.FindAllStringSubmatchIndex(text, maxMentions) {
		value := text[at[0]:at[1]]
		isDate := at[2] >= 0 || onlyYear.MatchString(value)
		if !isDate && !docnum.Identifies(docnum.Normalise(value)) {
			continue
		}
		label = readLabel(text[end:at[0]], label)
		end = at[1]
		switch {
		case isDate && birthLabel.MatchString(label) && !otherDateHeader.MatchString(label):
			found = append(found, Mention{BirthDates, value, true})
		case isDate && (value != text || at[2] < 0), value[0] == '+', otherNumberLabel.MatchString(label):
		case !isDate && FindDocumentType(label) != "":
			found = append(found, Mention{DocumentNumbers, value, true})
		default:
			if kind := GuessColumn(
				header+" "+label, slices.Values([]string{value}), today,
			); kind != OtherColumn && isDate == (kind == BirthDates) {
				found = append(found, Mention{kind, value, false})
			}
		}
	}
	return found
}

// readLabel returns the folded words that announce a value. In an enumeration, the label of the previous value still holds.
func readLabel(before, previous string) string {
	words := Words(before[strings.LastIndex(before, ";")+1:])
	if !slices.ContainsFunc(words, func(word string) bool { return len(word) > 2 && word != "and" }) {
		words = append(Words(previous), words...)
	}
	return strings.Join(words[max(0, len(words)-maxLabelWords):], " ")
}

// IsAmong reports whether the value is one of a person's births or documents.
func (m Mention) IsAmong(births []watchlist.Birth, documents []watchlist.Document, today time.Time) bool {
	if m.Kind == DocumentNumbers {
		number := docnum.Read(m.Value).Bare
		return slices.ContainsFunc(documents, func(d watchlist.Document) bool {
			return strings.Contains(docnum.Normalise(d.Number), number)
		})
	}
	for _, order := range []Order{DayFirst, MonthFirst} {
		read, _, _ := Dates{Order: order, Today: today}.ReadBirths(m.Value)
		if len(read) > 0 && slices.ContainsFunc(births, func(b watchlist.Birth) bool { return covers(b, read[0]) }) {
			return true
		}
	}
	return false
}

// covers reports whether a birth is as exact as another and agrees with it, or is a range around it.
func covers(have, other watchlist.Birth) bool {
	isWithin := have.From.Year <= other.From.Year && other.From.Year <= have.To.Year
	return isWithin || strings.HasPrefix(have.From.String(), other.From.String())
}
