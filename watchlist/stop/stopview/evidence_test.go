package stopview

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestEvidenceHidesNoDifferenceAndInventsNone(t *testing.T) {
	type results = watchlist.ComparisonResults
	const same, differs = watchlist.ResultSame, watchlist.ResultDifferent
	makePapers := func(birth watchlist.Agreement, c *watchlist.Correction) Papers {
		compare := func(*watchlist.Traveller, *watchlist.Entry) []watchlist.FieldComparison {
			return []watchlist.FieldComparison{{Field: "birth", Agreement: birth}}
		}
		return Papers{Attachment: &watchlist.Attachment{Correction: c}, Compare: compare}
	}
	poor := Summarise([]watchlist.Evidence{{Kind: "face", Code: "face_undecided", Params: map[string]string{"quality": "poor"}}})
	for name, c := range map[string]struct {
		first, second     results
		papers            Papers
		isCorrected, asks bool
		want              string
	}{
		"the other warrant has the photo": {first: results{1: same}, second: results{differs, same}, want: "against Face differs", asks: true},
		"two photos disagree":             {first: results{same}, second: results{differs}, want: "against Agrees or differs", asks: true},
		"an alias has another birth":      {first: results{2: same}, second: results{2: differs}, want: "against Agrees or differs"},
		"a poor photo":                    {first: poor, want: "undecided Poor photo: the face decides nothing"},
		"a poor and a good photo":         {first: poor, second: results{differs}, want: "against Face differs", asks: true},
		"the photo may have been wrong":   {first: results{same}, isCorrected: true, want: "undecided Face very close"},
		"an older post":                   {want: "not_compared The details of the search were not kept"},
		"an older post with papers":       {papers: makePapers("different", nil), want: "against Differs: date of birth", asks: true},
		"a corrected slip":                {first: results{2: differs}, papers: makePapers("same", &watchlist.Correction{}), want: "for Agrees"},
		"another search's papers":         {first: results{2: differs}, papers: makePapers("same", nil), want: "against"},
	} {
		leads := []Lead{makeLead("SEN-1"), makeLead("SEN-2")}
		leads[0].Record.Encounter.Results, leads[1].Record.Encounter.Results = c.first, c.second
		leads[0].IsCorrected = c.isCorrected
		e := Assemble(leads[:1], leads[1]).Weigh(c.papers)[0]
		got := string(e.Lines[0].Side) + " " + e.Lines[0].Text.English
		if !strings.HasPrefix(got, c.want) || (e.Question().English != "") != c.asks {
			t.Errorf("%s: %q, with the question %q", name, got, e.Question().English)
		}
	}
}

func TestAnotherListedPersonLendsNoEvidence(t *testing.T) {
	own, stranger, hidden := makeLead("SEN-1"), makeLead("SEN-2"), makeLead("SEN-3")
	own.Record.Encounter.Results[0] = watchlist.ResultSame
	stranger.Person, stranger.Record.Encounter.Results[0] = "SEN-2", watchlist.ResultDifferent
	hidden.Entry, hidden.Record.Encounter.Results[0] = nil, watchlist.ResultDifferent
	all := Assemble([]Lead{own, stranger, hidden}).Weigh(Papers{})
	if len(all) != 2 || all[0].Lines[0].Side != For || all[1].Lines[0].Side != Against {
		t.Errorf("%+v", all)
	}
}

func TestLinesSayWhichAliasMatchedAndHowFarABirthIs(t *testing.T) {
	entry := &watchlist.Entry{Names: []watchlist.Name{{Full: "Awa SOW"}, {Full: "Eva SO"}, {Kind: watchlist.NameWeak, Full: "Tata"}}}
	name := func(code, place string) watchlist.Evidence {
		return watchlist.Evidence{Kind: watchlist.EvidenceName, Code: code, Params: map[string]string{"name": place}}
	}
	birth := func(code, years string, llr float64) watchlist.Evidence {
		return watchlist.Evidence{Kind: watchlist.EvidenceBirth, Code: code, LLR: llr, Params: map[string]string{"years": years}}
	}
	for want, ev := range map[string]watchlist.Evidence{
		"Agrees: name":                  name("name_exact", "0"),
		"Agrees: name (alias “Eva SO”)": name("name_exact", "1"),
		"Differs: name":                 name("name_different", "1"),
		"Similar: name (unreliable alias “Tata”, in part)": name("name_partial", "2"),
		"Similar: date of birth (same day, 1 year apart)":  birth("birth_same_day_other_year", "1", 1),
		"Differs: date of birth (11 years apart)":          birth("birth_different", "11", -2),
	} {
		weigh := func(mayExplain bool) Evidence {
			candidates := []watchlist.Candidate{{Entry: entry, Evidence: []watchlist.Evidence{ev}}}
			return WeighCandidates(candidates, func(*watchlist.Entry, watchlist.EvidenceKind) bool { return mayExplain })[0]
		}
		if got := weigh(true).Lines[0].Text.English; got != want {
			t.Errorf("%q, want %q", got, want)
		}
		bare, _, _ := strings.Cut(want, " (")
		if hidden := weigh(false); hidden.Lines[0].Text.English != bare || len(hidden.Notes) > 0 {
			t.Errorf("a reader who may not see the entry gets %+v", hidden)
		}
	}
}
