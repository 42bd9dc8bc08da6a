package desk

import (
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

// The benchmark compares a manifest's answers with those of single searches, so the message must say all that the papers say.
func TestManifestHoldsThePapers(t *testing.T) {
	s, list, err := drawList("../testdata/names", 1, 10)
	if err != nil {
		t.Fatal(err)
	}
	travellers := s.drawManifest(list, 200)
	read, err := manifest.Read(writePAXLST(travellers), manifest.Options{Today: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)})
	if err != nil {
		t.Fatal(err)
	}
	if len(read.Persons) != len(travellers) || len(read.Warnings) > 0 {
		t.Fatalf("read %d of %d travellers, with the warnings %v", len(read.Persons), len(travellers), read.Warnings)
	}
	for i, want := range travellers {
		got := read.Persons[i]
		for field, isSame := range map[string]bool{
			"name":        strings.EqualFold(got.Names[0].Full, want.written),
			"birth":       got.Birth.From == want.birth,
			"sex":         (got.Sex == watchlist.SexFemale) == want.isWoman(),
			"nationality": got.Nationality == want.nationality,
			"passport":    got.Documents[0].Number == want.passport,
		} {
			if !isSame {
				t.Errorf("traveller %d has another %s in the manifest", i+1, field)
			}
		}
	}
}
