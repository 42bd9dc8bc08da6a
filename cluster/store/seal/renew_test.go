package seal_test

import (
	"errors"
	"path/filepath"
	"testing"

	"vigie/cluster/store/seal"
)

// TestRotation: during a rotation old and new values open; afterwards the old key is no use
// for new ones, nor the new one for what was left behind.
func TestRotation(t *testing.T) {
	k := newKey(t)
	sealed := func(k *seal.Key) []byte {
		t.Helper()
		b, err := k.Seal([]byte("x"), nil)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	opens := func(k *seal.Key, b []byte) bool {
		t.Helper()
		_, err := k.Open(b, nil)
		if err != nil && !errors.Is(err, seal.ErrOpen) {
			t.Fatal(err)
		}
		return err == nil
	}
	copied, err := k.Marshal() // the disk that was stolen before
	if err != nil {
		t.Fatal(err)
	}
	stolen, err := seal.Parse(copied)
	if err != nil {
		t.Fatal(err)
	}
	before := sealed(k)
	next, err := k.Renewed()
	if err != nil {
		t.Fatal(err)
	}
	if k.Len() != 1 || next.Len() != 2 || !next.Newest() || !next.Covers(k) || k.Covers(next) || next.Name() == k.Name() {
		t.Fatal("not one key more")
	}
	path := filepath.Join(t.TempDir(), "key")
	if err := next.Save(path); err != nil {
		t.Fatal(err)
	}
	k.Become(next)
	after := sealed(k)
	if !opens(k, before) || !opens(k, after) || k.Current(before) || !k.Current(after) || !k.Current(after[:5]) || k.Current(nil) {
		t.Error("the old and the new one don't lie side by side")
	}
	if again, err := seal.Load(path); err != nil || !again.Current(after) || !opens(again, before) || !again.Newest() {
		t.Errorf("after a restart: %v", err)
	}
	old, err := k.Preferring(before)
	if err != nil || old.Newest() || !old.Current(before) || !opens(old, after) {
		t.Errorf("back to the key before: %v", err)
	}
	if _, err := stolen.Preferring(after); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("a key that is not there: %v", err)
	}
	alone, err := k.Alone()
	if err != nil {
		t.Fatal(err)
	}
	k.Become(alone)
	if k.Len() != 1 || opens(k, before) || !opens(k, after) || opens(stolen, after) || !opens(stolen, before) {
		t.Error("the old key is not gone")
	}
}
