package score

import (
	"testing"

	"vigie/watchlist"
)

func TestDocumentNumbersAsClerksWriteThem(t *testing.T) {
	for _, c := range []struct {
		listed, shown string
		issuer        watchlist.Country
		want          string
	}{
		{"No. A04719025", "A04719025", "SEN", CodeDocumentExact},
		{"A04719025", "PP A04719025 du 12/03/2020", "", CodeDocumentExact},
		{"CNI 1751199004418", "1751199004418", "MLI", CodeDocumentOtherIssuer},
		{"4471902", "004471902", "SEN", CodeDocumentExact},
		{"4471902", "004471902", "MLI", ""},
		{"PP 4471902", "4471902", "SEN", CodeDocumentConfusable},
		{"CNI 00000", "CNI 00000", "SEN", CodeDocumentCommon},
		{"A04719025 du 12/03/2020", "A09930417 du 12/03/2020", "SEN", CodeDocumentDiffers},
	} {
		ev, _ := CompareDocument(
			[]watchlist.Document{{Type: "passport", Number: c.shown, Issuer: c.issuer}},
			[]watchlist.Document{{Type: "passport", Number: c.listed, Issuer: "SEN"}})
		if ev.Code != c.want {
			t.Errorf("%q listed, %q of %q shown: %q, want %q", c.listed, c.shown, c.issuer, ev.Code, c.want)
		}
	}
}
