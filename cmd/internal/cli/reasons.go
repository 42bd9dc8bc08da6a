package cli

import (
	"cmp"
	_ "embed" // the reasons
	"strings"

	"vigie/api/client"
	"vigie/watchlist"
)

// reasonTable words the codes of evidence, adjustments and cues, which the node words in French alone. Each line has a code,
// its English and its Portuguese, with tabs between. The last lines are for the parameters of evidence.
//
//go:embed reasons.tsv
var reasonTable string

// wordReason returns the sentence for a code in English or Portuguese, or "".
func (l Language) wordReason(code string) string {
	if advice, ok := watchlist.CueAdvice(code); ok {
		return l.Advice(client.Advice{Fr: advice.French, En: advice.English, Pt: advice.Portuguese})
	}
	for line := range strings.Lines(reasonTable) {
		if texts, ok := strings.CutPrefix(line, code+"\t"); ok {
			english, portuguese, _ := strings.Cut(strings.TrimSpace(texts), "\t")
			if l == Portuguese {
				return portuguese
			}
			return english
		}
	}
	return ""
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
