package core

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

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

// readUsage returns the processor time and the peak memory of a node and its face worker, added up. Mapped files count.
func readUsage(b *testing.B, pid int) (seconds, megabytes float64) {
	pids, err := family(pid)
	must(b, err)
	for _, pid := range pids {
		user, system, err := eval.ProcessTime(pid)
		must(b, err)
		seconds += (user + system).Seconds()
		megabytes += float64(eval.ReadKilobytes(fmt.Sprintf("/proc/%d/status", pid), "VmHWM")) * 1024 / 1e6
	}
	return seconds, megabytes
}

// awaitIdle waits until a node has used less than a twentieth of a core for three seconds.
func awaitIdle(b *testing.B, pid int) {
	const period = 3 * time.Second
	before, _ := readUsage(b, pid)
	for {
		time.Sleep(period)
		now, _ := readUsage(b, pid)
		if now-before < period.Seconds()/20 {
			return
		}
		before = now
	}
}

// A node's face worker is a process of its own: it is found and counted.
func TestFamily(t *testing.T) {
	alone, err := resident(os.Getpid())
	if err != nil || alone < 1 {
		t.Fatalf("%.1f MB, %v", alone, err)
	}
	child := exec.Command("sleep", "60")
	must(t, child.Start())
	defer func() { _, _ = child.Process.Kill(), child.Wait() }()
	pids, err := family(os.Getpid())
	if err != nil || !slices.Contains(pids, child.Process.Pid) || pids[0] != os.Getpid() {
		t.Errorf("%v lacks %d, %v", pids, child.Process.Pid, err)
	}
}
