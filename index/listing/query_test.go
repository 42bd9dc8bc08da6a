package listing

import (
	"testing"

	"vigie/watchlist"
)

func TestQueryFindsWholeWordsAndNumbers(t *testing.T) {
	row := NewRow(&watchlist.Entry{Names: []watchlist.Name{{Full: "Aïssatou N'DIAYE-Bâ"}}, CaseReference: "RP n°0340/2026-B"})
	for _, x := range []struct {
		words          string
		isName, isCase bool
	}{
		{"ba aissatou", true, false},
		{"DIAYE", true, false},
		{"aissa", false, false},
		{"aissatou sow", false, false},
		{"340/2026", false, true},
		{"rp340", false, true},
		{"RP n°0340/2026-B", false, true},
		{"34/2026", false, false},
		{"340/2025", false, false},
		{"3400", false, false},
		{"0", false, false},
		{"--", false, false},
	} {
		q := NewQuery(x.words)
		if q.IsInName(row) != x.isName || q.IsInCase(row) != x.isCase {
			t.Errorf("%q: in the name %v, in the case %v", x.words, q.IsInName(row), q.IsInCase(row))
		}
	}
}
