package fsm_test

import (
	"strings"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// writeEditions writes the batches a, b and c. Each sets the facts of one entry, and the settings of its list, to its own id.
func writeEditions(t *testing.T, level uint16) one {
	o := newAtLevel(t, level)
	for i, batch := range []watchlist.BatchID{"a", "b", "c"} {
		put := create(1)
		put.Entry.Facts = string(batch)
		if i > 0 {
			put.Op, put.IfRevision = command.OpReplace, uint64(i)
		}
		o.want(command.OK, command.EntryBatch{Batch: batch, Items: []command.EntryPut{put}})
		o.want(command.OK, command.SourcePut{Owner: put.Entry.Origin, Name: "mbour", Batch: batch, Settings: []byte(batch)})
	}
	return o
}

func TestUndoInReverseOrder(t *testing.T) {
	for _, c := range []struct {
		level       uint16
		order, want string
	}{
		{command.StopsLevel, "c", "active b b"},
		{command.StopsLevel, "c b", "active a a"},
		{command.StopsLevel, "c b a", "withdrawn a"},
		{command.StopsLevel, "c a", "active b b"},
		{command.StopsLevel, "a b c b a", "withdrawn a"},
		{command.LifecycleLevel, "c b a", "active b b"},
	} {
		o := writeEditions(t, c.level)
		for batch := range strings.FieldsSeq(c.order) {
			o.want(command.OK, command.BatchUndo{Batch: watchlist.BatchID(batch), Reason: "wrong"})
		}
		e, _ := o.reg.Entry(entryID(1))
		got := []string{string(e.Status), e.Facts}
		sources, _ := registry.ListSources.List(o.reg)
		for _, source := range sources {
			got = append(got, string(source.Settings))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("level %d, undoing %s: %q, want %q", c.level, c.order, got, c.want)
		}
	}
}

func TestUndoStopsAtAnEditByHand(t *testing.T) {
	o := writeEditions(t, command.StopsLevel)
	put := command.EntryPut{Op: command.OpReplace, IfRevision: 3, Entry: entry(1)}
	put.Entry.Facts = "by hand"
	o.want(command.OK, put)
	put.IfRevision, put.Entry.Facts = 4, "d"
	o.want(command.OK, command.EntryBatch{Batch: "d", Items: []command.EntryPut{put}})
	for _, batch := range []watchlist.BatchID{"d", "c", "b", "a"} {
		o.want(command.OK, command.BatchUndo{Batch: batch, Reason: "wrong"})
	}
	if e, _ := o.reg.Entry(entryID(1)); e.Facts != "by hand" || e.Status != watchlist.StatusActive {
		t.Errorf("%s, %q", e.Status, e.Facts)
	}
}
