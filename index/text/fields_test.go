package text

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestParentsWarningsContactAndBareNumbersAreIndexed(t *testing.T) {
	got := contentsOf(&watchlist.Entry{
		Parents:   watchlist.Parents{Father: "Sékou", Mother: "Saran KEÏTA"},
		Warnings:  []watchlist.SafetyWarning{watchlist.WarningArmed},
		Contact:   "Brigade de Kayes",
		Documents: []watchlist.Document{{Number: "CNI 1 751 1990 04418"}},
	})
	for field, want := range map[string]string{
		"parent": "saran keita", "warning": "armed", "contact": "brigade de kayes", "document": "1751199004418",
	} {
		if texts := strings.Split(got[field], " "+textBreak+" "); !slices.Contains(texts, want) || !slices.Contains(Fields(), field) {
			t.Errorf("field %s holds %q, want %q", field, texts, want)
		}
	}
}
