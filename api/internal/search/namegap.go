package search

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// nameGap says what a probe lacks of the traveller's name.
type nameGap int

const (
	gapNone nameGap = iota
	// gapWholeName means that the name's field held only the data line of an MRZ.
	gapWholeName
	// gapRestOfName means that one word was typed.
	gapRestOfName
)

// findNameGap says what a probe lacks. An MRZ shows the whole name, also of a person who has only one.
func findNameGap(p *watchlist.Probe, isNameSent, hasZone bool) nameGap {
	switch {
	case isNameSent && len(p.Names) == 0:
		return gapWholeName
	case !hasZone && names.IsOneWord(p.Names):
		return gapRestOfName
	}
	return gapNone
}

// askForName asks for what is missing of the name, unless the rest of the probe is enough to refer. It asks whoever is listed, so
// the question tells nothing of the list. A traveller who gives no name is not checked, and one who has a single name is.
func askForName(lead *watchlist.Lead, p *watchlist.Probe, gap nameGap) {
	const code = watchlist.SettleNameOfTraveller
	switch {
	case gap == gapNone || lead.Outcome == watchlist.OutcomeRefer:
	case !slices.Contains(p.CannotAnswer, code):
		advice, _ := watchlist.SettleAdvice(code)
		others := slices.DeleteFunc(lead.AskFor, func(s watchlist.Settle) bool { return s.Code == code })
		lead.Outcome, lead.AskFor = watchlist.OutcomeNeedMore, append([]watchlist.Settle{{Code: code, Advice: advice}}, others...)
	case gap == gapWholeName && lead.Outcome != watchlist.OutcomeNeedMore:
		lead.Outcome = watchlist.OutcomeNotChecked
	}
}
