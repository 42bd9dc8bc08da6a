package seal_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/store/seal"
)

// TestInspect: the weakest key file counts, and a TPM is claimed only where the credential's header names one.
func TestInspect(t *testing.T) {
	dir := t.TempDir()
	node, cluster := filepath.Join(dir, "node.key"), filepath.Join(dir, "cluster.key")
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	create := func(path, source string) {
		t.Helper()
		t.Setenv(seal.EnvMaster, source)
		if err := newKey(t).Create(path); err != nil {
			t.Fatal(err)
		}
	}
	want := func(p seal.Protection) {
		t.Helper()
		if got, err := seal.Inspect(node, cluster); err != nil || got != p {
			t.Errorf("got %q, %v; want %q", got, err, p)
		}
	}
	if _, err := seal.Inspect(node, cluster); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("without key files: %v", err)
	}
	const source = "credential:test-secret"
	t.Setenv("CREDENTIALS_DIRECTORY", dir)
	write("test-secret", string(bytes.Repeat([]byte("x7"), 16)))
	create(node, source)
	create(cluster, "")
	want(seal.ProtectionBare)
	if _, err := seal.Protect(cluster, source); err != nil {
		t.Fatal(err)
	}
	want(seal.ProtectionUnknown)
	for _, c := range []struct {
		header string
		want   seal.Protection
	}{
		{"", seal.ProtectionUnknown},
		{"AAAAAAAAAAAAAAAAAAAAAAAA\n", seal.ProtectionUnknown},
		{"Whxqht+dQJax1aZeCGLxmiAA\nAAAB\n", seal.ProtectionDisk},
		{"k6iUCUh0RJCQyvL8k8q1UyAA\nAAAB\n", seal.ProtectionTPM},
	} {
		write("test-secret.encrypted", c.header)
		want(c.want)
	}
	create(seal.AuditBeforeFile(node), "")
	want(seal.ProtectionBare)
}

// TestCreateNeverFallsBackToBare: a key that was to be sealed is not written without its credential.
func TestCreateNeverFallsBackToBare(t *testing.T) {
	path := filepath.Join(t.TempDir(), "node.key")
	t.Setenv("CREDENTIALS_DIRECTORY", "")
	t.Setenv(seal.EnvMaster, "credential:test-secret")
	if err := newKey(t).Create(path); !errors.Is(err, seal.ErrNoMaster) {
		t.Errorf("got %v", err)
	}
	if _, err := os.Stat(path); err == nil {
		t.Error("a key file was written")
	}
}
