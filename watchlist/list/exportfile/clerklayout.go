package exportfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/country"
	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// The clerk's sheet is the programs' table with each packed cell spread over columns, and with words in place of codes. This file
// says how. Package field still writes and reads the values, so both tables hold the same.

// layout says how the cell of a field is spread.
type layout struct {
	// between stands between the items of a list, and within between the parts of an item. Each is "" where there is only one.
	between, within string
	parts           []part
}

// part is one value of an item.
type part struct {
	// header is a key of the texts' group "sheet".
	header string
	notation
	// isRare marks a part that gets its column only if some entry has a value for it.
	isRare bool
	// usual are the values that an empty cell stands for, in the first item and in the others.
	usual [2]string
}

// notation translates a value. Its zero value leaves texts as they are.
type notation struct {
	write     func(text, language string) any
	read      func(text string) string
	holdsDays bool
}

const actions = "arrest refuse locate discreet_check inquiry_check specific_check seize_document"

var layouts = map[string]layout{
	"names": {"\n", "|", []part{
		{header: "names"},
		{header: "name_kind", notation: asTerm("", "primary alias weak"), isRare: true, usual: [2]string{"primary", "alias"}},
		{header: "surname", isRare: true},
		{header: "given", isRare: true},
		{header: "script", notation: asTerm("", "Latn Arab Nkoo"), isRare: true},
	}},
	"births": {"\n", "|", []part{
		{header: "births", notation: asDate}, {header: "birth_place"}, {header: "birth_until", notation: asDate, isRare: true},
	}},
	"documents": {"\n", "|", []part{
		{header: "document_type", notation: asTerm("document", "passport identity_card residence_permit visa driving_licence other")},
		{header: "document_number"},
		{header: "issuer", notation: asCountry},
		{header: "expiry", notation: asDate},
		{header: "document_status", notation: asTerm("document.status", "valid lost stolen cancelled forged unknown")},
	}},
	field.Objects:   {"\n", "|", []part{{header: "object_kind", notation: asTerm("object", "boat vehicle phone")}, {header: "objects"}}},
	"distinct_from": {"\n", "|", []part{{header: "distinct_from", isRare: true}, {header: "distinct_reason", isRare: true}}},

	"issued":     {"", "T", []part{{header: "issued", notation: asDate}, {header: "issued_time", notation: asTime, isRare: true}}},
	"review_by":  {"", "T", []part{{header: "review_by", notation: asDate}, {header: "review_by_time", notation: asTime, isRare: true}}},
	"expires_at": {"", "T", []part{{header: "expires_at", notation: asDate}, {header: "expires_at_time", notation: asTime, isRare: true}}},

	"nationalities": layOut(", ", part{notation: asCountry}),
	"releasable_to": layOut(", ", part{notation: asCountry}),
	"warnings":      layOut(", ", part{notation: asTerm("card.warning", "armed violent escape_risk")}),
	"caveats":       layOut("\n", part{}),
	field.Photos:    layOut("\n", part{isRare: true}),

	"sex":              layOut("", part{notation: asTerm("", "M F X")}),
	"status":           layOut("", part{notation: asTerm("", "draft active suspended withdrawn expired")}),
	"category":         layOut("", part{notation: asTerm("category", "smuggler trafficker document_fraud facilitator")}),
	"action":           layOut("", part{notation: asTerm("", actions)}),
	"specimen":         layOut("", part{notation: asTerm("", "true"), isRare: true, usual: [2]string{"false"}}),
	"source_format":    layOut("", part{notation: asTerm("", "office un ftm nist"), isRare: true}),
	field.EndKind:      layOut("", part{notation: asTerm("", "executed lifted mistaken merged expired"), isRare: true}),
	"source_list":      layOut("", part{isRare: true}),
	"source_id":        layOut("", part{isRare: true}),
	"withdrawn_reason": layOut("", part{isRare: true}),
	field.SamePerson:   layOut("", part{isRare: true}),
	field.MergedInto:   layOut("", part{isRare: true}),
	field.Revision:     layOut("", part{notation: notation{write: writeNumber}}),
	checkDateKey:       layOut("", part{notation: asDate}),
}

// layOut returns the layout of a field without parts. Its header has the field's key.
func layOut(between string, only part) layout { return layout{between: between, parts: []part{only}} }

// clerkField is a field with its layout.
type clerkField struct {
	field.Field
	layout
}

// clerkFields are the fields from left to right. Those that are Vigie's own come last.
var clerkFields = sync.OnceValue(func() []*clerkField {
	var clerks, own []*clerkField
	for _, f := range append(field.Exported(true), checkDateField) {
		c := &clerkField{f, layouts[f.Key]}
		if c.parts == nil {
			c.parts = []part{{}}
		}
		if strings.HasPrefix(f.Key, "vigie_") {
			own = append(own, c)
		} else {
			clerks = append(clerks, c)
		}
	}
	return append(clerks, own...)
})

// Every row has checkDate. The way in which it comes back shows what a spreadsheet has done to the row's other dates.
const checkDateKey = "vigie_date"

var (
	checkDate      = watchlist.PartialDate{Year: 2003, Month: 2, Day: 1}
	checkDateField = field.Field{
		Key:    checkDateKey,
		Format: func(*field.Record) string { return checkDate.String() },
		Restore: func(r *field.Record, text string) error {
			if read, _ := r.Dates.Read(text); text != "" && read != checkDate {
				return errors.New("this is no longer 1 February 2003, so the row's other dates may have changed too: " +
					"export again, and keep the sheet as xlsx")
			}
			return nil
		},
	}
)

// place is a column of the clerk's sheet. Items and parts count from 0.
type place struct {
	*clerkField
	item, part int
}

// rest is the item of the column that holds, packed, all items for which the sheet has no room. No list is longer.
const rest = watchlist.MaxCountries

// getPart returns the part that the column holds.
func (p place) getPart() part {
	if p.item == rest {
		return part{}
	}
	return p.parts[p.part]
}

// nameHeader returns the column's header. That of the revision says how many columns the sheet has, so that a deleted one is noticed.
func (p place) nameHeader(language string, width int) string {
	key := cmp.Or(p.parts[p.part].header, p.Key)
	label := cmp.Or(texts.Find("sheet", key), texts.Find("column", key))
	alias := fmt.Sprint(texts.Find("sheet", "alias").In(language), " ", p.item)
	switch {
	case p.Key == field.Revision:
		return label.Fill(width).In(language)
	case p.item == rest:
		return texts.Get("sheet.rest", label).In(language)
	case p.item == 0:
		return label.In(language)
	case p.Key != "names":
		return fmt.Sprint(label.In(language), " ", p.item+1)
	case p.part == 0:
		return alias
	}
	return fmt.Sprintf("%s (%s)", label.In(language), alias)
}

var languages = []string{"fr", "en", "pt"}

// foldWords returns the form in which headers and terms are compared.
func foldWords(text string) string { return strings.Join(cell.Words(text), " ") }

// asTerm is the notation of codes whose labels are in a group of the texts, or else in the group "term". It reads all languages.
func asTerm(group, codes string) notation {
	findLabel := func(code string) texts.Text { return cmp.Or(texts.Find(group, code), texts.Find("term", code)) }
	byLabel := sync.OnceValue(func() map[string]string {
		all := map[string]string{}
		for code := range strings.FieldsSeq(codes) {
			for _, language := range languages {
				all[foldWords(findLabel(code).In(language))] = code
			}
		}
		return all
	})
	return notation{
		write: func(code, language string) any {
			if !slices.Contains(strings.Fields(codes), code) {
				return code
			}
			return findLabel(code).In(language)
		},
		read: func(text string) string { return cmp.Or(byLabel()[foldWords(text)], text) },
	}
}

var (
	asDate    = notation{write: writeDate, holdsDays: true}
	asTime    = notation{write: func(text, _ string) any { return strings.TrimSuffix(text, "Z") }}
	asCountry = notation{write: writeCountry, read: readCountry}
)

// writeDate gives a day as a date, a year as a number, and a month as a text, to which no spreadsheet adds a day.
func writeDate(text, language string) any {
	if day, err := time.Parse(time.DateOnly, text); err == nil && day.Year() >= sheet.FirstYear {
		return day
	}
	if month, err := time.Parse("2006-01", text); err == nil && month.Year() >= sheet.FirstYear {
		return month.Format("01/2006")
	}
	return writeNumber(text, language)
}

func writeNumber(text, _ string) any {
	if number, err := strconv.ParseInt(text, 10, 64); err == nil {
		return number
	}
	return text
}

func writeCountry(code, language string) any {
	return cell.NameCountry(watchlist.Country(code), language)
}

// readCountry returns the code of a country's name. It leaves any other text to package field.
func readCountry(text string) string {
	if country.Assigned(watchlist.Country(text)) {
		return text
	}
	code, _ := cell.Country(text)
	return cmp.Or(string(code), text)
}
