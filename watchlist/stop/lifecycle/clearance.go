package lifecycle

import (
	"slices"
	"time"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// CanClear reports whether a record shows that its traveller is not the person whom the entry describes now.
func CanClear(a *watchlist.Adjudication, alert Alert) bool {
	if a.Status != watchlist.VerdictNotSamePerson || a.Document || alert.Entry == nil || alert.Entry.ID != a.EntryID() {
		return false
	}
	for _, step := range slices.Backward(a.Steps) {
		if step.Verdict != watchlist.VerdictNotSamePerson || step.Late {
			continue
		}
		seen := alert.FindVersionAt(step.At)
		if step.Revision != 0 {
			seen = alert.findStandingVersion(step.Revision)
		}
		return seen != nil && !alert.Contradicts(seen)
	}
	return false
}

// IsBarred reports whether a clearance counts for nothing, because the entry lists one of its documents.
func IsBarred(c *watchlist.Clearance, e *watchlist.Entry, now int64) bool {
	return !MayCoverListed(c) && c.Covers(e.Documents, now)
}

// MayCoverListed reports whether a clearance may cover a document that the entry lists. Only the owner can say that the wanted
// person misuses that identity.
func MayCoverListed(c *watchlist.Clearance) bool { return c.Misused && c.ByOwner }

// Clears reports whether a clearance applies to a traveller. shown are the traveller's documents, and listed those of them that a
// search takes for documents of the entry.
func Clears(c *watchlist.Clearance, e *watchlist.Entry, shown, listed []watchlist.Document, now int64) bool {
	for _, d := range listed {
		if !MayCoverListed(c) || !c.Covers([]watchlist.Document{d}, now) {
			return false
		}
	}
	return c.Covers(shown, now) && !IsBarred(c, e, now)
}

// ListGrounds returns the grounds of the verdicts on which a record's decision rests, each once.
func ListGrounds(a *watchlist.Adjudication) (grounds []watchlist.Ground) {
	for _, v := range a.Steps[a.Round:] {
		if v.Verdict == a.Status && !v.Late && !v.Void {
			grounds = addMissing(grounds, v.Grounds, isEqual)
		}
	}
	return grounds
}

// DescribeGrounds words a list of grounds. It is zero for none.
func DescribeGrounds(grounds []watchlist.Ground) watchlist.Advice {
	words := watchlist.Map(grounds, func(g watchlist.Ground) watchlist.Advice { return texts.Label(g) })
	return texts.List(words...)
}

// DescribeDoubtedClearance says that a traveller has the listed face, although the holder of his document was ruled out before.
func DescribeDoubtedClearance(c *watchlist.EarlierClearance) watchlist.Advice {
	when := texts.Same(time.UnixMilli(c.At).UTC().Format("02/01/2006"))
	if len(c.Grounds) > 0 {
		when = texts.Same("%s (%s)").Fill(when, DescribeGrounds(c.Grounds))
	}
	return texts.Get("clearance.doubted", when)
}
