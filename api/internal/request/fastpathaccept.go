package request

import (
	"math"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// Accepts tells that b is one JSON text in UTF-8 that fits the schema, names no member
// twice, and has at most values members and list items. false means nothing.
func (s *FastSchema) Accepts(b []byte, values int) bool {
	if !utf8.Valid(b) {
		return false
	}
	w := walker{b: b, left: values}
	w.space()
	if !w.value(s) {
		return false
	}
	w.space()
	return w.at == len(b)
}

// AcceptsText tells that a string, which is not JSON, fits a schema of strings.
func (s *FastSchema) AcceptsText(v string) bool {
	return s.kind == text && utf8.ValidString(v) && s.fits([]byte(v), false)
}

// walker is at one place of a text. Its methods return false for whatever is wrong or
// unusual, and are not to be called again then.
type walker struct {
	b    []byte
	at   int
	left int // values that may still come
}

func (w *walker) space() {
	for w.at < len(w.b) && (w.b[w.at] == ' ' || w.b[w.at] == '\n' || w.b[w.at] == '\t' || w.b[w.at] == '\r') {
		w.at++
	}
}

// is steps over one byte, if it is the next.
func (w *walker) is(ch byte) bool {
	if w.at < len(w.b) && w.b[w.at] == ch {
		w.at++
		return true
	}
	return false
}

func (w *walker) value(s *FastSchema) bool {
	switch s.kind {
	case object:
		return w.object(s)
	case list:
		return w.list(s)
	case text:
		v, escaped, ok := w.text()
		return ok && s.fits(v, escaped)
	case number, integer:
		return w.number(s)
	case boolean:
		return w.word("true") || w.word("false")
	default:
		return false
	}
}

func (w *walker) word(s string) bool {
	if len(w.b)-w.at < len(s) || string(w.b[w.at:w.at+len(s)]) != s {
		return false
	}
	w.at += len(s)
	return true
}

func (w *walker) object(s *FastSchema) bool {
	if !w.is('{') {
		return false
	}
	w.left--
	var seen uint64
	n := 0
	for w.space(); !w.is('}'); w.space() {
		if n > 0 {
			if !w.is(',') {
				return false
			}
			w.left--
			w.space()
		}
		name, escaped, ok := w.text()
		f := s.fields[string(name)]
		if !ok || escaped || f.schema == nil || seen&f.bit != 0 {
			return false
		}
		seen |= f.bit
		n++
		w.space()
		if !w.is(':') {
			return false
		}
		w.space()
		if !w.value(f.schema) {
			return false
		}
	}
	return seen&s.required == s.required && n >= s.least && n <= s.most && w.left >= 0
}

func (w *walker) list(s *FastSchema) bool {
	if !w.is('[') {
		return false
	}
	w.left--
	n := 0
	for w.space(); !w.is(']'); w.space() {
		if n > 0 {
			if !w.is(',') {
				return false
			}
			w.left--
			w.space()
		}
		if n++; w.left < 0 || !w.value(s.item) {
			return false
		}
	}
	return n >= s.least && n <= s.most && w.left >= 0
}

// text reads a string and gives what lies between its quotes; escaped tells that this
// is not yet the value.
func (w *walker) text() (v []byte, escaped, ok bool) {
	if !w.is('"') {
		return nil, false, false
	}
	for from := w.at; w.at < len(w.b); w.at++ {
		switch ch := w.b[w.at]; {
		case ch == '"':
			w.at++
			return w.b[from : w.at-1], escaped, true
		case ch < ' ':
			return nil, false, false
		case ch == '\\':
			escaped = true
			if w.at++; !w.escape() {
				return nil, false, false
			}
		}
	}
	return nil, false, false
}

// escape checks what follows a backslash and stays on its last byte.
func (w *walker) escape() bool {
	if w.at >= len(w.b) {
		return false
	}
	switch w.b[w.at] {
	case '"', '\\', '/', 'b', 'f', 'n', 'r', 't':
		return true
	case 'u':
		if len(w.b)-w.at < 5 {
			return false
		}
		n, err := strconv.ParseUint(string(w.b[w.at+1:w.at+5]), 16, 16)
		w.at += 4
		return err == nil && !utf16.IsSurrogate(rune(n))
	}
	return false
}

// longestEscape is how many bytes stand for one character at most, as in \u00e9.
const longestEscape = 6

// fits checks a string of the text. One with escapes has at most as many characters as
// it is written with.
func (s *FastSchema) fits(v []byte, escaped bool) bool {
	if escaped && (s.enum != nil || s.form != nil) {
		return false
	}
	if len(v) > s.most && utf8.RuneCount(v) > s.most {
		return false
	}
	if least := s.least; least > 0 {
		if escaped {
			least *= longestEscape
		}
		if len(v) < least || least > 1 && utf8.RuneCount(v) < least {
			return false
		}
	}
	return (s.enum == nil || s.enum[string(v)]) && (s.form == nil || s.form(v))
}

// number reads a number by JSON's grammar and compares it with the bounds.
func (w *walker) number(s *FastSchema) bool {
	from := w.at
	negative := w.is('-')
	whole, digits := w.digits()
	if digits == 0 || digits > 1 && w.b[w.at-digits] == '0' || digits > 15 {
		return false
	}
	plain := true // the whole part tells the size
	if w.is('.') {
		if _, n := w.digits(); n == 0 || s.kind == integer {
			return false
		}
	}
	if w.is('e') || w.is('E') {
		plain = w.is('-')
		if !plain {
			w.is('+')
		}
		if _, n := w.digits(); n == 0 || n > 2 || s.kind == integer {
			return false
		}
	}
	if s.kind == number && plain && s.low <= -whole-1 && s.high >= whole+1 {
		return true
	}
	if s.kind == integer {
		if negative {
			whole = -whole
		}
		return s.low <= whole && whole <= s.high
	}
	v, err := strconv.ParseFloat(string(w.b[from:w.at]), 64)
	return err == nil && math.Abs(v) <= math.MaxFloat32 && s.low <= v && v <= s.high
}

// digits reads digits and gives their value and how many they are.
func (w *walker) digits() (float64, int) {
	var v uint64
	from := w.at
	for w.at < len(w.b) && digit(w.b[w.at]) {
		v = v*10 + uint64(w.b[w.at]-'0')
		w.at++
	}
	return float64(v), w.at - from
}
