package upkeep

import (
	"path/filepath"
	"testing"
)

func TestRootMayWriteItsOwnFolder(t *testing.T) {
	if err := checkOwner(filepath.Join(t.TempDir(), "new")); err != nil {
		t.Errorf("root's own folder: %v", err)
	}
}
