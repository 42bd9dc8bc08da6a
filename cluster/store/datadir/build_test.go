package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/store/seal"
	"vigie/watchlist"
)

// TestInterruptedBuild: what a power cut leaves of a node that was being moved into place is
// no hindrance to making it again; a node that is whole is.
func TestInterruptedBuild(t *testing.T) {
	dir := Layout(t.TempDir())
	nodeKey, clusterKey := filepath.Join(string(dir), "keys", "node.key"), filepath.Join(string(dir), "keys", "cluster.key")
	again := func() error {
		id, err := NewIdentity("node", watchlist.Origin{Country: "SEN", Authority: "DPAF"}, time.Now())
		if err != nil {
			return err
		}
		return Build(dir, nodeKey, clusterKey, id, func(tmp Layout) error { return os.Mkdir(tmp.Raft(), 0o700) })
	}
	if err := again(); err != nil {
		t.Fatal(err)
	}
	id, err := LoadIdentity(dir, nodeKey, clusterKey)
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
	note, err := movingNote(id.keyFiles(nodeKey, clusterKey))
	if err != nil {
		t.Fatal(err)
	}
	cut := filepath.Join(string(dir), buildPrefix+"1")
	if err := os.Mkdir(cut, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(cut, movingFile), note, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := again(); !errors.Is(err, ErrNotEmpty) {
		t.Fatalf("cut short behind the last step: %v, want ErrNotEmpty", err)
	}
	if err := os.Mkdir(cut, 0o700); err != nil {
		t.Fatal(err)
	}
	err = os.WriteFile(filepath.Join(cut, movingFile), note, 0o600)
	if err := errors.Join(err, os.Rename(dir.Identity(), Layout(cut).Identity())); err != nil {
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
	if err := Vacant(dir); err != nil {
		t.Error(err)
	}
	for _, name := range []string{"lock", "lost+found", buildPrefix + "1", "raft"} {
		if err := os.MkdirAll(filepath.Join(dir, name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := Vacant(dir); errors.Is(err, ErrNotEmpty) != (name == "raft") || err != nil && name != "raft" {
			t.Errorf("with %s: %v", name, err)
		}
	}
}
