package watchlist

import (
	"strings"
	"testing"
)

func TestEachLanguageNamesTheWholeTime(t *testing.T) {
	const span = ". (1970-01-01 00:01 – 1970-01-01 00:03 UTC)"
	for _, kind := range []LossKind{
		LostAuditEvents, LostAuditCopy, LostFindings, LostLastChanges, LostRecords, LostProvisional, LostTraveller, LostEvidence,
	} {
		a := Loss{Kind: kind, From: 90_000, Until: 150_000}.Describe()
		for _, text := range []string{a.French, a.English, a.Portuguese} {
			if !strings.HasSuffix(text, span) {
				t.Errorf("%s: %q", kind, text)
			}
		}
	}
}
