package fsm_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestL3Erase: only what has ended goes, with what imports keep of it, and what is left is
// a note without content.
func TestL3Erase(t *testing.T) {
	eachReader(t, testErase)
}

func testErase(t *testing.T, o one) {
	o.want(command.OK, command.EntryBatch{Batch: "b1", Items: []command.EntryPut{create(1), create(2)}})
	gone := create(1)
	gone.Op, gone.IfRevision, gone.Entry.Status, gone.Entry.WithdrawnReason = command.OpWithdraw, 1, watchlist.StatusWithdrawn, "lifted"
	o.want(command.OK, command.EntryBatch{Batch: "b2", Items: []command.EntryPut{gone}})
	o.want(command.OK, one1(reportItem(7, command.OpCreate, 0)))

	for name, bad := range map[string]command.Erase{
		"nothing":   {Reason: "r"},
		"no reason": {Entries: []watchlist.EntryID{entryID(1)}},
		"too many":  {Entries: make([]watchlist.EntryID, watchlist.MaxErase+1), Reason: "r"},
	} {
		if r := o.do(bad); r.Code != command.Invalid {
			t.Errorf("%s: %s", name, r.Code)
		}
	}
	all := command.Erase{
		Entries: []watchlist.EntryID{entryID(1), entryID(1), entryID(2), entryID(3), "MLI" + entryID(1)[3:]},
		Reports: []watchlist.ReportID{watchlist.ReportID(entryID(7))}, Reason: "retention",
	}
	codes := func(want ...command.Code) {
		t.Helper()
		r := o.want(command.OK, all)
		for i, it := range r.Items {
			if it.Code != want[i] {
				t.Errorf("item %d: %s, want %s", i, it.Code, want[i])
			}
		}
	}
	codes(command.OK, command.NotFound, command.BadTransition, command.NotFound, command.NotFound, command.BadTransition)
	o.now += 2000 // past the end of the second entry
	codes(command.NotFound, command.NotFound, command.OK, command.NotFound, command.NotFound, command.BadTransition)

	if len(o.index.revisions) != 0 || o.reg.Count() != 0 {
		t.Errorf("%v in the indexes, %d in the registry", o.index.revisions, o.reg.Count())
	}
	list, next, err := o.reg.Erasures("", 10)
	if err != nil || next != "" || len(list) != 2 || list[0].Record != string(entryID(1)) || list[0].Revision != 2 ||
		list[1].Reason != "retention" || list[1].By != "admin" || list[1].Index == 0 || list[1].At != o.now-1 {
		t.Errorf("%+v %q %v", list, next, err)
	}
	// An import that is undone brings nothing back.
	for _, b := range []watchlist.BatchID{"b1", "b2"} {
		if r := o.want(command.OK, command.BatchUndo{Batch: b, Reason: "wrong"}); len(r.Items) != 0 || o.reg.Count() != 0 {
			t.Errorf("%s: %+v", b, r)
		}
	}
	// Nor does one that is repeated.
	if r := o.do(create(1)); r.Code != command.BadTransition {
		t.Errorf("written again under an erased id: %s", r.Code)
	}
	if err := o.reg.Verify(t.Context()); err != nil {
		t.Error(err)
	}
}
