package upkeep

import (
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"vigie/internal/hint"
)

// checkOwner stops root from writing files into a data folder of another user, because the node could then not open
// them. A folder that does not exist yet counts as owned by the owner of its nearest existing parent.
func checkOwner(dir string) error {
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

// freeSpace returns how many bytes an ordinary user can still write at path.
func freeSpace(path string) (uint64, error) {
	var st unix.Statfs_t
	if err := unix.Statfs(path, &st); err != nil {
		return 0, err
	}
	return st.Bavail * uint64(st.Bsize), nil
}

// yieldToNode limits this process to one core at the lowest priority, so that a node on the same machine answers as usual.
func yieldToNode() {
	if testing.Testing() {
		return // The nodes and all other tests share this process.
	}
	runtime.GOMAXPROCS(1)
	// Linux keeps the priority per thread, and new threads inherit it. A refusal only makes the node slower.
	threads, _ := os.ReadDir("/proc/self/task")
	for _, thread := range threads {
		if id, err := strconv.Atoi(thread.Name()); err == nil {
			_ = unix.Setpriority(unix.PRIO_PROCESS, id, 19)
		}
	}
}

// clockSynced reports whether the kernel considers the clock synchronised.
func clockSynced() (bool, error) {
	var t unix.Timex
	state, err := unix.Adjtimex(&t)
	if err != nil {
		return false, err
	}
	return state != unix.TIME_ERROR, nil
}
