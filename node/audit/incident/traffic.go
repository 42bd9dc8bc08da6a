package incident

import (
	"regexp"
	"slices"
	"strings"

	"vigie/watchlist"
)

const (
	// passedPerNamesake is how many travellers must pass without any finding to explain one namesake. About one innocent in ten is asked
	// a question (docs/benchmarks/desk.md), which may be about several entries.
	passedPerNamesake = 4
	// maxExplained bounds the explained namesakes, as a multiple of limits.Entries, because travellers can be made up.
	maxExplained = 4
)

var keyID = regexp.MustCompile(`^[0-9a-f]{16}$`)

func isBorderCheck(e *watchlist.AuditEvent) bool {
	return e.Operation == "match" && e.Purpose == watchlist.PurposeBorderCheck
}

// hasPassed reports whether an event is a border check that showed nothing.
func hasPassed(e *watchlist.AuditEvent) bool {
	return isBorderCheck(e) && len(e.Entries)+len(e.Reports) == 0
}

// showsNamesakes reports whether an event is a border check that raised only a question, although it had more than a name.
func showsNamesakes(e *watchlist.AuditEvent) bool {
	hasPapers := slices.Contains(e.Evidence, watchlist.EvidenceBirth) || slices.Contains(e.Evidence, watchlist.EvidenceDocument)
	return isBorderCheck(e) && hasPapers && e.LeadOutcome == watchlist.OutcomeNeedMore && len(e.Reports) == 0
}

// isTraffic reports whether a search is one of a crowd that a key or a manifest has screened, and has found nobody. A person's single
// checks are never traffic, since nobody makes thousands by hand.
func isTraffic(e *watchlist.AuditEvent) bool {
	isInBulk := keyID.MatchString(e.Principal) || strings.HasPrefix(e.Subject, "manifest-")
	hasFoundNobody := hasPassed(e) || showsNamesakes(e)
	return isInBulk && hasFoundNobody
}

// countUnexplained returns how many different entries were shown, without the namesakes that so many travellers bring by chance.
func (t *tally) countUnexplained(limit int) int {
	namesakes := len(t.shown) - len(t.found)
	return len(t.shown) - min(namesakes, len(t.passed)/passedPerNamesake, maxExplained*limit)
}
