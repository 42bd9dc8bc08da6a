package command_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

func detailedEntry() watchlist.Entry {
	e := sampleEntry()
	e.Parents = watchlist.Parents{Father: "Specimen Père", Mother: "Specimen Mère"}
	e.Warnings, e.Contact = []watchlist.SafetyWarning{watchlist.WarningArmed}, "DPAF, 800 00 00"
	return e
}

// TestDetailsWaitForTheUpgrade: every command that holds an entry needs the newer reader when the
// entry uses a field that older members can't read, and only then.
func TestDetailsWaitForTheUpgrade(t *testing.T) {
	for field, set := range map[string]func(*watchlist.Entry){
		"none":     func(*watchlist.Entry) {},
		"father":   func(e *watchlist.Entry) { e.Parents.Father = "Specimen" },
		"mother":   func(e *watchlist.Entry) { e.Parents.Mother = "Specimen" },
		"warnings": func(e *watchlist.Entry) { e.Warnings = []watchlist.SafetyWarning{watchlist.WarningViolent} },
		"contact":  func(e *watchlist.Entry) { e.Contact = "DPAF" },
		"override": func(e *watchlist.Entry) { e.AlertOverride = &watchlist.AlertOverride{} },
	} {
		e := sampleEntry()
		set(&e)
		for _, body := range []command.Body{
			command.EntryPut{Entry: e, Reason: "corrected"},
			command.EntryBatch{Items: []command.EntryPut{{Entry: sampleEntry()}, {Entry: e}}},
			command.TakeBack{Entries: []command.ReturnedEntry{{Entry: sampleEntry()}, {Entry: e}}},
		} {
			if got := command.New("u1", body).MinReader; (got == command.DetailsReader) != (field != "none") {
				t.Errorf("%T with %s needs reader %d", body, field, got)
			}
		}
	}
}

func TestObjectsWaitForTheUpgrade(t *testing.T) {
	for _, body := range []command.Body{
		command.EntryPut{Entry: watchlist.Entry{Objects: []watchlist.Object{{}}}},
		command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{Groups: sharing.Objects}}}},
		command.SharingPut{Policy: sharing.Policy{Caveats: []sharing.CaveatRule{{Withhold: sharing.Objects}}}},
		command.FeedBodies{Version: 3},
	} {
		if got := command.New("u1", body).MinReader; got != command.ListsReader {
			t.Errorf("%T needs reader %d", body, got)
		}
	}
}
