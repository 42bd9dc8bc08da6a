package exportfile

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"sync"

	"vigie/watchlist/list/field"
	"vigie/watchlist/sheet"
)

// clerkHeader is what a header of the clerk's sheet says. Only that of the revision has a width.
type clerkHeader struct {
	place
	language string
	width    int
}

// clerkHeaders has every header that a sheet can have in any language, by its folded words.
var clerkHeaders = sync.OnceValue(func() map[string]clerkHeader {
	all := map[string]clerkHeader{}
	for _, language := range languages {
		add := func(at place, width int) {
			all[foldWords(at.nameHeader(language, width))] = clerkHeader{at, language, width}
		}
		for _, f := range clerkFields() {
			switch {
			case f.Key == field.Revision:
				for width := range sheet.MaxColumns {
					add(place{f, 0, 0}, width)
				}
			case f.between == "":
				for part := range f.parts {
					add(place{f, 0, part}, 0)
				}
			default:
				for i := range rest * len(f.parts) {
					add(place{f, i / len(f.parts), i % len(f.parts)}, 0)
				}
				add(place{f, rest, 0}, 0)
			}
		}
	}
	return all
})

// isClerkHeader reports whether a text is a header that only the clerk's sheet has.
func isClerkHeader(text string) bool {
	if !strings.Contains(strings.ToLower(text), "vigie") {
		return false
	}
	_, isKnown := clerkHeaders()[foldWords(text)]
	return isKnown
}

// clerkReader reads the rows of a clerk's sheet.
type clerkReader struct {
	headers []string
	indexes map[place]int
	// items has the first part of each item that has a column, in the order of fields and items.
	items []place
}

// placeClerkColumns fills in what the table's headers say.
func (t *Table) placeClerkColumns() *FieldError {
	r := &clerkReader{headers: t.Headers, indexes: map[place]int{}}
	var revision clerkHeader
	for i, text := range t.Headers {
		header, isKnown := clerkHeaders()[foldWords(text)]
		if !isKnown {
			continue
		}
		if _, isRepeated := r.indexes[header.place]; isRepeated {
			return &FieldError{text, errTwoColumns}
		}
		r.indexes[header.place], t.Fields[i] = i, header.Key
		if header.getPart().holdsDays {
			t.dated = append(t.dated, i)
		}
		if header.Key == field.Revision {
			revision = header
		}
	}
	for _, at := range (survey{}).listPlaces(rest) {
		if _, isThere := r.indexes[at]; !isThere && at.item == 0 {
			return &FieldError{at.nameHeader(revision.language, len(r.indexes)+1), errLostColumn}
		}
	}
	if len(r.indexes) < revision.width {
		return &FieldError{Cause: errors.New("a column of the export was deleted or renamed, so entries would lose what it held: " +
			"put it back, or export again and hide it instead")}
	}
	for _, f := range clerkFields() {
		for item := range rest + 1 {
			for part := range f.parts {
				if _, isThere := r.indexes[place{f, item, part}]; isThere {
					r.items = append(r.items, place{f, item, 0})
					break
				}
			}
		}
	}
	t.restore, t.IsClerks = r.restore, true
	return nil
}

// restore packs each item of a row again, and has its field read it.
func (r *clerkReader) restore(record *field.Record, cells []string) *FieldError {
	getCell := func(at place) string {
		if i, isThere := r.indexes[at]; isThere && i < len(cells) {
			return strings.TrimPrefix(cells[i], "'")
		}
		return ""
	}
	isExported := slices.ContainsFunc(r.items, func(at place) bool { return at.Key == field.ID && getCell(at) != "" })
	for _, at := range r.items {
		packed, err := at.pack(getCell, isExported)
		if err == nil {
			err = at.Restore(record, packed)
		}
		if err != nil {
			// The outer error of a list describes the packed cell, which this sheet does not have.
			return &FieldError{r.headers[r.indexes[at]], cmp.Or(errors.Unwrap(err), err)}
		}
	}
	return nil
}

// pack returns an item as the programs' table has it. In a row that a clerk has added, a name is left for the reader of lists.
func (p place) pack(getCell func(place) string, isExported bool) (string, error) {
	if p.item == rest {
		return getCell(p), nil
	}
	values := make([]string, len(p.parts))
	for i, part := range p.parts {
		text := getCell(place{p.clerkField, p.item, i})
		if p.within == "|" && strings.Contains(text, "\n") {
			return "", errors.New("a cell holds two lines: give the second value a column of its own, with the next number in its header")
		}
		if part.read != nil && text != "" {
			text = part.read(text)
		}
		if p.within == "|" {
			text = strings.ReplaceAll(text, "|", escapedBar)
		}
		values[i] = text
	}
	if isExported && strings.Join(values, "") != "" {
		for i, part := range p.parts {
			values[i] = cmp.Or(values[i], part.usual[min(p.item, 1)])
		}
	}
	for len(values) > 0 && values[len(values)-1] == "" {
		values = values[:len(values)-1]
	}
	return strings.Join(values, p.within), nil
}
