package exportfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"maps"
	"slices"

	"vigie/watchlist/internal/field"
)

// DetectJSON returns JSONLines or FollowTheMoney if a text begins with an exported line, and "" otherwise.
func DetectJSON(text []byte) Format {
	var first map[string]json.RawMessage
	switch err := json.NewDecoder(bytes.NewReader(text)).Decode(&first); {
	case err != nil:
		return ""
	case first[field.ID] != nil:
		return JSONLines
	case first["vigie"] != nil:
		return FollowTheMoney
	}
	return ""
}

// ReadJSON yields the rows of a text in the format that DetectJSON has found.
func ReadJSON(text []byte, format Format) iter.Seq[Row] {
	if format == FollowTheMoney {
		return readEntities(text)
	}
	return func(yield func(Row) bool) {
		for number, raw := range numberLines(text) {
			row := Row{Number: number, Line: new(Line)}
			if row.Err = decodeStrictly(raw, row.Line); !yield(row) {
				return
			}
		}
	}
}

// numberLines yields the lines that are not empty, with their numbers from 1.
func numberLines(text []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		number := 0
		for raw := range bytes.Lines(text) {
			if number++; len(bytes.TrimSpace(raw)) > 0 && !yield(number, raw) {
				return
			}
		}
	}
}

// JSONError is the Cause of a line that encoding/json refuses.
type JSONError struct{ Err error }

// Error implements error without quoting the line.
func (JSONError) Error() string { return "the line is not one JSON object of an export" }

func decodeStrictly(raw []byte, into any) *FieldError {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		return &FieldError{Cause: JSONError{err}}
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return &FieldError{Cause: errors.New("something follows the JSON object: give each object a line of its own")}
	}
	return nil
}

var errEntityChanged = &FieldError{"properties", errors.New("the person or the documents after it do not agree with the key vigie, " +
	"which alone is read: make corrections in an export as xlsx, csv or jsonl")}

// readEntities yields a row for each person. It refuses a person whose entities are not those that the line would be
// written as, so that no change to them is ignored.
func readEntities(text []byte) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		var row Row
		var awaited []entity
		flush := func() bool {
			if len(awaited) > 0 && row.Err == nil {
				row.Err = errEntityChanged
			}
			return row.Number == 0 || yield(row)
		}
		for number, raw := range numberLines(text) {
			var e entity
			err := decodeStrictly(raw, &e)
			if err != nil || e.Schema == "Person" || e.Line != nil {
				if !flush() {
					return
				}
				if row, awaited = (Row{Number: number, Line: e.Line, Err: err}), nil; e.Line != nil {
					awaited = makeEntities(e.Line)
				}
			}
			if len(awaited) > 0 && isSameEntity(e, awaited[0]) {
				awaited = awaited[1:]
			} else if row.Err == nil {
				row.Err = errEntityChanged
			}
		}
		flush()
	}
}

func isSameEntity(a, b entity) bool {
	return a.ID == b.ID && a.Schema == b.Schema && maps.EqualFunc(a.Properties, b.Properties, slices.Equal)
}
