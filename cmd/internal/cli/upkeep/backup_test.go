package upkeep

import (
	"fmt"
	"strings"
	"syscall"
	"testing"

	"vigie/internal/hint"
	"vigie/node/upkeep/backup"
)

func TestBackupThatWasNotTried(t *testing.T) {
	if err := explainNoRoom(fmt.Errorf("restoring: %w", syscall.ENOSPC)); !strings.Contains(hint.Of(err), "TMPDIR") {
		t.Errorf("without room: %v", err)
	}
	if err := explainNoRoom(backup.ErrDamaged); err != nil {
		t.Errorf("damaged: %v", err)
	}
}
