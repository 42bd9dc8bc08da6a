package command

import (
	"slices"
	"strings"
	"testing"

	"vigie/internal/entrytest"
)

// TestEveryEntryFieldHasItsPlaceInTheLevels fails for a new field that could be written while an older node would drop it.
func TestEveryEntryFieldHasItsPlaceInTheLevels(t *testing.T) {
	// The released levels never gain a field.
	released := map[uint16]string{
		1: `ID Origin Category Action Status Revision Names Births Sex Nationalities Documents Faces Facts Assessments LegalBasis Offence
			CaseReference Issued ReviewBy ExpiresAt ReleasableTo Caveats Specimen CreatedAt UpdatedAt WithdrawnReason Extensions Distinct
			Creation`,
		DetailsReader:   "Parents Warnings Contact AlertOverride Source",
		ListsReader:     "Objects",
		LifecycleReader: "End",
		StopsReader:     "Person",
		KeepersReader:   "References",
		ReversalsReader: "Corrected",
	}
	for field, e := range entrytest.EachField(t) {
		level := entryReader(e)
		if fields, isReleased := released[level]; isReleased && !slices.Contains(strings.Fields(fields), field) {
			t.Errorf("Entry.%s is written at level %d, which does not know it: give it its level in entryReader", field, level)
		}
		put := EntryPut{Entry: *e}
		for _, body := range []Body{put, EntryBatch{Items: []EntryPut{put}}} {
			if fieldsReader(body) < level {
				t.Errorf("%T ignores the level of Entry.%s", body, field)
			}
		}
	}
}
