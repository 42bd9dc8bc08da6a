package watchlist

import (
	"time"

	"vigie/internal/texts"
)

// Advice is a short instruction or notice in all languages. The package texts has their words.
type Advice = texts.Text

// PhotoAdvice says what to do about a Face* code or a Flag* code; ok tells
// whether there is anything to do.
func PhotoAdvice(code string) (a Advice, ok bool) {
	a = texts.Find("photo", code)
	return a, !a.IsZero()
}

// Advice gives the one instruction that helps the photo most: that of its first
// flag. ok is false for a photo without fault.
func (q *FaceQuality) Advice() (a Advice, ok bool) {
	if len(q.Flags) == 0 {
		return Advice{}, false
	}
	return PhotoAdvice(q.Flags[0])
}

// lowReferenceReview is how long a low-quality reference may stand before an
// administrator should look for a better photo: a quarter of a year, a choice of
// this project and no figure of any standard.
const lowReferenceReview = 90 * 24 * time.Hour

// ReplaceBy says when a low-quality reference should have been replaced, Unix
// milliseconds: 90 days after it was added, or at the entry's own review if that
// is sooner. 0 for any other face, and for one not yet added.
func (f *Face) ReplaceBy(reviewBy int64) int64 {
	for _, flag := range f.Quality.Flags {
		if flag == FlagLowQualityReference && f.AddedAt > 0 {
			by := f.AddedAt + lowReferenceReview.Milliseconds()
			if reviewBy > 0 && reviewBy < by {
				return reviewBy
			}
			return by
		}
	}
	return 0
}
