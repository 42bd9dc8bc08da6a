package api

import (
	"bytes"
	"errors"
	"strconv"
	"strings"
	"unsafe"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	"github.com/labstack/echo/v4"
)

// Most requests fit the contract. The quick check (package quick) finds that out from
// the body's bytes, and they are decoded once, into the type of the operation. Only
// what it can't tell of goes through the full validator, which says what is wrong.

// textBody is a JSON body that was read.
type textBody struct {
	*bytes.Reader
	text []byte
}

// Close does nothing.
func (*textBody) Close() error { return nil }

// serializer decodes bodies that the quick check has accepted: their members are
// named exactly as in the contract, each once.
type serializer struct{ echo.DefaultJSONSerializer }

// Deserialize decodes a request's body.
func (s serializer) Deserialize(ec echo.Context, into any) error {
	b, ok := ec.Request().Body.(*textBody)
	if !ok {
		return s.DefaultJSONSerializer.Deserialize(ec, into)
	}
	if err := json.Unmarshal(b.text, into, floatOptions); err != nil {
		// Its text may quote the body.
		return errors.New("a checked body does not fit its type")
	}
	return nil
}

// floatOptions decode the values of templates without reflection, because they are most of an import.
var floatOptions = json.WithUnmarshalers(json.UnmarshalFromFunc(readFloats))

func readFloats(d *jsontext.Decoder, into *[]float32) error {
	raw, err := d.ReadValue()
	if err != nil {
		return err
	}
	if raw.Kind() != jsontext.KindBeginArray {
		return errors.ErrUnsupported // null
	}
	list := raw[1 : len(raw)-1]
	out := make([]float32, 0, bytes.Count(list, []byte{','})+1)
	for len(bytes.TrimSpace(list)) > 0 {
		var one []byte
		one, list, _ = bytes.Cut(list, []byte{','})
		one = bytes.TrimSpace(one)
		// Without a copy: nothing keeps it but an error, which is dropped.
		v, err := strconv.ParseFloat(unsafe.String(unsafe.SliceData(one), len(one)), 32)
		if err != nil {
			return err
		}
		out = append(out, float32(v))
	}
	*into = out
	return nil
}

// acceptsParams reports whether the parameters surely fit the contract. Query parameters are left to the full validator.
func acceptsParams(ec echo.Context, op *operation) bool {
	r := ec.Request()
	if r.URL.RawQuery != "" {
		return false
	}
	for _, p := range op.params {
		var values []string
		switch p.in {
		case "header":
			values = r.Header.Values(p.name)
		case "path":
			values = []string{ec.Param(p.name)}
			if strings.ContainsFunc(values[0], func(c rune) bool { return !isUnreserved(c) }) {
				return false
			}
		case "cookie":
			return false
		}
		if len(values) == 0 && !p.required {
			continue
		}
		if len(values) != 1 || !p.schema.AcceptsText(values[0]) {
			return false
		}
	}
	return true
}

// isUnreserved reports whether a character is written as itself everywhere in a URL.
func isUnreserved(c rune) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.'
}
