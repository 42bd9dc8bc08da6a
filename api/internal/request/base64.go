package request

import (
	"bytes"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
)

// fileMembers names the members of requests that hold a file in base64.
var fileMembers = []string{"image", "file", "dg1", "dg2"}

// unwrapFiles returns a JSON text in which the files are bare base64, where they were wrapped in lines or were data: URIs.
// Anything else stays as it is, for the validator to judge.
func unwrapFiles(text []byte) []byte {
	var out []byte
	d := jsontext.NewDecoder(bytes.NewBuffer(text), jsontext.AllowInvalidUTF8(true))
	copied := 0
	for {
		token, err := d.ReadToken()
		if err != nil {
			break
		}
		parent, read := d.StackIndex(d.StackDepth())
		if parent != '{' || read%2 == 0 || !slices.Contains(fileMembers, token.String()) || d.PeekKind() != '"' {
			continue
		}
		afterName := int(d.InputOffset())
		if token, err = d.ReadToken(); err != nil {
			break
		}
		given := token.String()
		if bare := unwrapBase64(given); bare != given && checkBase64(bare) == nil {
			out = append(append(out, text[copied:afterName]...), `:"`...)
			out, copied = append(append(out, bare...), '"'), int(d.InputOffset())
		}
	}
	if copied == 0 {
		return text
	}
	return append(out, text[copied:]...)
}

// unwrapBase64 keeps a space within a line, because that is a plus sign that the decoding of a URL has spoilt.
func unwrapBase64(text string) string {
	if head, rest, ok := strings.Cut(text, ","); ok {
		if head = strings.ToLower(strings.TrimSpace(head)); strings.HasPrefix(head, "data:") && strings.HasSuffix(head, ";base64") {
			text = rest
		}
	}
	var bare strings.Builder
	for line := range strings.Lines(text) {
		bare.WriteString(strings.TrimSpace(line))
	}
	return bare.String()
}
