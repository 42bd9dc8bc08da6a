package api

import (
	"bytes"
	"image"
	"image/jpeg"
	"strconv"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/list"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
)

func TestThumbnailsOfOwnEntriesInOneEvent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var photo bytes.Buffer
	if err := jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 300, 400)), nil); err != nil {
		t.Fatal(err)
	}
	good, damaged, away := r.storePhoto(photo.Bytes()), r.storePhoto(photo.Bytes()[:200]), blob.Name([]byte("away"))
	ids := []string{"SEN-0192f0c1-3333-7abc-8def-0123456789a9"} // No entry has this id.
	for i, e := range []watchlist.Entry{
		{Origin: watchlist.Origin{Country: testOwner}, Faces: []watchlist.Face{{}, {Photo: good}}},
		{Origin: watchlist.Origin{Country: "MLI"}, Faces: []watchlist.Face{{Photo: good}}},
		{Origin: watchlist.Origin{Country: testOwner}, Faces: []watchlist.Face{{Photo: damaged}}},
		{Origin: watchlist.Origin{Country: testOwner}, Faces: []watchlist.Face{{Photo: away}}},
		{Origin: watchlist.Origin{Country: testOwner}},
	} {
		e.ID = watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789a" + strconv.Itoa(i))
		r.plantEntries(&e)
		ids = append(ids, string(e.ID))
	}
	rec := r.want(200, ask{method: "POST", path: "/v1/entries/thumbnails", role: admin, body: client.ThumbnailRequest{Entries: ids}})
	items := decode[client.ThumbnailList](t, rec).Items
	if len(items) != 1 || items[0].EntryId != ids[1] {
		t.Fatalf("%+v", items)
	}
	if size, err := jpeg.DecodeConfig(bytes.NewReader(items[0].Image)); err != nil || size.Width != 72 ||
		size.Height != list.ThumbnailSide {
		t.Errorf("%+v, %v", size, err)
	}
	if e := r.lastEvent(); r.eventCount() != 1 || e.Kind != watchlist.AuditRead || len(e.Entries) != 1 || string(e.Entries[0]) != ids[1] {
		t.Errorf("event %+v", e)
	}
}
