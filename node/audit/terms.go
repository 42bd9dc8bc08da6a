package audit

import (
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
)

// Term is something by which Find looks events up. It is a hash, so callers check the events that they get.
type Term uint64

func makeTerm(kind byte, value string) Term {
	h := fnv.New64a()
	h.Write([]byte{kind})
	h.Write([]byte(value))
	return Term(h.Sum64())
}

// ByEntry finds the events that found, showed, read, changed or named an entry.
func ByEntry(id watchlist.EntryID) Term { return makeTerm('e', string(id)) }

// ByUse finds the events of an entry for which IsUse holds.
func ByUse(id watchlist.EntryID) Term { return makeTerm('u', string(id)) }

// ByRecord finds the events about a candidate's record.
func ByRecord(id watchlist.AdjudicationID) Term { return makeTerm('r', string(id)) }

// ByQuery finds a search and the events that refer to it.
func ByQuery(id watchlist.QueryID) Term { return makeTerm('q', string(id)) }

// ByAccount finds what an account or key did.
func ByAccount(id string) Term { return makeTerm('a', id) }

// ByPost finds what was done at a post, in any spelling of its name.
func ByPost(name string) Term { return makeTerm('p', watchlist.OfficeKey(name)) }

// ByHit finds the events for which IsOfHit holds.
func ByHit() Term { return makeTerm('h', "") }

// ByListExport finds the events for which IsListExport holds.
func ByListExport() Term { return makeTerm('x', "") }

// IsListExport reports whether an event gave out entries without naming them.
func IsListExport(e *watchlist.AuditEvent) bool {
	return e.Operation == "exportList" && e.Kind == watchlist.AuditExport
}

// appendTerms appends an event's terms, except that of its post.
func appendTerms(terms []Term, e *watchlist.AuditEvent) []Term {
	terms = append(terms, ByAccount(e.Principal))
	terms = append(terms, watchlist.Map(slices.Concat(e.Entries, e.Suppressed, e.Named), ByEntry)...)
	for i := range e.Findings {
		terms = append(terms, ByEntry(e.Findings[i].Encounter.Entry))
	}
	if record, ok := FindRecord(e); ok {
		terms = append(terms, ByRecord(record))
	}
	if e.Query != "" {
		terms = append(terms, ByQuery(e.Query))
	}
	if IsUse(e) {
		terms = append(terms, ByUse(e.Entries[0]))
	}
	if IsListExport(e) {
		terms = append(terms, ByListExport())
	}
	if IsOfHit(e) {
		terms = append(terms, ByHit())
	}
	return terms
}

// FindRecord returns the candidate record that an event is about.
func FindRecord(e *watchlist.AuditEvent) (watchlist.AdjudicationID, bool) {
	for _, kind := range []string{"adjudication:", "hit-report:"} {
		if id, ok := strings.CutPrefix(e.Subject, kind); ok {
			return watchlist.AdjudicationID(id), true
		}
	}
	return "", false
}

// IsUse reports whether somebody read, changed or passed on one entry alone, apart from any traveller.
func IsUse(e *watchlist.AuditEvent) bool {
	_, hasRecord := FindRecord(e)
	return !hasRecord && e.Kind != watchlist.AuditSearch && len(e.Entries) == 1
}

// IsOfHit reports whether an event opens or handles a candidate's record.
func IsOfHit(e *watchlist.AuditEvent) bool {
	_, hasRecord := FindRecord(e)
	handlesRecord := hasRecord && !MayBeRefresh(e)
	return len(e.Findings) > 0 || handlesRecord
}

// RefreshWindow is the longest pause after which a repeated read is still a refresh. The console repeats its reads every minute at
// the latest, and locks itself after five.
const RefreshWindow = 5 * time.Minute

// refreshedOperations are the reads that an open screen repeats by itself. None of them opens an entry, a photo or a traveller.
var refreshedOperations = []string{
	"listAdjudications", "followAdjudications", "getAdjudication", "listMyReferrals", "listHitReports", "listStops", "listClearances",
	"getToday",
}

// MayBeRefresh reports whether an event is a read that an open screen repeats by itself.
func MayBeRefresh(e *watchlist.AuditEvent) bool {
	return e.Outcome == "ok" && slices.Contains(refreshedOperations, e.Operation)
}
