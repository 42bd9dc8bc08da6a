package sharing

import (
	"slices"

	"vigie/watchlist"
)

// decideObjects says whether a recipient whose view of the other groups is v also sees an entry's objects. Wherever a rule
// limits the recipient, a grant must name them.
func (p *Policy) decideObjects(r Recipient, e *watchlist.Entry, v View) Line {
	if !v.Shared() {
		return Line{Group: Objects, Code: CodeRecord, Rule: -1}
	}
	why := v.Lines[0].Code
	caveat := slices.IndexFunc(p.Caveats, func(rule CaveatRule) bool {
		return rule.concerns(r.Kind) && rule.Withhold.Has(Objects) &&
			slices.ContainsFunc(e.Caveats, func(c string) bool { return fold(c) == fold(rule.Caveat) })
	})
	grant := slices.IndexFunc(p.Grants, func(g Grant) bool {
		return g.Groups.Has(Objects) && p.applies(g, r, e.Origin) &&
			(len(g.Categories) == 0 || slices.Contains(g.Categories, e.Category))
	})
	switch {
	case why == CodeOwner, why == CodeNoRule && v.Groups == All && caveat < 0:
		return Line{Group: Objects, Shown: true, Code: why, Rule: -1}
	case caveat >= 0:
		return Line{Group: Objects, Code: CodeCaveat, Rule: caveat}
	case grant >= 0:
		return Line{Group: Objects, Shown: true, Code: CodeGranted, Rule: grant}
	}
	return Line{Group: Objects, Code: CodeNotGranted, Rule: -1}
}
