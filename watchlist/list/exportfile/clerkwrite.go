package exportfile

import (
	"errors"
	"io"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// maxClerkColumns is the width beyond which the longest lists share a cell. A sheet of 100,000 such rows can still be imported.
const maxClerkColumns = 120

var errOutgrown = errors.New("an entry has changed during the export, and no longer fits the columns: export again")

// spread yields the values of a record that are not empty or usual. The items from number most on stay packed.
func spread(r *field.Record, most int) iter.Seq2[place, string] {
	return func(yield func(place, string) bool) {
		for _, f := range clerkFields() {
			for i, item := range splitAt(f.Format(r), f.between, most+1) {
				if i == most {
					if !yield(place{f, rest, 0}, item) {
						return
					}
					continue
				}
				for j, text := range splitAt(item, f.within, len(f.parts)) {
					text = strings.TrimSpace(text)
					if f.within == "|" {
						text = strings.ReplaceAll(text, escapedBar, "|")
					}
					if text != "" && text != f.parts[j].usual[min(i, 1)] && !yield(place{f, i, j}, text) {
						return
					}
				}
			}
		}
	}
}

// escapedBar is a bar within a part of a packed cell.
const escapedBar = `\u{7c}`

// splitAt is strings.SplitN, except that an empty separator splits nothing.
func splitAt(text, separator string, most int) []string {
	if separator == "" {
		return []string{text}
	}
	return strings.SplitN(text, separator, most)
}

// survey holds the length of the longest value in each column that some entry fills.
type survey map[place]int

func takeSurvey(entries iter.Seq2[*watchlist.Entry, error], opt Options) (survey, error) {
	found := survey{}
	for e, err := range entries {
		if err != nil {
			return nil, err
		}
		record := newLine(e, opt.Now).toRecord()
		if opt.ReadPhoto != nil {
			record.Photos = slices.Repeat([]string{"photo"}, len(e.Faces))
		}
		for at, text := range spread(record, rest) {
			found[at] = max(found[at], utf8.RuneCountInString(text))
		}
	}
	return found, nil
}

// listPlaces returns the columns of a sheet that has room for most items of each list.
func (s survey) listPlaces(most int) (places []place) {
	counts := map[*clerkField]int{}
	for at := range s {
		counts[at.clerkField] = max(counts[at.clerkField], at.item+1)
	}
	for _, f := range clerkFields() {
		count := max(counts[f], 1)
		if f.Key == "names" {
			count++ // A clerk can add an alias to any row.
		}
		for item := range min(count, most) {
			for i, p := range f.parts {
				if at := (place{f, item, i}); !p.isRare || s[at] > 0 {
					places = append(places, at)
				}
			}
		}
		if count > most {
			places = append(places, place{f, rest, 0})
		}
	}
	return places
}

// newClerkWriter reads the entries once to see which columns they need.
func newClerkWriter(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) (lineWriter, error) {
	found, err := takeSurvey(entries, opt)
	if err != nil {
		return lineWriter{}, err
	}
	most := rest
	for most > 1 && len(found.listPlaces(most)) > maxClerkColumns {
		most--
	}
	places := found.listPlaces(most)
	columns, indexes := make([]sheet.Column, len(places)), map[place]int{}
	for i, at := range places {
		columns[i] = sheet.Column{Header: at.nameHeader(opt.ClerkSheet, len(places)), Width: found[at], HoldsDays: at.getPart().holdsDays}
		indexes[at] = i
	}
	table, err := NewTableWriter(w, opt.Format, opt.ClerkSheet, columns)
	return lineWriter{finish: table.Close, write: func(l *Line) error {
		cells := make([]any, len(places))
		for at, text := range spread(l.toRecord(), most) {
			i, hasColumn := indexes[at]
			switch write := at.getPart().write; {
			case !hasColumn:
				return errOutgrown
			case write != nil:
				cells[i] = write(text, opt.ClerkSheet)
			default:
				cells[i] = protectText(text)
			}
		}
		return table.WriteRow(cells)
	}}, err
}

// protectText writes two more characters as their codes: a tab, which comes back from an ods file as a space, and a first apostrophe,
// which the reader takes for the guard of a text in CSV.
func protectText(text string) string {
	if after, isLed := strings.CutPrefix(text, "'"); isLed {
		text = `\u{27}` + after
	}
	return strings.ReplaceAll(text, "\t", `\u{9}`)
}
