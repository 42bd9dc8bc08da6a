package listfile

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"reflect"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/country"
	"vigie/watchlist/sheet"
)

// jsonEntry is one line of a JSON lines file: the entry as the API takes it,
// with dates as text, and the photos' file names.
type jsonEntry struct {
	Category      watchlist.Category   `json:"category"`
	Action        watchlist.Action     `json:"action"`
	Status        watchlist.Status     `json:"status"`
	Names         []watchlist.Name     `json:"names"`
	Births        []watchlist.Birth    `json:"births"`
	Sex           watchlist.Sex        `json:"sex"`
	Nationalities []watchlist.Country  `json:"nationalities"`
	Documents     []watchlist.Document `json:"documents"`
	Facts         string               `json:"facts"`
	Assessments   string               `json:"assessments"`
	LegalBasis    string               `json:"legal_basis"`
	Offence       string               `json:"offence"`
	CaseReference string               `json:"case_reference"`
	Issued        day                  `json:"issued"`
	ReviewBy      day                  `json:"review_by"`
	ExpiresAt     lastDay              `json:"expires_at"`
	ReleasableTo  []watchlist.Country  `json:"releasable_to"`
	Caveats       []string             `json:"caveats"`
	Specimen      bool                 `json:"specimen"`
	Photos        []string             `json:"photos"`

	Parents  watchlist.Parents         `json:"parents"`
	Warnings []watchlist.SafetyWarning `json:"warnings"`
	Contact  string                    `json:"contact"`
	Objects  []watchlist.Object        `json:"objects"`
	watchlist.Description

	Distinct   []watchlist.Distinction `json:"distinct_from"`
	Person     watchlist.EntryID       `json:"same_person_as"`
	Assessment string                  `json:"extension_assessment"`
}

// day is an instant written as YYYY-MM-DD or RFC 3339.
type day int64

// UnmarshalText implements encoding.TextUnmarshaler.
func (d *day) UnmarshalText(b []byte) error {
	for _, layout := range []string{time.DateOnly, time.RFC3339} {
		if t, err := time.Parse(layout, string(b)); err == nil {
			*d = day(t.UnixMilli())
			return nil
		}
	}
	return errors.New("a date is YYYY-MM-DD or RFC 3339")
}

// lastDay is an end date whose whole day counts: a person wanted until 31 December is still wanted on that day. An
// instant is taken as it is.
type lastDay int64

// UnmarshalText implements encoding.TextUnmarshaler.
func (d *lastDay) UnmarshalText(b []byte) error {
	if t, err := time.Parse(time.DateOnly, string(b)); err == nil {
		*d = lastDay(EndOf(t).UnixMilli())
		return nil
	}
	return (*day)(d).UnmarshalText(b)
}

// EndOf returns the last second of a day that begins at t.
func EndOf(t time.Time) time.Time { return t.AddDate(0, 0, 1).Add(-time.Second) }

// JSONLines reads one JSON object per line and skips empty lines. For each line it yields a record or Problems, never
// both. Any other error ends the sequence.
func JSONLines(b []byte, today time.Time) iter.Seq2[*Record, error] {
	return readJSONLines(b, func(line int, b []byte) (*Record, error) {
		rec, err := readJSONRecord(line, b, cell.Dates{Today: today})
		if err == nil {
			rec.deriveFields()
		}
		return rec, err
	})
}

// readJSONLines reads each line that is not empty.
func readJSONLines[R any](b []byte, read func(line int, b []byte) (*R, error)) iter.Seq2[*R, error] {
	return func(yield func(*R, error) bool) {
		text, err := sheet.Text(b)
		if bad, ok := errors.AsType[sheet.Error](err); ok {
			yield(nil, fromSheet(bad))
			return
		}
		sc := bufio.NewScanner(bytes.NewReader(text))
		sc.Buffer(make([]byte, 64<<10), maxLine)
		line := 0
		for sc.Scan() {
			line++
			if len(bytes.TrimSpace(sc.Bytes())) == 0 {
				continue
			}
			if r, err := read(line, sc.Bytes()); !yield(r, err) {
				return
			}
		}
		if sc.Err() != nil {
			yield(nil, Problems{{Line: line + 1, Detail: fmt.Sprintf("the line is longer than %d bytes; the rest was not read", maxLine)}})
		}
	}
}

// readJSONRecord reads one line. One that is not in the API's form may have dates and countries as people type them.
func readJSONRecord(line int, b []byte, dates cell.Dates) (*Record, error) {
	rec, err := decodeJSONRecord(line, b)
	isTyped := func(c watchlist.Country) bool { return !country.Assigned(c) }
	if err == nil && len(rec.Entry.Sex) < 2 && rec.Entry.Sex != "H" && !slices.ContainsFunc(rec.Entry.Nationalities, isTyped) {
		return rec, nil
	}
	b, err = NormaliseJSON(b, dates)
	if problem := (Problem{}); errors.As(err, &problem) {
		problem.Line = line
		return nil, Problems{problem}
	}
	return decodeJSONRecord(line, b)
}

func decodeJSONRecord(line int, b []byte) (*Record, error) {
	var in jsonEntry
	if b := bytes.TrimSpace(b); b[0] != '{' && json.Valid(b) {
		return nil, Problems{{Line: line, Detail: "one JSON object a line is expected"}}
	}
	if err := decodeLine(line, b, &in); err != nil {
		return nil, err
	}
	rec := &Record{Line: line, Photos: in.Photos, Assessment: in.Assessment, Entry: watchlist.Entry{
		Category: in.Category, Action: in.Action, Status: in.Status, Names: in.Names, Births: in.Births, Sex: in.Sex,
		Nationalities: in.Nationalities, Documents: in.Documents, Facts: in.Facts, Assessments: in.Assessments,
		LegalBasis: in.LegalBasis, Offence: in.Offence, CaseReference: in.CaseReference, Issued: int64(in.Issued),
		ReviewBy: int64(in.ReviewBy), ExpiresAt: int64(in.ExpiresAt), ReleasableTo: in.ReleasableTo, Caveats: in.Caveats,
		Specimen: in.Specimen, Distinct: in.Distinct, Parents: in.Parents, Warnings: in.Warnings, Contact: in.Contact,
		Objects: in.Objects, Person: in.Person, Description: in.Description,
	}}
	return rec, nil
}

// decodeLine decodes a line of one JSON object, and refuses unknown fields. The error is Problems.
func decodeLine(line int, b []byte, into any) error {
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		return Problems{jsonProblem(line, err)}
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return Problems{{Line: line, Detail: "one JSON object a line is expected"}}
	}
	return nil
}

// jsonKind names a Go kind as JSON does.
func jsonKind(k reflect.Kind) string {
	switch k {
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Slice, reflect.Array:
		return "a list"
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "a string"
	}
	return "a number"
}

// jsonProblem turns a decoding error into a Problem that names the rule and the place but not the value.
func jsonProblem(line int, err error) Problem {
	var te *json.UnmarshalTypeError
	var se *json.SyntaxError
	switch {
	case errors.As(err, &te):
		return Problem{Line: line, Field: "/" + strings.ReplaceAll(te.Field, ".", "/"), Detail: jsonKind(te.Type.Kind()) + " is expected"}
	case errors.As(err, &se):
		return Problem{Line: line, Detail: fmt.Sprintf("not JSON, at byte %d", se.Offset)}
	case strings.HasPrefix(err.Error(), "json: unknown field "):
		return Problem{Line: line, Field: strings.Trim(strings.TrimPrefix(err.Error(), "json: "+
			"unknown field "), `"`), Detail: "unknown field"}
	case errors.Is(err, io.ErrUnexpectedEOF):
		return Problem{Line: line, Detail: "the JSON object is cut off"}
	}
	return Problem{Line: line, Detail: "a value is malformed: dates are YYYY-MM-DD"}
}
