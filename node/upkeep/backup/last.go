package backup

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
	"time"

	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
)

// MaxAge is the age from which a node's last backup counts as too old: a daily schedule has then failed twice.
const MaxAge = 48 * time.Hour

// Verified describes a backup that a trial restore has proved. The zero value stands for none.
type Verified struct {
	Taken time.Time `json:"taken"`
	Index uint64    `json:"index"`
}

func lastFile(dir string) string {
	return datadir.Layout(dir).IdentityFile("last-backup.json")
}

// ReadLast returns the last verified backup of the node in the data folder dir.
func ReadLast(dir string) (Verified, error) {
	var last Verified
	b, err := os.ReadFile(lastFile(dir))
	if err == nil {
		err = json.Unmarshal(b, &last)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Verified{}, fmt.Errorf("read the note of the last backup: %w", err)
	}
	return last, nil
}

// WriteLast notes the last verified backup in a data folder. A running node is told by Client.Confirm instead.
func WriteLast(dir string, last Verified) error {
	b, err := json.Marshal(last)
	if err == nil {
		err = durable.WriteFile(lastFile(dir), b, 0o600)
	}
	if err != nil {
		return fmt.Errorf("note the last backup: %w", err)
	}
	// When root backs a node up, the note must still belong to the node.
	if st, err := os.Stat(dir); err == nil && os.Geteuid() == 0 {
		if owner, ok := st.Sys().(*syscall.Stat_t); ok {
			return os.Lchown(lastFile(dir), int(owner.Uid), int(owner.Gid))
		}
	}
	return nil
}
