package offline_test

import (
	"errors"
	"path/filepath"
	"testing"

	"vigie/cluster/registry"
	"vigie/node/upkeep/offline"
	"vigie/watchlist/command"
)

// replaceMember puts another node in the place of the folder's own. With isRecorded, the registry notes the removal.
func replaceMember(t *testing.T, dir string, isRecorded bool) {
	store, err := registry.Open(filepath.Join(dir, "registry.db"), key(t, dir, "node.key"))
	must(t, err)
	members, err := store.Members()
	must(t, err)
	own, other := members[0], members[0]
	other.ID = "0192f0c1-4444-7abc-8def-0123456789ab"
	var former []command.FormerLog
	if isRecorded {
		former = append(former, command.FormerLog{Node: own.ID})
	}
	view, err := store.View()
	must(t, err)
	state := view.State()
	must(t, view.Close())
	must(t, store.Update(state.Index+1, state.Term, func(tx *registry.Tx) error {
		return errors.Join(registry.Members.Put(tx, other), registry.Members.Drop(tx, own.ID), tx.AddFormerLogs(former...))
	}))
	must(t, store.Close())
}

func TestARemovedNodeIsNotTakenForAMixedFolder(t *testing.T) {
	sound := makeNode(t)
	for _, isRecorded := range []bool{true, false} {
		dir := copyOf(t, sound)
		replaceMember(t, dir, isRecorded)
		if rep := check(t, dir); rep.Has(offline.IdentityRemoved) != isRecorded || rep.Has(offline.IdentityForeign) == isRecorded {
			t.Errorf("the removal is recorded: %t, and the findings are %+v", isRecorded, rep.Findings)
		}
	}
	if level, _, _ := offline.ExplainFinding(offline.IdentityRemoved); level != offline.Note {
		t.Errorf("a removal has the level %s", level)
	}
}
