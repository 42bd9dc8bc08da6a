package request

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"
	"unsafe"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	"github.com/labstack/echo/v4"

	"vigie/internal/lazyregexp"
)

// plainKey matches a member name that could be one of the contract's. Any other name is the client's text, which no answer repeats.
var plainKey = lazyregexp.New(`^[a-z_]{1,40}$`)

// checkObject refuses a text before a decoder builds values from it: one that is not a single JSON object in UTF-8, is nested
// deeper than maxDepth, has more than limit list items and members, or names a member twice.
func checkObject(b []byte, limit int) error {
	err := scanObject(b, limit, false)
	if HasCode(err, "duplicate_key") { // The decoder stops there, but every other fault takes precedence.
		return cmp.Or(scanObject(b, limit, true), err)
	}
	return err
}

func scanObject(b []byte, limit int, allowDuplicates bool) error {
	// An escaped half of a surrogate pair passes, as it does in the decoders that follow.
	d := jsontext.NewDecoder(bytes.NewBuffer(b), jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(allowDuplicates))
	if !utf8.Valid(b) || d.PeekKind() != '{' {
		return Fail("malformed_json")
	}
	for values := 0; values == 0 || d.StackDepth() > 0; {
		parent, read := d.StackIndex(d.StackDepth())
		token, err := d.ReadToken()
		if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok && syntax.Err == jsontext.ErrDuplicateName {
			return FailField("duplicate_key", trimPointer(d, syntax.JSONPointer), "duplicate_key", "an object names each member once")
		} else if err != nil {
			return Fail("malformed_json")
		}
		// A list or object counts for its first item. An object has two tokens for each member.
		kind := token.Kind()
		if kind == '{' || kind == '[' {
			values++
		}
		if kind != '}' && kind != ']' && read > 0 && (parent == '[' || read%2 == 0) {
			values++
		}
		if d.StackDepth() > maxDepth {
			return Fail("too_deep")
		} else if values > limit {
			return Fail("too_many_values")
		}
	}
	if _, err := d.ReadToken(); err != io.EOF {
		return Fail("malformed_json")
	}
	return nil
}

// trimPointer cuts a pointer to the decoder's position before the first member name that does not match plainKey.
func trimPointer(d *jsontext.Decoder, pointer jsontext.Pointer) (trimmed string) {
	depth := 0
	for token := range pointer.Tokens() {
		depth++
		if kind, _ := d.StackIndex(depth); kind == '{' && !plainKey.MatchString(token) {
			break
		}
		trimmed += "/" + token
	}
	return trimmed
}

// Most requests fit the contract. The fast-path validator (package quick) sees that from the bytes of the body, which is then
// decoded only once. The other requests go through the full validator, which says what is wrong.

// textBody is a JSON body that was read.
type textBody struct {
	*bytes.Reader
	text []byte
}

// Close does nothing.
func (*textBody) Close() error { return nil }

// serializer decodes bodies that the fast-path validator has accepted: their members are named exactly as in the contract, each
// once.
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
func acceptsParams(ec echo.Context, op *Operation) bool {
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
