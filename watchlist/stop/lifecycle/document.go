package lifecycle

import (
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// A verdict on a reported document holds for the number that was examined, as a verdict on an entry holds for the identity.

func extractDocument(r *watchlist.ReportedDocument) watchlist.ComparedDocument {
	return watchlist.ComparedDocument{Revision: r.Revision, Type: r.Type, Number: r.Number, NumberTo: r.NumberTo, Issuer: r.Issuer}
}

// CorrectsDocument reports whether the next version of a report means another document.
func CorrectsDocument(next, old *watchlist.ReportedDocument) bool {
	return meansOtherDocument(next, extractDocument(old))
}

func meansOtherDocument(now *watchlist.ReportedDocument, was watchlist.ComparedDocument) bool {
	isSame := func(a, b string) bool { return docnum.Normalise(a) == docnum.Normalise(b) }
	stands := now.Type == was.Type && now.Issuer == was.Issuer && isSame(now.Number, was.Number) && isSame(now.NumberTo, was.NumberTo)
	return was.Revision != 0 && !stands
}

// isDocumentOutdated reports whether a revision of a record's report meant another document than the report does now.
func isDocumentOutdated(a *watchlist.Adjudication, r *watchlist.ReportedDocument, revision uint64) bool {
	if was := a.ComparedDocument; revision == was.Revision {
		return revision < r.Revision && meansOtherDocument(r, was)
	}
	return revision < r.Corrected
}

// followReport notes which document was referred, and asks for a new examination if the report has come to mean another.
func followReport(a *watchlist.Adjudication, r *watchlist.ReportedDocument, now int64) {
	if len(a.Steps) == 0 || a.Ended != "" {
		return
	}
	isOutdated := isDocumentOutdated(a, r, max(a.ComparedDocument.Revision, a.Encounter.Revision))
	if !isOutdated && a.ComparedDocument.Revision == 0 && now < KeepComparedUntil(a) {
		a.ComparedDocument = extractDocument(r)
	}
	hasNews := a.VoidedAt == 0 || len(a.Confirmations()) > 0
	if isOutdated && hasNews && IsWatched(a, now) {
		doubtIdentity(a, now)
	}
}

// checkExamination is CheckComparison for a reported document.
func checkExamination(a *watchlist.Adjudication, r *watchlist.ReportedDocument, v *watchlist.VerdictStep, now int64) {
	if isDocumentOutdated(a, r, v.Revision) {
		voidVerdict(a, v, now)
	} else if v.Verdict == watchlist.VerdictConfirmed {
		a.ComparedDocument = extractDocument(r)
	}
}
