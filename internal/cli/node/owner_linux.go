package node

import (
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"vigie/internal/hint"
)

// CheckOwner keeps root from writing files into a data folder that the node, which runs
// as another user, could then not open. A folder that is not there yet belongs to whom
// the next one above belongs to.
func CheckOwner(dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	for {
		st, err := os.Stat(dir)
		if err == nil {
			s, ok := st.Sys().(*syscall.Stat_t)
			if !ok || s.Uid == 0 {
				return nil
			}
			name := strconv.FormatUint(uint64(s.Uid), 10)
			if u, err := user.LookupId(name); err == nil {
				name = u.Username
			}
			return hint.Wrap(fmt.Errorf("%s belongs to %s, and this is root: that user could not open what root writes", dir, name),
				"Run it as that user: runuser -u %s -- vigie …", name)
		}
		up := filepath.Dir(dir)
		if up == dir {
			return nil
		}
		dir = up
	}
}
