package listfile

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

// TestParentsWarningsAndContact reads the fields by the lines that the example mapping has for
// them, and from JSON lines.
func TestParentsWarningsAndContact(t *testing.T) {
	uncomment := strings.NewReplacer("# parents:", "parents:", "# warnings:", "warnings:", "# contact:", "contact:")
	m := mapping(t, uncomment.Replace(ExampleMapping))
	csv := func(cells string) []byte {
		return []byte(strings.TrimSpace(header) + ";PERE;MERE;DANGER;SERVICE_A_APPELER\n" +
			"A-1;arrestation;x;03/02/2026;KANTÉ;Fodé;;;;;;;;;" + cells + "\n")
	}
	jsonl := `{"category":"smuggler","action":"arrest","names":[{"full":"Fodé KANTÉ"}],"legal_basis":"x","offence":"x",` +
		`"case_reference":"A-1","issued":"2026-02-03","expires_at":"2029-02-03","parents":{"father":"Sékou","mother":"Saran KEÏTA"},` +
		`"warnings":["armed","escape_risk"],"contact":"Brigade, 800 00 17"}`
	for format, records := range map[string]func(func(*Record, error) bool){
		"CSV":        CSV(csv("Sékou;Saran KEÏTA;Armé, évasion, armé;Brigade, 800 00 17"), m, now),
		"JSON lines": JSONLines([]byte(jsonl), now),
	} {
		recs, bad := collect(t, records)
		if bad != "" || len(recs) != 1 {
			t.Fatalf("%s: %d records, problems:\n%s", format, len(recs), bad)
		}
		e := recs[0].Entry
		if e.Parents != (watchlist.Parents{Father: "Sékou", Mother: "Saran KEÏTA"}) || e.Contact != "Brigade, 800 00 17" ||
			!slices.Equal(e.Warnings, []watchlist.SafetyWarning{watchlist.WarningArmed, watchlist.WarningEscapeRisk}) {
			t.Errorf("%s: parents %+v, warnings %v, contact %q", format, e.Parents, e.Warnings, e.Contact)
		}
	}
	untranslated := mapping(t, ExampleMapping+"parents: {father: PERE}\nwarnings: DANGER\n")
	for cells, want := range map[string]string{
		";;dangereux;": "line 2: DANGER: a warning is armed, violent or escape_risk",
		"SÃ©kou;;;":    "line 2: /parents/father: its letters were changed",
	} {
		if _, bad := collect(t, CSV(csv(cells), untranslated, now)); !strings.HasPrefix(bad, want) {
			t.Errorf("%s: %q, want %q", cells, bad, want)
		}
	}
}
