package dossier

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

// TestPageShowsDetails: the page has the entry as the officer saw it, with parents, warnings,
// contact and alert override, and no empty rows for an entry without them.
func TestPageShowsDetails(t *testing.T) {
	detailed := &watchlist.Entry{
		Parents: watchlist.Parents{Father: "Specimen Un", Mother: "Specimen Deux"}, Contact: "DPAF 800 00 00",
		Warnings: []watchlist.SafetyWarning{watchlist.WarningEscapeRisk}, AlertOverride: &watchlist.AlertOverride{ApprovedAt: 1},
	}
	for e, shown := range map[*watchlist.Entry]bool{detailed: true, {}: false} {
		page, err := hitPage(&Hit{Entry: e}, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{"Père", "Specimen Un", "Specimen Deux", "DPAF 800 00 00", "risque de fuite", "Alerte sur le nom seul"} {
			if strings.Contains(string(page), text) != shown {
				t.Errorf("%q is on the page: %v", text, !shown)
			}
		}
	}
}

func TestPagesShowStoredControlCharactersAsMarks(t *testing.T) {
	page, err := hitPage(&Hit{Entry: &watchlist.Entry{Facts: "12\n3 boats \u202eeno\x1b[2J\x00"}}, nil)
	if err != nil || !strings.Contains(string(page), "12\n3 boats \ufffdeno\ufffd[2J\ufffd") {
		t.Errorf("the facts are not on the page as plain text: %v", err)
	}
}
