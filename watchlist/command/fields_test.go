package command

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist/list/entrytest"
)

// TestEveryEntryFieldHasItsPlaceInTheLevels fails for a new field that could be written while an older node would drop it.
func TestEveryEntryFieldHasItsPlaceInTheLevels(t *testing.T) {
	// A released level never gains a field.
	released := strings.Fields(`ID Origin Category Action Status Revision Names Births Sex Nationalities Documents Faces Facts Assessments
		LegalBasis Offence CaseReference Issued ReviewBy ExpiresAt ReleasableTo Caveats Specimen CreatedAt UpdatedAt WithdrawnReason
		Extensions Distinct Creation Parents Warnings Contact AlertOverride Source Objects End Person References Corrected`)
	for field, e := range entrytest.EachField(t) {
		put := EntryPut{Entry: *e}
		for _, body := range []Body{put, EntryBatch{Items: []EntryPut{put}}, TakeBack{Entries: []ReturnedEntry{{Entry: *e}}}} {
			if minLevel(body) <= OldestLevel && !slices.Contains(released, field) {
				t.Errorf("%T writes Entry.%s at a level that does not know it: give it its level in minLevel", body, field)
			}
		}
	}
}

func TestOnlyWhatRaisesTheLevelIsWrittenBelowTheOldest(t *testing.T) {
	for _, body := range ListBodies() {
		raises := slices.Contains([]Kind{KindOf(LevelPut{}), KindOf(MemberPut{}), KindOf(MemberDrop{})}, KindOf(body))
		if level := minLevel(body); (level < OldestLevel) != raises {
			t.Errorf("%T needs level %d", body, level)
		}
	}
}

func TestEachBodyHasOneKind(t *testing.T) {
	for kind, d := range kinds {
		if KindOf(d.zero) != kind {
			t.Errorf("%T is of kinds %d and %d", d.zero, kind, KindOf(d.zero))
		}
	}
	for _, body := range []Body{nil, "entry", Result{}} {
		if e := New("admin", body); e.Kind != 0 {
			t.Errorf("a %T is of kind %d", body, e.Kind)
		} else if _, err := e.Encode(); err == nil {
			t.Errorf("a %T was encoded as a command", body)
		}
	}
}
