package console

import (
	"slices"
	"testing"
)

func TestLocked(t *testing.T) {
	t.Parallel()
	list, err := locked(lock)
	if err != nil {
		t.Fatal(err)
	}
	has := func(name string) bool {
		return slices.ContainsFunc(list, func(p Package) bool { return p.Name == name && p.Version != "" && len(p.SHA512) == 64 })
	}
	if !has("svelte") || !has("@jridgewell/remapping") || has("playwright-core") {
		t.Errorf("%+v", list)
	}
	if _, err := locked([]byte(`{"packages":{"node_modules/x":{"version":"1"}}}`)); err == nil {
		t.Error("a package without a digest is taken")
	}
}
