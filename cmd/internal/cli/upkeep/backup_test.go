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
	if err := explainNoRoom(fmt.Errorf("%w: %w", backup.ErrNotTried, syscall.ENOSPC)); !strings.Contains(hint.Of(err), "TMPDIR") {
		t.Errorf("without room: %v", err)
	}
	if err := explainNoRoom(backup.ErrDamaged); hint.Of(err) != "" {
		t.Errorf("damaged: %v", err)
	}
}
