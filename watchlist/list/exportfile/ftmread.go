package exportfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"iter"
	"maps"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

var errEntityChanged = &FieldError{"properties", errors.New("the person or the documents after it do not agree with the key vigie, " +
	"which alone is read: make corrections in an export as xlsx, csv or jsonl")}

// readEntity is an entity as a file has it. Tools add keys of their own, such as referents and datasets, which are passed over.
type readEntity struct {
	entity
	RawLine json.RawMessage `json:"vigie"`
}

// hasExportedPerson reports whether the first line with the key vigie is a person. A tool may have put documents before it.
func hasExportedPerson(text []byte) bool {
	at := bytes.Index(text, []byte(`"vigie":`))
	var e readEntity
	return at >= 0 && json.NewDecoder(bytes.NewReader(text[bytes.LastIndexByte(text[:at], '\n')+1:])).Decode(&e) == nil && e.RawLine != nil
}

// readEntities yields a row for each person, whose documents may stand anywhere. It refuses a person whose entities are
// not those that the line would be written as, so that no change to them is ignored.
func readEntities(text []byte) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		persons, attached := map[string]bool{}, map[string][]entity{}
		for _, raw := range numberLines(text) {
			var e readEntity
			if json.Unmarshal(raw, &e) == nil && e.RawLine != nil {
				persons[e.ID] = true
			} else {
				attached[e.findSubject()] = append(attached[e.findSubject()], e.entity)
			}
		}
		for number, raw := range numberLines(text) {
			var e readEntity
			row := Row{Number: number, Line: new(Line)}
			switch err := json.Unmarshal(raw, &e); {
			case err != nil:
				row.Err = &FieldError{Cause: JSONError{err}}
			case e.RawLine == nil && persons[e.findSubject()]:
				continue
			case e.RawLine == nil:
				row.Err = errEntityChanged
			default:
				if row.Err = decodeStrictly(e.RawLine, row.Line); row.Err == nil && !agree(row.Line, e.entity, attached[e.ID]) {
					row.Err = errEntityChanged
				}
			}
			if !yield(row) {
				return
			}
		}
	}
}

// findSubject returns the id of the person whom a document, a sanction or a fragment is about.
func (e entity) findSubject() string {
	return slices.Concat(e.Properties["holder"], e.Properties["entity"], []string{e.ID})[0]
}

// agree reports whether entities are those of a line, as it is written today or was by earlier releases.
func agree(l *Line, person entity, attached []entity) bool {
	if len(attached) != len(l.Documents) {
		return false
	}
	sort := func(entities []entity) []entity {
		return slices.SortedFunc(slices.Values(entities), func(a, b entity) int { return strings.Compare(a.ID, b.ID) })
	}
	found := sort(append([]entity{person}, attached...))
	return slices.EqualFunc(found, sort(makeEntities(l)), isSameEntity) ||
		slices.EqualFunc(found, sort(makeEarlierEntities(l)), isSameEntity)
}

func isSameEntity(a, b entity) bool {
	return a.ID == b.ID && a.Schema == b.Schema && maps.Equal(a.Properties.toSet(), b.Properties.toSet())
}

// toSet returns the pairs of property and value without what tools clean away: order, spaces and punctuation.
func (p properties) toSet() map[[2]string]bool {
	isSeparator := func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N, unicode.M) }
	set := map[[2]string]bool{}
	for property, values := range p {
		for _, value := range values {
			words := strings.FieldsFunc(norm.NFC.String(value), isSeparator)
			if len(words) > 0 {
				set[[2]string{property, strings.Join(words, "")}] = true
			}
		}
	}
	return set
}
