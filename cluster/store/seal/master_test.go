package seal_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/store/seal"
)

// TestMasterKey: a key file under a credential yields nothing without it, and stays under it
// when the key is replaced.
func TestMasterKey(t *testing.T) {
	dir := t.TempDir()
	path, secret := filepath.Join(dir, "node.key"), filepath.Join(dir, "vigie-master")
	k := newKey(t)
	bare, err := k.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	if err := k.Save(path); err != nil {
		t.Fatal(err)
	}
	t.Setenv("CREDENTIALS_DIRECTORY", "")
	const source = "credential:vigie-master"
	if _, err := seal.Protect(path, source); !errors.Is(err, seal.ErrNoMaster) {
		t.Errorf("without a credential: %v", err)
	}
	t.Setenv("CREDENTIALS_DIRECTORY", dir)
	if err := os.WriteFile(secret, []byte("short"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := seal.Protect(path, source); err == nil {
		t.Error("a short secret was taken")
	}
	if err := os.WriteFile(secret, bytes.Repeat([]byte("x7"), 16), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, first := range []bool{true, false} {
		if changed, err := seal.Protect(path, source); err != nil || changed != first {
			t.Fatalf("%v %v", changed, err)
		}
	}
	next, err := k.Renewed()
	if err != nil {
		t.Fatal(err)
	}
	if err := next.Save(path); err != nil {
		t.Fatal(err)
	}
	if b, err := os.ReadFile(path); err != nil || bytes.Contains(b, bare[len(bare)/2:]) {
		t.Errorf("the key is readable: %v", err)
	}
	got, err := seal.Load(path)
	if err != nil || got.Name() != next.Name() {
		t.Errorf("%v", err)
	}
	if by, err := seal.Source(path); err != nil || by != source {
		t.Errorf("%s %v", by, err)
	}

	if err := os.WriteFile(secret, bytes.Repeat([]byte("y7"), 16), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := seal.Load(path); !errors.Is(err, seal.ErrOpen) {
		t.Errorf("another secret: %v", err)
	}
	if err := os.Remove(secret); err != nil {
		t.Fatal(err)
	}
	if _, err := seal.Load(path); !errors.Is(err, seal.ErrNoMaster) {
		t.Errorf("no secret: %v", err)
	}
	if err := os.WriteFile(secret, bytes.Repeat([]byte("x7"), 16), 0o600); err != nil {
		t.Fatal(err)
	}
	if changed, err := seal.Protect(path, seal.Bare); err != nil || !changed {
		t.Errorf("%v %v", changed, err)
	}
	t.Setenv("CREDENTIALS_DIRECTORY", "")
	if _, err := seal.Load(path); err != nil {
		t.Errorf("bare again: %v", err)
	}
	for _, bad := range []string{"tpm:x", "credential:", "credential:../x", "credential:a\nb", "x"} {
		if seal.CheckSource(bad) == nil {
			t.Errorf("%q was taken", bad)
		}
	}
}
