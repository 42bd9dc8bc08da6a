package search

import (
	"slices"

	"vigie/watchlist"
)

// laterFlags are those that releases without a unified quality score did not know.
var laterFlags = []string{watchlist.FlagStretched, watchlist.FlagBystander, watchlist.FlagHardToRecognise}

// listUnrated returns the faces of an entry that have a photo and still lack a unified quality score.
func (w *Reencoder) listUnrated(e *watchlist.Entry) (pending []watchlist.Face) {
	return watchlist.Filter(e.Faces, func(f watchlist.Face) bool {
		return f.Photo != "" && !f.IsPictureOnly() && !f.Quality.IsRated() && w.problems[faceKey{e.ID, f.ID}] == ""
	})
}

// findRating returns the quality of an examined photo. A spoilt one seldom gives the same template twice, and may show no face at all
// the second time. Any other photo that does not give its template stays unrated, and so rules nobody out.
func findRating(found watchlist.PhotoFinding) (measured watchlist.FaceQuality, isKnown bool) {
	measured = found.Sample.Quality
	if found.Problem == watchlist.PhotoRefused {
		measured = watchlist.MakeRatedQuality(1)
		measured.Flags = []string{watchlist.FlagHardToRecognise}
	}
	return measured, measured.IsHardToRecognise() || (found.Problem == "" && measured.IsRated())
}

// addRating returns a stored quality with the unified score of a new measurement. The rest stays, since it was measured on the
// photo as it was sent, and the stored copy may be smaller.
func addRating(stored, measured watchlist.FaceQuality) *watchlist.FaceQuality {
	rating, _ := measured.Component(watchlist.ComponentUnified)
	stored.Components = append(slices.Clone(stored.Components), rating)
	faults := slices.DeleteFunc(slices.Clone(measured.Flags), func(flag string) bool { return !slices.Contains(laterFlags, flag) })
	if len(faults) > 0 && !slices.Contains(stored.Flags, watchlist.FlagLowQualityReference) {
		stored.Flags = slices.Concat(faults, stored.Flags, []string{watchlist.FlagLowQualityReference})
	}
	return &stored
}
