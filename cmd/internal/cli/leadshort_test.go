package cli

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"vigie/api/client"
)

const eventfulLead = `{"outcome": "need_more", "truncated": true, "notice": "A person decides.",
"ask_for": [{"code": "parents_of_traveller", "advice": {"en": "Ask for the parents."}}],
"cues": [{"code": "face_search_off"}], "open_referrals": [{"id": "SEN-open"}],
"documents": [{"notice": {"en": "Examine the document."}}], "objects": [{"notice": {"en": "Look at the boat."}}],
"stamp": {"diverged": true, "age_ms": 36000000, "clock_doubt": {"advice": {"en": "Check the date."}},
  "partners": [{"origin": "MLI", "quarantine": "fork"}]},
"candidates": [{"rank": 1, "status": "active", "action": "arrest", "may_have_expired": true, "provisional": true, "log_odds": 2,
  "threshold": "below", "warnings": ["armed"], "caveats": ["informant"], "origin": {"country": "MLI"},
  "limited": {"notice": {"en": "A minor."}}, "cleared": {"advice": {"en": "Cleared before."}},
  "adjustments": [{"code": "papers_may_be_anothers"}], "would_settle": [{"advice": {"en": "Fingerprints."}}],
  "evidence": [{"code": "parents_different", "side": "against", "params": {"stated": "true"}},
    {"code": "document_same", "side": "for", "params": {"status": "stolen"}}]}]}`

func TestAShortLeadKeepsWhatBearsOnADecision(t *testing.T) {
	var lead client.Lead
	if err := json.Unmarshal([]byte(eventfulLead), &lead); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	write := func(w io.Writer) { (&Printer{Writer: w, Language: English, isShort: true}).writeLead(&lead) }
	if err := writePage(&out, Screen{Width: 60}, write); err != nil {
		t.Fatal(err)
	}
	shown := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{
		"NEED MORE", "Ask for the parents.", "--cannot-answer parents", "raise --limit", "A person decides.", "Face search is suspended",
		"SEN-open", "Examine the document.", "Look at the boat.", "age 10 h, CUT OFF", "DIVERGED", "Check the date.", "NOTHING NEW",
		"may have expired", "PROVISIONAL", "below the threshold", "ARMED", "informant", "a copy of an entry of MLI", "A minor.",
		"Cleared before.", "another person's document", "Fingerprints.", "reported stolen",
		"against: The parents' names differ. (stated by the traveller)",
	} {
		if !strings.Contains(shown, want) {
			t.Errorf("%q is lost:\n%s", want, &out)
		}
	}
}
