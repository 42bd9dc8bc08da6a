package listfile

import (
	"reflect"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

func TestARowRepeatsItsEntryOnlyInAllThatItSays(t *testing.T) {
	stored := entrytest.MakeFull(t)
	digest := DigestEntry(stored)
	unsaid := []string{"ID", "Origin", "Revision", "CreatedAt", "UpdatedAt", "Creation", "Faces"}
	for _, stated := range [][]string{nil, {"issued", "review_by"}, {"+issued", "+review_by"}} {
		for _, field := range reflect.VisibleFields(reflect.TypeFor[watchlist.Entry]()) {
			row := &Record{Entry: *stored, Update: &PartialUpdate{Fields: stated}}
			reflect.ValueOf(&row.Entry).Elem().FieldByIndex(field.Index).SetZero()
			want := slices.Contains(unsaid, field.Name) || stated == nil && (field.Name == "Issued" || field.Name == "ReviewBy")
			if row.repeatsEntry(digest) != want {
				t.Errorf("a row with another %s that states %v repeats its entry: %t", field.Name, stated, !want)
			}
		}
	}
	if row := (&Record{Entry: *stored, Update: &PartialUpdate{}, Photos: []string{"new.jpg"}}); row.repeatsEntry(digest) {
		t.Error("a row with a photo is not sent")
	}
}
