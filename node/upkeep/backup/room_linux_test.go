package backup_test

import (
	"bytes"
	"errors"
	"testing"

	"golang.org/x/sys/unix"

	"vigie/internal/testkit"
	"vigie/node/upkeep/backup"
)

// TestNoRoomToVerify: a backup that can't be tried for want of room is not called damaged.
func TestNoRoomToVerify(t *testing.T) {
	mnt := testkit.NewDisk(t, "64k", 0)
	key := newKey(t)
	var b bytes.Buffer
	_, err := backup.Write(t.Context(), backup.Options{Dir: makeNode(t)}, &b, key.Recipient())
	must(t, err)
	t.Setenv("TMPDIR", mnt)
	if _, err := verify(b.Bytes(), key); !errors.Is(err, unix.ENOSPC) || errors.Is(err, backup.ErrDamaged) {
		t.Errorf("without room: %v, want ENOSPC", err)
	}
}
