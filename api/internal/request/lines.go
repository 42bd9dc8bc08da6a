package request

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"strconv"
	"strings"

	"github.com/labstack/echo/v4"
)

// RejectedLine is a line of an import whose entry does not fit the contract.
type RejectedLine struct {
	Line int
	Err  *Error
}

// checkedBody is a body that was decoded and checked already; the generated binding takes the value from it.
type checkedBody struct {
	io.ReadCloser
	value any
}

// ValidatedValue returns the decoded value.
func (b checkedBody) ValidatedValue() any { return b.value }

// validateLines checks an import line by line: a bad entry rejects its line alone, anything else the request.
func (pl *Pipeline) validateLines(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		r := ec.Request()
		raw, err := io.ReadAll(r.Body)
		if err != nil {
			return convertBodyError(err)
		}
		value, err := decodeObject(raw, CallOf(r.Context()).Operation.maxValues)
		if err != nil {
			return err
		}
		good, rejected, err := pl.Validator.splitLines(value.(map[string]any))
		if err != nil {
			return err
		}
		CallOf(r.Context()).RejectedLines = rejected
		r.Body = checkedBody{ReadCloser: io.NopCloser(bytes.NewReader(raw)), value: good}
		return next(ec)
	}
}

// splitLines splits an ImportRequest into the part that can be bound and the lines that can't.
func (v *Validator) splitLines(request map[string]any) (any, []RejectedLine, error) {
	list, ok := request["lines"].([]any)
	if _, given := request["lines"]; given && (!ok || len(list) == 0 || len(list) > 256) {
		return nil, nil, FailField("invalid_request", "/lines", "out_of_range", "a list of 1 to 256 lines")
	}
	good := make([]any, 0, len(list))
	var rejected []RejectedLine
	for i, one := range list {
		err := v.checkValue("ImportLine", one, "")
		if err == nil {
			good = append(good, one)
			continue
		}
		e := AsError(err)
		n, numbered := readLineNumber(one)
		if !numbered || !liesUnder(e, "/entry") {
			for j := range e.Fields {
				e.Fields[j].Pointer = "/lines/" + strconv.Itoa(i) + e.Fields[j].Pointer
			}
			return nil, nil, e
		}
		for j := range e.Fields {
			e.Fields[j].Pointer = strings.TrimPrefix(e.Fields[j].Pointer, "/entry")
		}
		rejected = append(rejected, RejectedLine{Line: n, Err: e})
	}
	if len(list) == 0 || len(good) > 0 {
		shell := maps.Collect(maps.All(request))
		if len(good) > 0 {
			shell["lines"] = good[:1] // all of them are checked
		}
		if err := v.checkValue("ImportRequest", shell, ""); err != nil {
			return nil, nil, err
		}
		if len(good) > 0 {
			shell["lines"] = good
		}
		return shell, rejected, nil
	}
	return map[string]any{"lines": []any{}}, rejected, nil
}

func readLineNumber(line any) (int, bool) {
	m, _ := line.(map[string]any)
	n, ok := m["line"].(json.Number)
	if !ok {
		return 0, false
	}
	i, err := n.Int64()
	return int(i), err == nil && i > 0 && i < 1<<40
}

// liesUnder reports whether every field problem lies under a pointer.
func liesUnder(e *Error, pointer string) bool {
	for _, f := range e.Fields {
		if !strings.HasPrefix(f.Pointer, pointer) {
			return false
		}
	}
	return len(e.Fields) > 0 && e.Status() == http.StatusBadRequest
}
