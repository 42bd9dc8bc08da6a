package matcher

import (
	"slices"

	"vigie/watchlist"
)

// isPoor reports whether a sample is of a photo that may find somebody, but rules nobody out.
func (q *query) isPoor(sample int) bool { return q.samples[sample].Quality.Cue() != "" }

// isPoorComparison reports whether the traveller's photo or the entry's is poor. A low score then says nothing.
func (q *query) isPoorComparison(h faceHit) bool {
	return h.LowQuality || len(q.probes) > 0 && q.isPoor(q.probes[h.probe].first)
}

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
