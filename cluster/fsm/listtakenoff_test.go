package fsm_test

import (
	"bytes"
	"io"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/takenoff"
)

func TestDigestsOutlastUpgradeRotationAndSnapshot(t *testing.T) {
	o, list := newOne(t), watchlist.Source{Format: "un"}
	o.want(command.OK, command.MemberPut{Member: watchlist.Member{ID: "n1", Role: watchlist.NodeVoter, SPKI: "aa"}})
	o.want(command.OK, command.LevelPut{Version: command.ListsLevel})
	for n := 1; n <= 3; n++ {
		put := create(n)
		put.Entry.Source = watchlist.Source{Format: list.Format, ID: string(entryID(n))}
		o.want(command.OK, put)
		put.Op, put.IfRevision = command.OpWithdraw, 1
		put.Entry.Status, put.Entry.WithdrawnReason = watchlist.StatusWithdrawn, "acquitted"
		o.want(command.OK, put)
	}
	erase := func(n int) {
		o.want(command.OK, command.Erase{Entries: []watchlist.EntryID{entryID(n)}, Reason: "retention"})
	}
	erase(1)
	if all, key, err := o.reg.TakenOff(); len(all)+len(key) > 0 || err != nil {
		t.Fatalf("stored below the feature level: %v, %v", all, err)
	}
	o.want(command.OK, command.LevelPut{Version: command.LifecycleLevel})
	erase(2)
	o.want(command.OK, command.KeySwitch{CAKey: []byte("sealed anew"), Holders: []watchlist.NodeID{"n1"}})
	erase(3)

	other := newNode(t, t.TempDir(), o.cluster)
	must(t, other.fsm.Restore(io.NopCloser(bytes.NewReader(o.persist()))))
	all, key, err := other.reg.TakenOff()
	if len(all) != 2 || len(key) != 32 || err != nil {
		t.Fatalf("%d records, a key of %d bytes, %v", len(all), len(key), err)
	}
	for _, x := range all {
		index := takenoff.NewIndex(key, create(1).Entry.Origin, list)
		index.Add(x.Entry, x.Digests)
		if index.Find(takenoff.Row{SourceIDs: []string{string(x.Entry)}}) != x.Entry {
			t.Errorf("%s is not recognised", x.Entry)
		}
	}
	o.now += watchlist.KeepTakenOff
	erase(3)
	if all, _, err := o.reg.TakenOff(); len(all) > 0 || err != nil {
		t.Errorf("%d records after their time, %v", len(all), err)
	}
}
