package text

import (
	"bytes"

	"github.com/blevesearch/bleve/v2/analysis"
)

// textBreak stands between two texts of one field, such as two names. No folded word is like it.
const textBreak = "|"

// tokenizer cuts folded texts at their spaces. Bleve's own makes room for a thousand words in each field of each entry.
type tokenizer struct{}

// Analyze implements analysis.Analyzer. A textBreak takes a position, so that no phrase reaches from one text into the next.
func (tokenizer) Analyze(input []byte) analysis.TokenStream {
	most := bytes.Count(input, []byte(" ")) + 1
	tokens, out := make([]analysis.Token, 0, most), make(analysis.TokenStream, 0, most)
	position := 0
	for word := range bytes.SplitSeq(input, []byte(" ")) {
		if position++; string(word) != textBreak {
			tokens = append(tokens, analysis.Token{Term: word, Position: position})
			out = append(out, &tokens[len(tokens)-1])
		}
	}
	return out
}
