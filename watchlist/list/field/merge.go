package field

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// itemRule says how a part merges that shares a list with other parts.
type itemRule[T any] struct {
	belongs func(T) bool
	isSame  func(a, b T) bool
	// complete returns the newer item with what only the stored item says.
	complete func(newer, stored T) T
}

// merge returns the stored items with the row's items of the part. Items keep their places, so that an unchanged row changes nothing.
func (r itemRule[T]) merge(stored, row []T, adds bool) (merged []T) {
	if !slices.ContainsFunc(row, r.belongs) && !slices.ContainsFunc(stored, r.belongs) {
		return stored
	}
	fresh := slices.DeleteFunc(slices.Clone(row), func(item T) bool { return !r.belongs(item) })
	gap := -1
	for _, old := range stored {
		isInRow := func(item T) bool { return r.isSame(item, old) }
		isInOtherPart := func(item T) bool { return !r.belongs(item) && r.isSame(item, old) }
		at := slices.IndexFunc(fresh, isInRow)
		// A passport and a card may have one number, and then each keeps to its own part.
		isTaken := at >= 0 && !r.belongs(old) && slices.ContainsFunc(row, isInOtherPart)
		switch {
		case at >= 0 && !isTaken:
			merged = append(merged, r.complete(fresh[at], old))
			fresh = slices.Delete(fresh, at, at+1)
		case adds || !r.belongs(old) || slices.ContainsFunc(row, isInOtherPart):
			merged = append(merged, old)
		case gap < 0:
			gap = len(merged)
		}
	}
	if gap < 0 {
		gap = len(merged)
	}
	return slices.Insert(merged, gap, fresh...)
}

func takeNewer[T any](newer, _ T) T { return newer }

func completeName(newer, stored watchlist.Name) watchlist.Name {
	if newer.Surname == "" && newer.Given == "" {
		newer.Surname, newer.Given = stored.Surname, stored.Given
	}
	newer.Script = cmp.Or(newer.Script, stored.Script)
	return newer
}

func haveSameNumber(a, b watchlist.Document) bool {
	return a.Number == b.Number || docnum.Normalise(a.Number) == docnum.Normalise(b.Number)
}

// completeDocument keeps the stored issuer, because the row's may be a default. See mergeIssuers.
func completeDocument(newer, stored watchlist.Document) watchlist.Document {
	if newer.Type == "other" {
		newer.Type = stored.Type
	}
	newer.Issuer = stored.Issuer
	newer.Expiry, newer.Status = cmp.Or(newer.Expiry, stored.Expiry), cmp.Or(newer.Status, stored.Status)
	return newer
}

func hasIssuer(e *entry) bool {
	return slices.ContainsFunc(e.Documents, func(d watchlist.Document) bool { return d.Issuer != "" })
}

func mergeIssuers(e, row *entry, _ Mode) {
	for i, stored := range e.Documents {
		var issuers []watchlist.Country
		for _, d := range row.Documents {
			if haveSameNumber(d, stored) {
				issuers = append(issuers, d.Issuer)
			}
		}
		if !slices.Contains(issuers, stored.Issuer) {
			e.Documents[i].Issuer = cmp.Or(cmp.Or(issuers...), stored.Issuer)
		}
	}
}

func hasBirth(e *entry) bool { return len(e.Births) > 0 }

func hasBirthPlace(e *entry) bool {
	return slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool { return b.Place != "" })
}

// mergeBirthDates takes the row's dates. Each keeps its stored place, and a corrected date gets the first place.
func mergeBirthDates(e, row *entry, _ Mode) {
	stored := e.Births
	e.Births = slices.Clone(row.Births)
	if len(stored) == 0 {
		return
	}
	for i, birth := range e.Births {
		at := slices.IndexFunc(stored, func(b watchlist.Birth) bool { return b.From == birth.From })
		e.Births[i].Place = stored[max(at, 0)].Place
	}
}

// keepBirthPlaces moves the stored places of birth among the facts of an entry that has lost its dates: a birth needs a date.
func keepBirthPlaces(e, stored *entry) {
	lines := splitFacts(e.Facts)
	for _, birth := range stored.Births {
		if birth.Place != "" {
			lines = watchlist.AppendMissing(lines, "place of birth : "+birth.Place)
		}
	}
	e.Facts = strings.Join(lines, "\n")
}

func mergeBirthPlaces(e, row *entry, _ Mode) {
	for i := range min(len(e.Births), len(row.Births)) {
		e.Births[i].Place = row.Births[i].Place
	}
}

// mergeStatus lifts no suspension, which a person has decided, and makes no active entry a draft again.
func mergeStatus(e, row *entry, _ Mode) {
	if e.Status != watchlist.StatusSuspended && row.Status != watchlist.StatusDraft {
		e.Status = cmp.Or(row.Status, e.Status)
	}
}

func hasFacts(e *entry) bool { return e.Facts != "" }

// mergeFacts replaces the facts. A table without a column of facts replaces only the lines behind its own headers.
func mergeFacts(e, row *entry, how Mode) {
	if !how.Adds || e.Facts == row.Facts {
		e.Facts = row.Facts
		return
	}
	lines := splitFacts(row.Facts)
	rule := itemRule[string]{isSame: func(a, b string) bool { return a == b }, complete: takeNewer[string]}
	rule.belongs = func(line string) bool {
		if slices.ContainsFunc(how.Headers, func(header string) bool { return strings.HasPrefix(line, header+" : ") }) {
			return true
		}
		header, _, hasHeader := strings.Cut(line, " : ")
		isRestated := hasHeader && slices.ContainsFunc(lines, func(newer string) bool { return strings.HasPrefix(newer, header+" : ") })
		return isRestated || slices.Contains(lines, line)
	}
	e.Facts = strings.Join(rule.merge(splitFacts(e.Facts), lines, false), "\n")
}

func splitFacts(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}
