package search

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestOnlyUnratedPhotosAreRated(t *testing.T) {
	w := NewReencoder(ReencodeConfig{Rates: true})
	e := &watchlist.Entry{ID: "SEN-1", Faces: []watchlist.Face{
		{ID: "unrated", Photo: "a"},
		{ID: "rated", Photo: "b", Quality: watchlist.MakeRatedQuality(10)},
		{ID: "a bare template"},
		{ID: "a picture", Photo: "c", Model: watchlist.PictureOnly},
		{ID: "refused", Photo: "d"},
	}}
	w.problems[faceKey{e.ID, "refused"}] = watchlist.PhotoRefused
	if pending := w.listUnrated(e); len(pending) != 1 || pending[0].ID != "unrated" {
		t.Errorf("pending are %+v", pending)
	}
}

func TestARatingKeepsWhatWasMeasuredOnTheOriginal(t *testing.T) {
	stored := watchlist.FaceQuality{InterEye: 200, Flags: []string{watchlist.FlagTilted}}
	good := watchlist.MakeRatedQuality(90)
	good.Flags = []string{watchlist.FlagLowResolution, watchlist.FlagLowQualityReference} // The stored copy is smaller.
	if got := addRating(stored, good); got.InterEye != 200 || !(&watchlist.Face{Quality: *got}).CanRuleOut() {
		t.Errorf("a good photo becomes %+v", got)
	}
	poor := watchlist.MakeRatedQuality(10)
	poor.Flags = []string{watchlist.FlagHardToRecognise, watchlist.FlagLowQualityReference}
	want := []string{watchlist.FlagHardToRecognise, watchlist.FlagTilted, watchlist.FlagLowQualityReference}
	if got := addRating(stored, poor); !slices.Equal(got.Flags, want) {
		t.Errorf("a spoilt photo has the flags %v", got.Flags)
	}
}
