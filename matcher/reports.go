package matcher

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"vigie/internal/wrap"
	"vigie/watchlist"
)

// maxFindings is the most findings on documents that a lead holds; the strongest
// come first, and a number has few likes.
const maxFindings = 20

// CueDocumentExpired is the code of the cue that a document of the probe is past its date of
// expiry. The cue is no reason to refer the traveller.
const CueDocumentExpired = "document_expired"

// findReports says whether a document of the probe has expired, and looks the documents up
// among the reported ones. What it finds concerns documents alone: candidates, order and bands
// do not depend on it.
func (q *query) findReports(ctx context.Context) error {
	docs := q.probe.Documents
	if slices.ContainsFunc(docs, func(d watchlist.Document) bool { return d.Expiry.Passed(time.UnixMilli(q.load.now)) }) {
		q.cue(watchlist.Cue{
			Code:   CueDocumentExpired,
			Reason: "Le document présenté est expiré. Cela seul ne justifie pas un renvoi en deuxième ligne.",
		})
	}
	if len(docs) == 0 || q.m.c.ReportIndex == nil {
		return nil
	}
	start := time.Now()
	found, err := q.m.c.ReportIndex.Reports(ctx, docs)
	if err != nil {
		return wrap.Error(err, "reported documents")
	}
	now := q.m.c.Clock()
	for _, f := range found {
		if len(q.lead.Documents) == maxFindings {
			break
		}
		if f.Kind == watchlist.ReportNear && q.holds(f.Query) {
			continue // another document of the series
		}
		r, err := q.m.c.Reports.Report(f.Report)
		switch {
		case errors.Is(err, watchlist.ErrNotFound):
			continue
		case err != nil:
			return fmt.Errorf("read a reported document: %w", err)
		case !r.Counts(now):
			continue
		}
		d := docs[f.Query]
		otherType := d.Type != r.Type && known(d.Type) && known(r.Type)
		if otherType && slices.Contains(q.probe.Secondary, f.Query) {
			continue // a passport carries the number of its holder's stolen card, and is not reported for that
		}
		q.lead.Documents = append(q.lead.Documents, watchlist.DocumentFinding{
			Document: f.Query, Report: r, Kind: f.Kind, IssuerUnknown: d.Issuer == "", OtherType: otherType,
		})
	}
	q.stage("reported_documents", time.Since(start))
	return nil
}

// known tells a document's type from none.
func known(kind string) bool { return kind != "" && kind != "other" }
