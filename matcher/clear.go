package matcher

import (
	"context"
	"fmt"
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/stop/lifecycle"
)

// AnotherPerson is the log10 likelihood ratio down to which the face of somebody whose
// identity a wanted person misuses keeps that entry in their lead. It is far below what
// merely speaks against: a blurred photo of the wanted person must not hide them.
const AnotherPerson = -2

// asUnlike is the share of strangers who score as high as AnotherPerson or higher, in
// dlib's calibration on official portraits: 0.11.
const asUnlike = 0.1

// clearlyAnother reports whether a score is that of another person. A calibration on fewer
// than 300 mated pairs can't say AnotherPerson of any score: there its lowest will do,
// where one stranger in ten or more is as alike.
func clearlyAnother(c Calibration, score float64) bool {
	llr := c.LLR(score)
	return llr <= AnotherPerson || llr <= c.LLR(-1) && c.FMR(score) >= asUnlike
}

// clear applies the clearances of the traveller's documents to the candidates. One that the traveller is known not to
// be is left out, unless a face says otherwise; a wide list keeps it below the threshold.
func (q *query) clear(ctx context.Context, list []*scored) ([]*scored, error) {
	documents := slices.DeleteFunc(slices.Clone(q.probe.Documents), func(d watchlist.Document) bool { return !identifies(d) })
	if q.m.c.Clearances == nil || len(documents) == 0 {
		return list, nil
	}
	known, err := readClearances(q.m.c.Clearances, list)
	if err != nil {
		return nil, fmt.Errorf("match: read the clearances: %w", err)
	}
	kept := list[:0]
	for i, c := range list {
		c.Cleared = pickClearance(known[i], c.Entry, documents, q.load.now)
		if !c.isCleared() {
			kept = append(kept, c)
			continue
		}
		holds, err := q.clearanceHolds(ctx, c)
		if err != nil {
			return nil, err
		}
		switch {
		case q.needsPhotoToClear(c):
			c.AboveThreshold, c.Band, c.questions = false, watchlist.BandWeak, []string{watchlist.SettlePhotoOfTraveller}
		case !holds:
			c.IsClearanceInDoubt = c.AboveThreshold && isFaceAlike(c.Evidence)
			kept = append(kept, c)
			continue
		case q.wide && !c.Cleared.Misused && !q.hidden(c.Entry):
			c.AboveThreshold, c.Band, c.questions = false, watchlist.BandWeak, nil
		default:
			q.noteClearance(c)
			q.lead.Suppressed = append(q.lead.Suppressed, c.Entry.ID)
			continue
		}
		q.noteClearance(c)
		kept = append(kept, c)
	}
	return kept, nil
}

// isCleared reports whether the traveller has a clearance that counts. One that a restore has brought back is only shown.
func (c *scored) isCleared() bool { return c.Cleared != nil && !c.Cleared.Unconfirmed }

// clearanceHolds reports whether the faces agree that a cleared traveller is not the entry's person. Where the wanted
// person uses the traveller's identity, papers prove nothing, and it takes a face that is clearly another's.
func (q *query) clearanceHolds(ctx context.Context, c *scored) (bool, error) {
	if c.Cleared.Misused {
		return q.another(ctx, c.Entry)
	}
	return !isFaceAlike(c.Evidence), nil
}

func isFaceAlike(evidence []watchlist.Evidence) bool {
	return slices.ContainsFunc(evidence, func(ev watchlist.Evidence) bool {
		return ev.Kind == watchlist.EvidenceFace && ev.LLR >= leastFaceLLR
	})
}

// needsPhotoToClear reports whether a cleared traveller would be stopped or asked about an entry whose photo has not been
// compared with the person present. The wanted person may have the cleared document in hand.
func (q *query) needsPhotoToClear(c *scored) bool {
	return (c.AboveThreshold || len(c.questions) > 0) && !q.isDiscreet(c.Entry) && q.photoWouldTell(c.Entry) && !isFaceAlike(c.Evidence)
}

// noteClearance puts the latest clearance into the lead, unless its entry is hidden from whoever asks.
func (q *query) noteClearance(c *scored) {
	if last := q.lead.Cleared; !q.hidden(c.Entry) && (last == nil || c.Cleared.At > last.At) {
		q.lead.Cleared = c.Cleared
	}
}

// pickClearance gives what an officer is told of a traveller who was ruled out, once or several
// times: that the wanted person uses their identity, else what was found last.
func pickClearance(known []watchlist.Clearance, e *watchlist.Entry, documents []watchlist.Document, now int64) (best *watchlist.Clearance) {
	for i := range known {
		k := &known[i]
		goesFirst := best == nil || (k.Misused && !best.Misused) || (k.Misused == best.Misused && k.At > best.At)
		if best != nil && k.Unconfirmed != best.Unconfirmed {
			goesFirst = best.Unconfirmed
		}
		if goesFirst && lifecycle.Clears(k, e, documents, findListed(documents, e), now) {
			best = k
		}
	}
	return best
}

// findListed returns those of a traveller's documents that the entry lists, also if a reader has confused a character.
func findListed(documents []watchlist.Document, e *watchlist.Entry) (listed []watchlist.Document) {
	for _, d := range documents {
		ev, _ := score.CompareDocument([]watchlist.Document{d}, e.Documents)
		if ev.Code == score.CodeDocumentExact || ev.Code == score.CodeDocumentConfusable {
			listed = append(listed, d)
		}
	}
	return listed
}

// identifies reports whether a document's number can be that of one document alone. Others
// (INCONNU, 0000) tell no two people apart.
func identifies(d watchlist.Document) bool { return docnum.Identifies(docnum.Normalise(d.Number)) }

// another reports whether the person present is, by every photo of them, clearly not
// the entry's. The photo in a document does not count: the wanted person may have that
// document in hand. A poor photo, on either side, counts only where it is alike.
func (q *query) another(ctx context.Context, e *watchlist.Entry) (bool, error) {
	compared, near := false, false
	for _, i := range q.bySource(watchlist.SourceLive) {
		err := q.compareAlone(ctx, i, e, func(h faceHit) {
			if q.isPoor(i) || !canRuleOut(e, h.FaceMatch) {
				near = near || q.llr(h) >= leastFaceLLR
				return
			}
			compared, near = true, near || !clearlyAnother(q.spaces[h.space].calibration, h.Score)
		})
		if err != nil {
			return false, err
		}
	}
	return compared && !near, nil
}
