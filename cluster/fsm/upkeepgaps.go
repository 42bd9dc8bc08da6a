package fsm

import (
	"math"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// This file applies the rules of watchlist/stop/lifecycle/gap.go to the stored records.

// recordsPerScan is how many records are held in memory while all are visited.
const recordsPerScan = 1024

// visitRecords visits the records that were last changed before this command, of one edge post or of all desks for "".
func (s *step) visitRecords(post string, visit func(watchlist.AdjudicationID) error) error {
	q := watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: s.index}, Newest: true, Desk: watchlist.Desk{EdgePost: post}, Limit: recordsPerScan,
	}
	var ids []watchlist.AdjudicationID
	for q.From.Index > 0 {
		page, err := s.tx.Adjudications(q)
		if err != nil {
			return err
		}
		q.From = watchlist.AdjudicationPlace{}
		for _, a := range page {
			ids = append(ids, a.ID)
			q.From = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
		}
	}
	for _, id := range ids {
		if err := visit(id); err != nil {
			return err
		}
	}
	return nil
}

// markGaps notes the lost time, which began at from, in each record that people may have touched in it.
func (s *step) markGaps(from int64) error {
	var present []watchlist.AdjudicationID
	err := s.visitRecords("", func(id watchlist.AdjudicationID) error {
		a, err := s.tx.Adjudication(id)
		if err != nil || !lifecycle.MayHaveLostSteps(&a, min(s.now, max(from, 1))) {
			return err
		}
		if a.Gap.State == watchlist.GapDecided {
			a.Gap.Suspended = watchlist.SuspendedHit{} // What an earlier gap has voided stays void.
		}
		a.Gap = a.Gap.Widen(max(from, a.ChangedAt), s.now)
		if lifecycle.IsAtPost(&a) && len(a.Confirmations()) > 0 {
			present = append(present, id)
		}
		return s.tx.PutAdjudication(a)
	})
	for _, id := range present {
		if err == nil {
			err = s.suspendStop(id)
		}
	}
	return err
}

// suspendStop has the traveller of a record compared again, unless a copy vouches for his stop.
func (s *step) suspendStop(id watchlist.AdjudicationID) error {
	a, err := s.tx.Adjudication(id)
	if err != nil {
		return err
	}
	stop, err := s.readStop(&a, "")
	if err != nil {
		return err
	}
	stop.SuspendUnconfirmed(s.now)
	return s.storeChanged(stop)
}

// findGapOf returns the gap of a record that an edge post opens for a search from before the last restore. The lost home may have had
// that record, and may have decided on it. There is no gap once the post has returned all its copies.
func (s *step) findGapOf(e *watchlist.Encounter) (watchlist.HistoryGap, error) {
	post, _ := watchlist.SplitAccount(e.By)
	f := s.findPostFeed(post)
	if f == nil || f.OwesSince == 0 {
		return watchlist.HistoryGap{}, nil
	}
	restoration, err := registry.LastRestoration.Get(s.tx)
	if err != nil || e.At >= restoration.At {
		return watchlist.HistoryGap{}, err
	}
	return watchlist.HistoryGap{}.Widen(max(f.OwesSince, e.At), restoration.At), nil
}

// findPostFeed returns the feed of the edge post of a name, or nil.
func (s *step) findPostFeed(post string) *outFeed {
	return watchlist.FindOrZero(s.feeds, func(f *outFeed) bool { return post != "" && f.ID.Post() == post && !f.Ended })
}

// takeCopies takes an edge post's copies of its records.
func (s *step) takeCopies(f *outFeed, copies []watchlist.Adjudication) error {
	var taken []watchlist.AdjudicationID
	for _, held := range copies {
		isTaken, err := s.takeCopy(f, held)
		if err != nil {
			return err
		}
		if isTaken {
			taken = append(taken, held.ID)
		}
	}
	// A stop is looked at once all its records are here.
	for _, id := range taken {
		if err := s.suspendStop(id); err != nil {
			return err
		}
	}
	return nil
}

// takeCopy takes one copy. It leaves out one that is malformed, or is no record of that post with a gap.
func (s *step) takeCopy(f *outFeed, held watchlist.Adjudication) (isTaken bool, _ error) {
	post := f.ID.Post()
	if !lifecycle.IsSoundCopy(&held) || !isRecordOf(&held, post) {
		return false, nil
	}
	a, found, err := s.adjudication(&held.Encounter)
	if err != nil || a.ID != held.ID || !isRecordOf(&a, post) || a.Gap.Until == 0 {
		return false, err
	}
	if err := s.limitCopy(&held, post); err != nil {
		return false, err
	}
	before := lifecycle.Summarise(&a)
	hasGained := lifecycle.TakeCopy(&a, held, post, s.now)
	if a.Gap.State == watchlist.GapReturned && f.UnconfirmedAt == 0 {
		a.Gap.State = watchlist.GapConfirmed
	}
	if hasGained || !found || lifecycle.Summarise(&a) != before {
		return true, s.storeSettled(&a)
	}
	return true, s.tx.PutAdjudication(a)
}

func isRecordOf(a *watchlist.Adjudication, post string) bool {
	of, _ := watchlist.SplitAccount(a.Encounter.By)
	return of == post
}

// limitCopy keeps a copy from naming another desk's record as a part of its stop, and from being dated ahead.
func (s *step) limitCopy(held *watchlist.Adjudication, post string) error {
	var siblings []watchlist.AdjudicationID
	for _, id := range held.Siblings {
		other, found, err := optional(s.tx.Adjudication(id))
		if err != nil {
			return err
		}
		if watchlist.EntryID(id).Valid() && (!found || isRecordOf(&other, post)) {
			siblings = append(siblings, id)
		}
	}
	held.Siblings = siblings
	held.Steps, held.FollowUps = slices.Clone(held.Steps), slices.Clone(held.FollowUps)
	stamps := []*int64{&held.OpenedAt, &held.DecidedAt, &held.EndedAt, &held.VoidedAt, &held.ConflictAt, &held.NoticeAt}
	for i := range held.Steps {
		stamps = append(stamps, &held.Steps[i].At)
	}
	for i := range held.FollowUps {
		stamps = append(stamps, &held.FollowUps[i].At)
	}
	for _, at := range stamps {
		*at = min(max(*at, 0), s.now)
	}
	if held.Compared != nil {
		held.Compared = lifecycle.Extract(held.Compared)
	}
	return nil
}

// storeSettled stores a record that a copy has changed. Unless it still rests on the post's word, its clearance follows it.
func (s *step) storeSettled(a *watchlist.Adjudication) error {
	if !lifecycle.RestsOnPost(a) {
		if err := s.unclear(a, a.EntryID()); err != nil {
			return err
		}
	}
	_, err := s.storeAdjudication(a)
	return err
}

// confirmCopies lets the records count everywhere that an edge post has returned.
func (s *step) confirmCopies(post string) error {
	records, err := s.tx.Adjudications(watchlist.AdjudicationQuery{Desk: watchlist.Desk{EdgePost: post}, Limit: math.MaxInt32})
	for _, a := range records {
		if err != nil || !lifecycle.RestsOnPost(&a) {
			continue
		}
		a.Gap.State = watchlist.GapConfirmed
		if a.Gap.IsUnannounced {
			err = s.storeSettled(&a)
		} else {
			err = s.tx.PutAdjudication(a)
		}
	}
	return err
}

// isHeldBack reports whether a change of a record must not count beyond the record yet: not in the arrests that other posts are told
// of, in the owner's tasks, or in a report to a partner.
func isHeldBack(a *watchlist.Adjudication) bool {
	return lifecycle.RestsOnPost(a) || (a.Gap.State == watchlist.GapUnconfirmed && lifecycle.IsSuspended(a))
}

// readAnnounced returns a record as the owner's tasks know it, or the zero value if they have missed its last changes.
func (s *step) readAnnounced(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	old, _, err := optional(s.tx.Adjudication(id))
	if old.Gap.IsUnannounced {
		return watchlist.Adjudication{}, err
	}
	return old, err
}

// findPostName returns the name of the edge post that has returned a decision.
func findPostName(r *watchlist.ReturnedDecision) string { return feed.ID(r.Feed).Post() }
