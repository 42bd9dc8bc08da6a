package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// ErrRecovering means that a confirmed recovery was interrupted. No node starts on the folder until it is finished.
var ErrRecovering = errors.New("a recovery of this node was interrupted")

// CheckNoRecovery returns ErrRecovering if a recovery of the node in dir was interrupted.
func CheckNoRecovery(dir Layout) error {
	_, err := os.Stat(dir.IdentityFile(RecoverFile))
	switch {
	case err == nil:
		return ErrRecovering
	case errors.Is(err, fs.ErrNotExist):
		return nil
	}
	return fmt.Errorf("reading the note of a recovery: %w", err)
}
