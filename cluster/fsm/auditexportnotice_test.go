package fsm_test

import (
	"errors"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestExportNoticeIsClosedAndDeletedOnTime(t *testing.T) {
	o := newBureau(t)
	notice := command.CaseOpen{Case: watchlist.Case{ID: "E-1", Export: &watchlist.ExportNotice{By: "b1", Entries: 3}}}
	if o.want(command.OK, notice).Replayed || !o.want(command.OK, notice).Replayed {
		t.Error("the notice does not count exactly once")
	}
	c, err := registry.Cases.Get(o.reg, "E-1")
	if err != nil || c.Kind != watchlist.CaseExport || c.ClosedAt == 0 || c.Export.Entries != 3 {
		t.Fatalf("%+v %v", c, err)
	}
	o.now += watchlist.KeepExportNotice + 1
	notice.Case.ID = "E-2"
	o.want(command.OK, notice)
	if _, err := registry.Cases.Get(o.reg, "E-1"); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("after its time: %v", err)
	}
}
