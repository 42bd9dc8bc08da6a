package datadir_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/seal"
	"vigie/node/upkeep/offline"
	"vigie/watchlist"
)

// TestInterruptedBuild: what a power cut leaves of a node that was being moved into place is
// no hindrance to making it again; a node that is whole is.
func TestInterruptedBuild(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	again := func() error {
		_, err := offline.Init(t.Context(), offline.InitConfig{DataDir: string(dir), Origin: watchlist.Origin{Country: "SEN", Authority: "DPAF"}})
		return err
	}
	if err := again(); err != nil {
		t.Fatal(err)
	}
	nodeKey, clusterKey := cluster.KeyFiles(string(dir), "", "")
	id, err := datadir.LoadIdentity(dir, nodeKey, clusterKey)
	if err != nil {
		t.Fatal(err)
	}
	// As after a restore, which saves one more.
	before := seal.AuditBeforeFile(nodeKey)
	if id.AuditBeforeKey, err = seal.NewKey(); err != nil {
		t.Fatal(err)
	}
	if err := id.AuditBeforeKey.Save(before); err != nil {
		t.Fatal(err)
	}
	note, err := id.MovingNote(nodeKey, clusterKey)
	if err != nil {
		t.Fatal(err)
	}
	cut := filepath.Join(string(dir), datadir.BuildPrefix+"1")
	if err := os.Mkdir(cut, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(cut, datadir.MovingFile), note, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := again(); !errors.Is(err, datadir.ErrNotEmpty) {
		t.Fatalf("cut short behind the last step: %v, want ErrNotEmpty", err)
	}
	if err := os.Mkdir(cut, 0o700); err != nil {
		t.Fatal(err)
	}
	err = os.WriteFile(filepath.Join(cut, datadir.MovingFile), note, 0o600)
	if err := errors.Join(err, os.Rename(dir.Identity(), datadir.Layout(cut).Identity())); err != nil {
		t.Fatal(err)
	}
	if err := again(); err != nil {
		t.Errorf("cut short before it: %v", err)
	}
	if k, err := seal.Load(nodeKey); err != nil || k.Name() == id.NodeKey.Name() {
		t.Errorf("the node key is the old one, %v", err)
	}
	if _, err := os.Lstat(before); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the key of the audit log before is still there: %v", err)
	}
}

// TestVacant: a disk of its own, and what an attempt before has left, are as good as an empty folder.
func TestVacant(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	if err := datadir.Vacant(dir); err != nil {
		t.Error(err)
	}
	for _, name := range []string{"lock", "lost+found", datadir.BuildPrefix + "1", "raft"} {
		if err := os.MkdirAll(filepath.Join(dir, name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := datadir.Vacant(dir); errors.Is(err, datadir.ErrNotEmpty) != (name == "raft") || err != nil && name != "raft" {
			t.Errorf("with %s: %v", name, err)
		}
	}
}
