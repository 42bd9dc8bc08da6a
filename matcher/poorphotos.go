package matcher

import (
	"slices"

	"vigie/watchlist"
)

// isPoor reports whether a sample is of a photo that may find somebody, but rules nobody out.
func (q *query) isPoor(sample int) bool { return q.samples[sample].Quality.Cue() != "" }

// isPoorComparison reports whether the traveller's photo is poor, or the entry's is not known to be good. A low score then says nothing.
func (q *query) isPoorComparison(e *watchlist.Entry, h faceHit) bool {
	return !canRuleOut(e, h.FaceMatch) || len(q.probes) > 0 && q.isPoor(q.probes[h.probe].first)
}

// veryGoodScore is the unified quality score that about seven clean portraits in eight reach.
const veryGoodScore = 85

// isFaintDifference reports whether two faces are not clearly two persons', and one of the photos is less than very good. A small
// flaw costs a person's own photos that much.
func (q *query) isFaintDifference(e *watchlist.Entry, h faceHit) bool {
	hasFlaw := func(quality watchlist.FaceQuality) bool {
		return quality.IsRated() && quality.FindUnifiedScore() < veryGoodScore
	}
	isFlawed := slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == h.Face && hasFlaw(f.Quality) }) ||
		len(q.probes) > 0 && hasFlaw(q.samples[q.probes[h.probe].first].Quality)
	return isFlawed && !clearlyAnother(q.spaces[h.space].calibration, h.Score)
}

// canRuleOut reports whether one of the entry's photos in a comparison is known to be good.
func canRuleOut(e *watchlist.Entry, m watchlist.FaceMatch) bool {
	compared := append(m.Others.List(), m.Face)
	isGood := func(f watchlist.Face) bool { return slices.Contains(compared, f.ID) && f.CanRuleOut() }
	return !m.LowQuality && slices.ContainsFunc(e.Faces, isGood)
}

// isPoorLine reports whether a line on faces comes from a poor comparison.
func isPoorLine(ev watchlist.Evidence) bool { return ev.Params["quality"] == "poor" }

// yieldsToGoodPhoto reports whether a hit is a poor photo's and shows no likeness, while a good photo can say more.
func (q *query) yieldsToGoodPhoto(h faceHit) bool {
	return q.hasGoodPhoto() && q.isPoor(q.probes[h.probe].first) && q.llr(h) <= 0
}

// hasGoodPhoto reports whether the probe holds a good photo or a template of the person present.
func (q *query) hasGoodPhoto() bool {
	for i := range q.samples {
		if q.source(i) != watchlist.SourceDocument && !q.isPoor(i) {
			return true
		}
	}
	return false
}

// mixesGoodAndPoor reports whether a mean of the samples would spoil a good photo with a poor one.
func (q *query) mixesGoodAndPoor() bool {
	for i := range q.samples {
		if q.isPoor(i) != q.isPoor(0) {
			return true
		}
	}
	return false
}

// cuePoorPhotos says how to take a better photo, unless the probe has a good one. Nobody can mend the photo in a document, so
// that one raises only the general cue, and only when there is no other photo.
func (q *query) cuePoorPhotos() {
	if q.hasGoodPhoto() {
		return
	}
	documents := q.bySource(watchlist.SourceDocument)
	for i, sample := range q.samples {
		switch {
		case !slices.Contains(documents, i):
			q.cue(wordPhotoCue(sample.Quality.Cue()))
		case len(documents) == len(q.samples) && q.isPoor(i):
			q.cue(wordPhotoCue(watchlist.CuePhotoPoor))
		}
	}
}

func wordPhotoCue(code string) watchlist.Cue {
	advice, _ := watchlist.CueAdvice(code)
	return watchlist.Cue{Code: code, Reason: advice.French}
}
