package matcher

import (
	"context"
	"testing"
	"testing/synctest"

	"vigie/watchlist"
)

// countedNames counts the searches by name.
type countedNames struct {
	fakeNames
	searches *int
}

func (c countedNames) Alike(ctx context.Context, names []watchlist.Name, least float64) ([]watchlist.NameMatch, bool, error) {
	*c.searches++
	return c.fakeNames.Alike(ctx, names, least)
}

func TestPapersAreSearchedWhileThePhotoIsEncoded(t *testing.T) {
	for changes, wantSearches := range map[uint64]int{0: 1, 1: 2} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld()
			w.add(1, 0.9)
			index, searches := uint64(10), 0
			c := w.config()
			c.Names = countedNames{fakeNames{w}, &searches}
			c.Stamper = stampFunc(func() watchlist.ListStamp { return watchlist.ListStamp{AppliedIndex: index, StateHash: "hash"} })
			w.extract = func(watchlist.Photo) (watchlist.FaceSample, error) {
				synctest.Wait()
				if searches != 1 {
					t.Errorf("%d searches by name before the photo was encoded, want 1", searches)
				}
				index += changes
				return sample(0), nil
			}
			m, err := New(c)
			if err != nil {
				t.Fatal(err)
			}
			m.compare = w.comparators()
			lead, err := m.Match(t.Context(), withName(withFace(probe())))
			if err != nil {
				t.Fatal(err)
			}
			if searches != wantSearches || lead.Stamp.AppliedIndex != index {
				t.Errorf("after %d changes: %d searches by name, want %d; stamp %d, want %d",
					changes, searches, wantSearches, lead.Stamp.AppliedIndex, index)
			}
		})
	}
}
