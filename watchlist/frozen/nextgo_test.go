package frozen_test

import (
	"testing"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// TestRulesIgnoreGosTables gives Go's tables the Garay script, as a later release will, and asks the rules that apply runs.
func TestRulesIgnoreGosTables(t *testing.T) {
	letters, cases := unicode.Letter, unicode.CaseRanges
	t.Cleanup(func() { unicode.Letter, unicode.CaseRanges = letters, cases })
	unicode.Letter = &unicode.RangeTable{R32: []unicode.Range32{{Lo: 0x10d50, Hi: 0x10d85, Stride: 1}}}
	unicode.CaseRanges = []unicode.CaseRange{{Lo: 0x10d50, Hi: 0x10d65, Delta: [unicode.MaxCase]rune{0, 32, 0}}}
	const capital, small = '\U00010d50', '\U00010d70'
	if !unicode.IsLetter(capital) || unicode.ToLower(capital) != small {
		t.Fatal("Go's tables were not changed")
	}

	var errs watchlist.ValidationError
	watchlist.CheckName(watchlist.Name{Kind: watchlist.NamePrimary, Full: string(capital)}, "", &errs)
	if len(errs) != 1 || errs[0].Code != "no_letters" {
		t.Errorf("a name that released nodes refuse gives %v", errs)
	}
	if sharing.SameService(string(capital), string(small)) {
		t.Error("two services that released nodes tell apart are one")
	}
}
