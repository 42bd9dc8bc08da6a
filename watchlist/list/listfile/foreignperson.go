package listfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

// ForeignPerson is one record of a source.
type ForeignPerson struct {
	// Line is where the record begins. It grows from one person to the next.
	Line int
	// ID is the source's own. FormerIDs are those of records that the source has merged into this one.
	ID        string
	FormerIDs []string
	// List names the list within the format that the person is on, or is "".
	List     string
	Entry    watchlist.Entry
	Pictures [][]byte
	// Refusal says why the person can't be listed, or is nil.
	Refusal  *cell.Error
	Warnings []*cell.Error
	// Doubts are reasons to ask before the person is listed: "relative", "not_target", "dead" and "listing_ended".
	Doubts []*cell.Error
	quotes map[*cell.Error][]string
	// Partial marks a person of a delta, which may lack documents and sanctions that have not changed. If only those have changed,
	// the person has no name, and nothing but the ID, the documents and the doubts.
	Partial bool

	dates cell.Dates
}

func tidy(text string) string { return strings.Join(strings.Fields(text), " ") }

var warnFactsCut = &cell.Error{Code: "value_set_aside", Detail: "facts: the source says more than they have room for, so the end is cut"}

// addFact appends a line to the facts, as far as they have room.
func (p *ForeignPerson) addFact(text string) {
	// Sources have direction marks and control characters, which an entry does not take.
	isBreak := func(r rune) bool { return unicode.IsSpace(r) || unicode.In(r, unicode.Cc, unicode.Bidi_Control) }
	if text = strings.Join(strings.FieldsFunc(text, isBreak), " "); text == "" || slices.Contains(p.Warnings, warnFactsCut) {
		return
	}
	facts := []rune(strings.TrimSpace(p.Entry.Facts + "\n" + text))
	if len(facts) > watchlist.MaxText {
		facts = append(facts[:watchlist.MaxText-1], '…')
		p.Warnings = append(p.Warnings, warnFactsCut)
	}
	p.Entry.Facts = string(facts)
}

// addNamedFact appends a value under its label, unless it is empty.
func (p *ForeignPerson) addNamedFact(label, value string) {
	if !cell.Empty(value) {
		p.addFact(label + ": " + value)
	}
}

// setAside keeps among the facts a value that the entry's own field can't take, and warns of it.
func (p *ForeignPerson) setAside(what, value string) {
	p.addFact(what + ": " + value)
	detail := what + ": a value does not fit the field, and is kept among the facts only, where it is not compared"
	if !slices.ContainsFunc(p.Warnings, func(w *cell.Error) bool { return w.Detail == detail }) {
		p.Warnings = append(p.Warnings, &cell.Error{Code: "value_set_aside", Detail: detail})
	}
}

// addName adds a name as the source writes it. The first is the primary one.
func (p *ForeignPerson) addName(n watchlist.Name) {
	e := &p.Entry
	n.Surname, n.Given = tidy(n.Surname), tidy(n.Given)
	if n.Full = tidy(n.Full); n.Full == "" {
		n.Full = tidy(n.Given + " " + n.Surname)
	}
	if len(e.Names) == 0 {
		n.Kind = watchlist.NamePrimary
	}
	switch {
	case cell.EmptyName(n.Full) || slices.ContainsFunc(e.Names, func(have watchlist.Name) bool { return have.Full == n.Full }):
	case len(e.Names) == watchlist.MaxNames || utf8.RuneCountInString(n.Full) > watchlist.MaxName ||
		!strings.ContainsFunc(n.Full, unicode.IsLetter):
		p.setAside("name", n.Full)
	default:
		e.Names = append(e.Names, n)
	}
}

// addAliases adds the names of a text, which semicolons separate.
func (p *ForeignPerson) addAliases(text string, kind watchlist.NameKind) {
	// Sources wrap Arabic names in direction marks, which an entry does not take.
	text = strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Bidi_Control, r) || r == '\u200b' || r == '\ufeff' {
			return -1
		}
		return r
	}, text)
	for name := range strings.SplitSeq(text, ";") {
		p.addName(watchlist.Name{Kind: kind, Full: name})
	}
}

// addBirths adds a date, a range or alternatives.
func (p *ForeignPerson) addBirths(text string) {
	births, _, err := p.dates.ReadBirths(tidy(text))
	for _, b := range births {
		if slices.Contains(p.Entry.Births, b) {
			continue
		}
		if len(p.Entry.Births) == watchlist.MaxBirths {
			p.setAside("birth", text)
			return
		}
		p.Entry.Births = append(p.Entry.Births, b)
	}
	if err != nil {
		p.setAside("birth", text)
	}
}

// addBirthPlaces comes after the births. Sources do not pair places with dates, so only a single place goes with them.
func (p *ForeignPerson) addBirthPlaces(places []string) {
	places = slices.DeleteFunc(places, cell.Empty)
	if len(places) != 1 || len(p.Entry.Births) == 0 || utf8.RuneCountInString(places[0]) > watchlist.MaxShort {
		if len(places) > 0 {
			p.addFact("place of birth: " + strings.Join(places, "; "))
		}
		return
	}
	for i := range p.Entry.Births {
		p.Entry.Births[i].Place = tidy(places[0])
	}
}

func (p *ForeignPerson) addNationality(text string) {
	switch c, err := cell.CountryCode(tidy(text)); {
	case err != nil:
		p.setAside("nationality", text)
	case c != "" && !slices.Contains(p.Entry.Nationalities, c):
		p.Entry.Nationalities = append(p.Entry.Nationalities, c)
	}
}

func (p *ForeignPerson) setSex(text string) {
	p.Entry.Sex, _ = cell.Sexes.Read(tidy(text)) // a code for "unknown" or "other" leaves it open
}

// numberInProse matches a document number among words: "Libyan passport No. 513519".
var numberInProse = lazyregexp.New(`\b(?:[A-Z]{1,3}[ /-]?)?\d[\dA-Z]*(?:[ /.-]\d[\dA-Z]*|/[A-Z]+\b)*`)

// addDocuments adds the documents whose numbers a text gives; the rest is as in d.
func (p *ForeignPerson) addDocuments(text string, d watchlist.Document) {
	text = tidy(text)
	found, err := cell.Documents(text)
	if err != nil {
		// The first number is the document's; those after it are dates and other documents.
		if number := numberInProse.FindString(text); docnum.Identifies(docnum.Normalise(number)) && err != cell.ErrNumberDate {
			found = []watchlist.Document{{Number: number}}
			p.addFact("document: " + text)
		} else {
			p.setAside("document", text)
		}
	}
	for _, one := range found {
		d.Number = one.Number
		have := slices.IndexFunc(p.Entry.Documents, func(o watchlist.Document) bool {
			return o.Same(d) || o.Number == d.Number && o.Type == d.Type && o.Issuer == d.Issuer
		})
		switch {
		case have >= 0 && p.Entry.Documents[have].Issuer == "":
			p.Entry.Documents[have] = d
		case have >= 0:
		case len(p.Entry.Documents) == watchlist.MaxDocuments || len(d.Number) > 40:
			p.setAside("document", text)
		default:
			p.Entry.Documents = append(p.Entry.Documents, d)
		}
	}
}
