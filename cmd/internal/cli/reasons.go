package cli

import (
	"cmp"
	"strings"

	"vigie/api/client"
	"vigie/internal/texts"
	"vigie/watchlist"
)

// wordReason returns the English or Portuguese for a code of evidence, of an adjustment or of a cue, which the node words in French
// alone. It returns "" for an unknown code.
func (l Language) wordReason(code string) string {
	cue, _ := watchlist.CueAdvice(code)
	return l.Say(cmp.Or(cue, texts.Find("evidence", code), texts.Find("adjust", code), texts.Find("reason", code)))
}

// Reason gives the sentence for a code that came with a French one. The code of a newer node is shown as it is.
func (l Language) Reason(code, french string) string {
	if l == French {
		return french
	}
	return cmp.Or(l.wordReason(code), code)
}

// describeEvidence words a line of evidence with what its parameters add.
func (l Language) describeEvidence(e client.Evidence) string {
	text := l.Reason(e.Code, e.Reason)
	if l == French {
		return text
	}
	for _, param := range []string{"references", "low_quality_threshold", "frames", "photos", "common", "kind", "status"} {
		value := e.Params[param]
		if more := cmp.Or(l.wordReason(param+"="+value), l.wordReason(param)); value != "" && more != "" {
			text += " " + strings.Replace(more, "%s", value, 1)
		}
	}
	return text
}
