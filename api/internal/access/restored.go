package access

import (
	"errors"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// This file marks leads and records on which a restore may have lost a decision.

// adviseOnRestore returns the zero value unless the alert may have ended in a lost time. A failure must not cost the reader his lead.
func (fl *Filter) adviseOnRestore(entry watchlist.EntryID) watchlist.Advice {
	advice, err := fl.Node.Partners.AdviseOnRestore(entry)
	if err != nil {
		fl.Logger.Warn("a lead or a record is shown without what a restore means for it", "error", err)
	}
	return advice
}

// markRestored adds that advice to each finding of a converted lead.
func (fl *Filter) markRestored(out *client.Lead, lead *watchlist.Lead) {
	for i, c := range lead.Candidates {
		out.Candidates[i].Restored = wire.AdviceOut(fl.adviseOnRestore(c.Entry.ID))
	}
	for i, f := range lead.Documents {
		shown := &out.Documents[i]
		shown.Notice = wire.PrefixAdvice(fl.adviseOnRestore(watchlist.EntryID(f.Report.ID)), shown.Notice)
	}
	for i, f := range lead.Objects {
		shown := &out.Objects[i]
		shown.Notice = wire.PrefixAdvice(fl.adviseOnRestore(f.Entry.ID), shown.Notice)
	}
}

func describeGap(g watchlist.HistoryGap) client.HistoryGap {
	if g.Until == 0 {
		return client.HistoryGap{}
	}
	return client.HistoryGap{From: wire.TimeAt(g.From), Until: wire.TimeAt(g.Until), State: string(g.State), Post: g.Post}
}

// predatesRestore reports whether an undecided record is of a search before the last restore, which may have lost its decision.
func (rs *Records) predatesRestore(a *watchlist.Adjudication) bool {
	if a.DecidedAt != 0 {
		return false
	}
	restored, err := rs.Node.Partners.RestoredAt()
	return err == nil && a.Encounter.At < restored
}

// explainMissing has the error of a record that was not found say that a recent restore may have lost it.
func (rs *Records) explainMissing(err error) error {
	if !errors.Is(err, watchlist.ErrNotFound) {
		return err
	}
	restored, errRestored := rs.Node.Partners.RestoredAt()
	if errRestored != nil || restored+watchlist.WatchHit < rs.Now().UnixMilli() {
		return err
	}
	detail := "There is no such record. The centre was restored on " + wire.TimeAt(restored).UTC().Format("2006-01-02") +
		", which may have lost it. If the traveller is still there, search him again and compare anew."
	return errors.Join(request.FailDetail("not_found", detail), err)
}
