package fsm_test

import (
	"fmt"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestEntryChangesAreKept: what an entry was before each change stays, with who and why,
// without templates and photos; it goes with the entry, and a write that changes nothing
// leaves none.
func TestEntryChangesAreKept(t *testing.T) {
	for _, reader := range []uint16{command.ChangesLevel, command.CreationsLevel} {
		t.Run(fmt.Sprint("reader ", reader), func(t *testing.T) { testEntryChanges(t, reader) })
	}
}

func testEntryChanges(t *testing.T, reader uint16) {
	o := newOne(t)
	o.want(command.OK, create(9))
	o.want(command.OK, command.LevelPut{Version: reader})
	with := create(1)
	with.Entry.Faces[0].Photo = watchlist.BlobID(strings.Repeat("ab", 32))
	o.want(command.OK, with)

	change := func(revision uint64, reason string, edit func(*watchlist.Entry)) command.EntryPut {
		e, err := o.reg.Entry(entryID(1))
		must(t, err)
		p := command.EntryPut{Op: command.OpPatch, Entry: *e, IfRevision: revision, Reason: reason}
		p.Entry.Extensions = nil
		edit(&p.Entry)
		return p
	}
	offence := with.Entry.Offence
	o.want(command.OK, change(1, "wrong offence", func(e *watchlist.Entry) { e.Offence, e.Faces = "another", nil }))
	o.want(command.OK, command.EntryBatch{Batch: "b1", Items: []command.EntryPut{change(2, "", func(*watchlist.Entry) {})}})
	o.want(command.OK, command.EntryBatch{Batch: "b2", Items: []command.EntryPut{change(3, "", func(e *watchlist.Entry) { e.Caveats = []string{"armed"} })}})
	o.want(command.OK, command.BatchUndo{Batch: "b2", Reason: "wrong list"})

	all, err := o.reg.EntryChanges(entryID(1))
	if err != nil || len(all) != 4 {
		t.Fatalf("%d changes, %v", len(all), err)
	}
	if c := all[0]; c.Op != "create" || c.Before != nil || c.Revision != 1 || c.By != "admin" || c.At == 0 {
		t.Errorf("%+v", c)
	}
	if c := all[1]; c.Reason != "wrong offence" || c.Before.Offence != offence || len(c.Before.Faces) != 1 || c.Before.Faces[0].ID != "f1" ||
		c.Before.Faces[0].Template != nil || c.Before.Faces[0].Photo != "" || c.At == 0 {
		t.Errorf("%+v", c)
	}
	if c := all[2]; c.Batch != "b2" || c.Revision != 4 || len(c.Before.Caveats) != 0 {
		t.Errorf("%+v", c)
	}
	if c := all[3]; c.Op != watchlist.ChangeUndo || c.Reason != "wrong list" || len(c.Before.Caveats) != 1 {
		t.Errorf("%+v", c)
	}
	if old, err := o.reg.EntryChanges(entryID(9)); err != nil || len(old) != 0 {
		t.Errorf("changes from before they were kept: %+v %v", old, err)
	}

	o.want(command.OK, change(5, "", func(e *watchlist.Entry) { e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "lifted" }))
	if all, err = o.reg.EntryChanges(entryID(1)); err != nil || len(all) != 5 || all[4].Reason != "lifted" {
		t.Errorf("%+v %v", all, err)
	}
	o.want(command.OK, command.Erase{Entries: []watchlist.EntryID{entryID(1)}, Reason: "retention"})
	if all, err = o.reg.EntryChanges(entryID(1)); err != nil || len(all) != 0 {
		t.Errorf("an erased entry's history is left: %+v %v", all, err)
	}
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
