package search

import (
	"cmp"
	"context"
	"hash/maphash"
	"slices"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
)

// surveyPage is how many entries are read between two rests.
const surveyPage = 256

// faceKey names a face in the list.
type faceKey struct {
	entry watchlist.EntryID
	face  string
}

// survey is the result of one reading of the list.
type survey struct {
	counts watchlist.Reencoding
	// pending are the entries with faces to re-encode. Their order is random, so that nodes seldom do the same work.
	pending []watchlist.EntryID
	// index is the raft index that the survey includes at least.
	index uint64
	// next is the earliest time for another survey, which keeps their cost at a hundredth of a core.
	next time.Time
}

// surveyList counts the faces of this country's entries and lists those with work.
func (w *Reencoder) surveyList(ctx context.Context) (*survey, error) {
	s := new(survey)
	s.index, _, _ = w.List.Position()
	var spent time.Duration
	for after := watchlist.EntryID(""); ; {
		began := time.Now()
		page, next, err := w.List.Outlines(after, surveyPage)
		if err != nil {
			return nil, err
		}
		for _, e := range page {
			if len(w.countFaces(e, &s.counts)) > 0 {
				s.pending = append(s.pending, e.ID)
			}
		}
		spent += time.Since(began)
		if after = next; after == "" {
			break
		}
		if wait.Sleep(ctx, time.Since(began)) != nil {
			return nil, ctx.Err()
		}
	}
	seed := maphash.MakeSeed()
	slices.SortFunc(s.pending, func(a, b watchlist.EntryID) int {
		return cmp.Compare(maphash.Comparable(seed, a), maphash.Comparable(seed, b))
	})
	s.next = time.Now().Add(100 * spent)
	return s, nil
}

// countFaces adds the faces of an entry to the counts, and returns those that are pending. A partner's entries are its
// own to re-encode, and an entry that has ended is not searched.
func (w *Reencoder) countFaces(e *watchlist.Entry, counts *watchlist.Reencoding) (pending []watchlist.Face) {
	if e.ID.Origin() != w.Country || e.Ended(w.Now().UnixMilli()) {
		return nil
	}
	if w.Rates {
		pending = w.listUnrated(e)
		counts.Pending += len(pending)
		return pending
	}
	for _, f := range e.Faces {
		key := faceKey{e.ID, f.ID}
		switch problem := w.problems[key]; {
		case f.IsPictureOnly():
		case f.Model == w.Examiner.Engine.Model():
			counts.Done++
		case f.Photo == "":
			counts.NoPhoto++
		case problem == watchlist.PhotoMissing:
			counts.Missing++
		case problem != "":
			counts.Failed++
		case watchlist.IsComposite(f.Model) && (w.request == nil || w.request.written[key]):
			counts.OtherEncoder++
		default:
			counts.Pending++
			pending = append(pending, f)
		}
	}
	return pending
}

// isOutdated reports whether entries were written since a survey, and another one is due.
func (w *Reencoder) isOutdated(s *survey) bool {
	if time.Now().Before(s.next) {
		return false
	}
	changes, known := w.List.ChangedSince(s.index)
	if !known {
		return true
	}
	for range changes {
		return true
	}
	return false
}
