package feedserve

import (
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

func TestPhotosTakeTurnsInFiles(t *testing.T) {
	sent := map[watchlist.BlobID]bool{}
	for range 200 {
		x := enclosures{feed: registry.Feed{Bodies: feed.BodiesV6}}
		x.photos = []enclosedPhoto{{id: "old"}, {id: "older"}, {id: "lost", isNew: true}, {id: "new", isNew: true}}
		x.choose(func(id watchlist.BlobID) (int, error) {
			if id == "lost" {
				return 0, watchlist.ErrNotFound
			}
			return maxFilePhotos / 2, nil
		})
		if len(x.photos) != 2 || x.photos[0].id != "new" || x.contents.LeftOut != 2 {
			t.Fatalf("%+v, %+v", x.photos, x.contents)
		}
		sent[x.photos[1].id] = true
	}
	if len(sent) != 2 {
		t.Errorf("only these older photos ever travel: %v", sent)
	}
}
