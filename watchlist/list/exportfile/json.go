package exportfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"iter"

	"vigie/watchlist/list/field"
)

// DetectJSON returns JSONLines or FollowTheMoney if a text begins with an exported line, and "" otherwise.
func DetectJSON(text []byte) Format {
	var first map[string]json.RawMessage
	switch err := json.NewDecoder(bytes.NewReader(text)).Decode(&first); {
	case err != nil:
		return ""
	case first[field.ID] != nil:
		return JSONLines
	case first["vigie"] != nil || first["schema"] != nil && hasExportedPerson(text):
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
