package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/internal/durable"
)

// quarantinePath is where a damaged part lies while it is rebuilt. The presence of this path is the only record of a
// repair, so a repair begins with one atomic rename.
func (l Layout) quarantinePath(part string) string {
	return filepath.Join(l.Damaged(), filepath.Base(part))
}

// Quarantined reports whether the part is being rebuilt. If the check itself fails, the answer is true.
func (l Layout) Quarantined(part string) bool {
	_, err := os.Lstat(l.quarantinePath(part))
	return !errors.Is(err, fs.ErrNotExist)
}

// Quarantine moves a damaged part out of the way. The part is not deleted until it has been replaced: if all nodes are
// damaged at once, it is the only copy left.
func (l Layout) Quarantine(part string) error {
	if l.Quarantined(part) {
		return fmt.Errorf("an earlier %s lies in %s still", filepath.Base(part), l.Damaged())
	}
	if err := os.MkdirAll(l.Damaged(), 0o700); err != nil {
		return fmt.Errorf("making a folder for what is damaged: %w", err)
	}
	if err := os.Rename(part, l.quarantinePath(part)); err != nil {
		return fmt.Errorf("setting aside what is damaged: %w", err)
	}
	return errors.Join(durable.SyncDir(l.Damaged()), durable.SyncDir(string(l)))
}

// DropQuarantined deletes a part that has been replaced. The part may hold records that were erased since.
func (l Layout) DropQuarantined(part string) error {
	if err := os.RemoveAll(l.quarantinePath(part)); err != nil {
		return fmt.Errorf("deleting what was damaged: %w", err)
	}
	if err := durable.SyncDir(l.Damaged()); err != nil {
		return err
	}
	_ = os.Remove(l.Damaged()) // fails while another part is quarantined
	return nil
}

// RenameQuarantined ends the repair of a part, but keeps the damaged one under another name, in the place of an earlier one.
func (l Layout) RenameQuarantined(part, name string) error {
	if err := os.RemoveAll(l.quarantinePath(name)); err != nil {
		return fmt.Errorf("deleting what was damaged: %w", err)
	}
	if err := os.Rename(l.quarantinePath(part), l.quarantinePath(name)); err != nil {
		return fmt.Errorf("setting aside what is damaged: %w", err)
	}
	return durable.SyncDir(l.Damaged())
}
