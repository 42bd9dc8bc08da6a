package edition

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func TestHistoryOfAnEarlierRelease(t *testing.T) {
	// A story begins with the value 1. P is a publisher's line, H a change by hand, and U the undo of the line before.
	for _, c := range []struct {
		story      string
		sent, want int64
	}{
		{"", 2, 2},
		{"H2", 1, 2},
		{"H2 P2 P2", 1, 2},
		{"H2 H3", 2, 3},
		{"H2", 3, 3},
		{"P2", 1, 1},
		{"H2 P3", 1, 1},
		{"P2 H3", 1, 1},
		{"P2 U1", 2, 2},
		{"H2 P3 U2", 1, 2},
	} {
		stored := &watchlist.Entry{ExpiresAt: 1}
		var changes []watchlist.EntryChange
		for i, word := range strings.Fields(c.story) {
			change := watchlist.EntryChange{Op: "patch", Revision: uint64(i + 2), Before: stored}
			switch word[0] {
			case 'P':
				change.Op, change.Batch = "replace", watchlist.BatchID(fmt.Sprint(i))
			case 'U':
				change.Op, change.Batch = watchlist.ChangeUndo, changes[i-1].Batch
			}
			changes = append(changes, change)
			stored = &watchlist.Entry{ExpiresAt: int64(word[1] - '0')}
		}
		var h History
		h.Add(stored, changes, nil)
		row := &watchlist.Entry{ExpiresAt: c.sent}
		if merged, _ := Merge(h.GuessLast(row, stored), row, stored, EntryFields); merged.ExpiresAt != c.want {
			t.Errorf("%q, then %d: %d, want %d", c.story, c.sent, merged.ExpiresAt, c.want)
		}
	}
}

func TestEveryFieldOfALineIsKnown(t *testing.T) {
	for f := range reflect.TypeFor[client.EntryInput]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		hasOwnRule := slices.Contains([]string{"faces", "same_person_as", "reason", "extension_assessment"}, name)
		if !hasOwnRule && !getField(&watchlist.Entry{}, EntryFields[name]).IsValid() {
			t.Errorf("%s is not in EntryFields", name)
		}
	}
}

func TestDerivedIDsNeverChange(t *testing.T) {
	entry := DeriveEntryID(watchlist.Origin{Country: "SEN", Authority: "D.P.A.F."}, "W-1")
	face := DeriveFaceID(entry, []byte("photo"))
	if entry != "SEN-cadfbf56-3047-8af9-8a68-592ac8f183be" || face != "ed860da1-3e6f-82e5-b80e-f444cffe6100" {
		t.Errorf("entry %s, face %s", entry, face)
	}
	if !HasSent(entry, face) || HasSent(entry+"0", face) {
		t.Error("a face does not tell its line")
	}
}
