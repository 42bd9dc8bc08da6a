package plaintext

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"
)

// IsControl reports whether r can drive a terminal or reorder a text. The carriage return can; the tab and the line feed can't.
func IsControl(r rune) bool {
	return r < ' ' && r != '\n' && r != '\t' || r >= 0x7f && r <= 0x9f || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069
}

// Find returns the first such character of a text and its place, counted in characters from 1, or 0 if there is none. A
// carriage return passes before a line feed, where Windows writes it.
func Find(text string) (control rune, place int) {
	for at, r := range text {
		if place++; IsControl(r) && !strings.HasPrefix(text[at:], "\r\n") {
			return r, place
		}
	}
	return 0, 0
}

var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u2028", "\n", "\u2029", "\n")

// Neutralise writes every kind of line break as a line feed, and each other such character as U+FFFD, so that the reader
// sees that something stood there.
func Neutralise(text string) string {
	return strings.Map(func(r rune) rune {
		if IsControl(r) {
			return utf8.RuneError
		}
		return r
	}, lineBreaks.Replace(text))
}

// EscapeJSON writes those of the characters that encoding/json leaves bare as \u escapes. The JSON's value stays the same.
func EscapeJSON(json []byte) []byte {
	var out []byte
	for {
		at := bytes.IndexFunc(json, func(r rune) bool { return r > ' ' && IsControl(r) })
		if at < 0 {
			return append(out, json...)
		}
		r, size := utf8.DecodeRune(json[at:])
		out, json = fmt.Appendf(append(out, json[:at]...), `\u%04x`, r), json[at+size:]
	}
}
