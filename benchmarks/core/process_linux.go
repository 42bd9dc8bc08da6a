package core

import (
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"

	"vigie/matcher/eval"
)

// family gives a process and those that it started, such as a node's face worker.
func family(pid int) ([]int, error) {
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	if err != nil {
		return nil, fmt.Errorf("list the threads: %w", err)
	}
	out := []int{pid}
	for _, t := range threads {
		b, err := os.ReadFile(fmt.Sprintf("/proc/%d/task/%s/children", pid, t.Name()))
		if err != nil {
			continue // the thread has ended
		}
		for _, f := range strings.Fields(string(b)) {
			child, err := strconv.Atoi(f)
			if err != nil {
				return nil, fmt.Errorf("list the processes of %d: %w", pid, err)
			}
			if more, err := family(child); err == nil { // else it has ended
				out = append(out, more...)
			}
		}
	}
	return out, nil
}

// resident is the memory in RAM of a process and those that it started, in MB. They run
// the same program: pages of files count once.
func resident(pid int) (float64, error) {
	pids, err := family(pid)
	if err != nil {
		return 0, err
	}
	var own, files int
	for _, p := range pids {
		status := fmt.Sprintf("/proc/%d/status", p)
		if _, err := os.Stat(status); err != nil {
			return 0, fmt.Errorf("read the memory: %w", err)
		}
		own += eval.ReadKilobytes(status, "RssAnon") + eval.ReadKilobytes(status, "RssShmem")
		files = max(files, eval.ReadKilobytes(status, "RssFile"))
	}
	return float64(own+files) * 1024 / 1e6, nil
}

// pin holds all threads of a process, and of those that it started, on the first n
// cores; threads that they start later inherit that.
func pin(pid, n int) error {
	var set unix.CPUSet
	for c := range n {
		set.Set(c)
	}
	pids, err := family(pid)
	if err != nil {
		return err
	}
	for _, p := range pids {
		threads, err := procfs.AllThreads(p)
		if err != nil {
			return fmt.Errorf("list the threads: %w", err)
		}
		for _, t := range threads {
			if err := unix.SchedSetaffinity(t.PID, &set); err != nil && err != unix.ESRCH { // it may have ended
				return fmt.Errorf("hold a thread: %w", err)
			}
		}
	}
	return nil
}
