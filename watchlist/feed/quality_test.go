package feed

import (
	"testing"

	"vigie/watchlist"
)

func TestOnlyVersion8CarriesTheQualityOfAFace(t *testing.T) {
	const id = "MLI/partner/SEN/0123456789abcdef"
	e := &watchlist.Entry{Faces: []watchlist.Face{{Model: "m", Template: make([]byte, 4), Quality: watchlist.MakeRatedQuality(77)}}}
	for version, want := range map[uint8]uint8{BodiesV7: 0, BodiesV8: 77} {
		_, head, _, err := splitTemplates(must(EntryBodies(ExtrasFor(id, version).limit(e)))[templatesAt])
		var faces []faceBody
		if err != nil || exact(head, &faces) != nil || faces[0].Quality != want {
			t.Errorf("version %d carries %+v, %v", version, faces, err)
		}
	}
	if !e.Faces[0].CanRuleOut() {
		t.Error("publishing has changed the entry")
	}
}
