package list

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
)

// hasAssessment reports whether an entry was last kept on an assessment.
func hasAssessment(e *watchlist.Entry, text string) bool {
	return len(e.Extensions) > 0 && e.Extensions[len(e.Extensions)-1].Assessment == text
}

// prepareReview makes the write of a review sheet's row, which keeps its entry longer or ends it.
func (w *lineWriter) prepareReview(ctx context.Context, line *client.ImportLine) (it entryItem, _ error) {
	old, err := w.Node.Registry.Entry(watchlist.EntryID(line.Id))
	if err != nil {
		return it, err
	}
	review := line.Review
	written := client.LineReview{Assessment: review.Assessment} // The cells about the person are only compared, and may be damaged.
	if err := cmp.Or(w.Access.CheckOwner(request.CallOf(ctx), old.Origin), request.CheckTexts("/review", written, nil)); err != nil {
		return it, err
	}
	history, err := w.Node.Registry.EntryChanges(old.ID)
	if err != nil {
		return it, err
	}
	if err := w.checkCodedPerson(ctx, line, old, history); err != nil {
		return it, err
	}
	exported, changed := edition.FindExported(old, history, uint64(line.Revision))
	decided := edition.Review{ReviewBy: review.ReviewBy, ExpiresAt: review.ExpiresAt, End: watchlist.EndKind(review.End)}
	e, _ := edition.Merge(exported, decided.Apply(exported, w.Now()), old, edition.EntryFields)
	// Dates that the row leaves open follow from the day, so the assessment shows that the row has come before.
	isRepeated := slices.Contains(changed, "review_by") && review.ReviewBy.IsZero() && review.ExpiresAt.IsZero() && review.End == ""
	if len(changed) > 0 && edition.IsSameEntry(old, e) || isRepeated && hasAssessment(old, review.Assessment) {
		it.result = unchangedResult(line.Id, old.Revision)
		return it, nil
	}
	isDecided := func(name string) bool { return name == "review_by" || name == "expires_at" || name == "status" }
	switch {
	case old.Status == watchlist.StatusWithdrawn:
		return it, w.Editor.refuseEnded(ctx, old.ID, false, &it.result)
	case slices.ContainsFunc(changed, isDecided), review.End != "" && len(changed) > 0, uint64(line.Revision) > old.Revision:
		return it, errStaleSheet
	}
	put := command.EntryPut{Op: command.OpPatch, IfRevision: old.Revision, Assessment: review.Assessment}
	if review.End != "" {
		put.Op, put.Assessment, e.WithdrawnReason = command.OpWithdraw, "", review.Assessment
	}
	if err := cmp.Or(w.checkReview(e, old, review), e.Validate()); err != nil {
		return it, err
	}
	put.Entry = *e
	it = entryItem{result: previewResult(line.Id, old.Revision), put: put.KeepTermsOnly(), named: true}
	if it.size, err = measurePut(&it.put, old); err != nil {
		return it, err
	}
	it.result.Changes, err = wire.DiffEntries(old, e)
	return it, err
}

// checkReview holds a row to the rules of the review's screen.
func (w *lineWriter) checkReview(e, old *watchlist.Entry, review *client.LineReview) error {
	if review.End != "" {
		isStopped, err := w.Editor.Stopped(e.ID)
		if err == nil && isStopped {
			return request.FailField("bad_transition", "/status", "review_stopped",
				"somebody waits, is held or was handed over on this entry: end it from the entry, which shows what that orders")
		}
		return err
	}
	if e.ReviewBy <= old.ReviewBy && e.ExpiresAt <= old.ExpiresAt || e.ReviewBy <= w.Now().UnixMilli() {
		return request.FailField("invalid", "/review_by", "review_not_later", "to keep the entry, give later dates, or leave them empty")
	}
	if errs := watchlist.CheckAssessment(review.Assessment); len(errs) > 0 {
		return errs
	}
	return nil
}
