package api

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"unicode/utf8"

	"github.com/go-json-experiment/json/jsontext"
)

// plainKey matches a member name that could be one of the contract's. Any other name is the client's text, which no answer repeats.
var plainKey = regexp.MustCompile(`^[a-z_]{1,40}$`)

// checkObject refuses a text before a decoder builds values from it: one that is not a single JSON object in UTF-8, is nested
// deeper than maxDepth, has more than limit list items and members, or names a member twice.
func checkObject(b []byte, limit int) error {
	err := scanObject(b, limit, false)
	if hasCode(err, "duplicate_key") { // The decoder stops there, but every other fault takes precedence.
		return cmp.Or(scanObject(b, limit, true), err)
	}
	return err
}

func scanObject(b []byte, limit int, allowDuplicates bool) error {
	// An escaped half of a surrogate pair passes, as it does in the decoders that follow.
	d := jsontext.NewDecoder(bytes.NewBuffer(b), jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(allowDuplicates))
	if !utf8.Valid(b) || d.PeekKind() != '{' {
		return fail("malformed_json")
	}
	for values := 0; values == 0 || d.StackDepth() > 0; {
		parent, read := d.StackIndex(d.StackDepth())
		token, err := d.ReadToken()
		if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok && syntax.Err == jsontext.ErrDuplicateName {
			return failField("duplicate_key", trimPointer(d, syntax.JSONPointer), "duplicate_key", "an object names each member once")
		} else if err != nil {
			return fail("malformed_json")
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
			return fail("too_deep")
		} else if values > limit {
			return fail("too_many_values")
		}
	}
	if _, err := d.ReadToken(); err != io.EOF {
		return fail("malformed_json")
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
