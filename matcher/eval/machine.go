package eval

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"time"
)

// Machine says where and of what a measurement was made.
type Machine struct {
	CPU     string `json:"cpu"`
	Cores   int    `json:"cores"`
	MemMiB  int    `json:"mem_mib"`
	OS      string `json:"os"`
	Go      string `json:"go"`
	Commit  string `json:"commit"`
	LoadAvg string `json:"load_average_before"`
	Date    string `json:"date"`
}

// ThisMachine reads the machine that the program runs on; what can't be read
// stays empty.
func ThisMachine(now time.Time) Machine {
	m := Machine{
		Cores: runtime.NumCPU(), OS: runtime.GOOS + "/" + runtime.GOARCH,
		Go: runtime.Version(), Date: now.UTC().Format("2006-01-02 15:04"),
	}
	m.CPU = ReadProcField("/proc/cpuinfo", "model name")
	m.MemMiB = ReadKilobytes("/proc/meminfo", "MemTotal") / 1024
	if b, err := os.ReadFile("/proc/loadavg"); err == nil {
		m.LoadAvg = strings.Join(strings.Fields(string(b))[:3], " ")
	}
	m.Commit = describeCommit()
	return m
}

// describeCommit returns the commit of the working folder, with "-dirty" if a file differs from it. The pages of results do not count,
// because each benchmark of a series rewrites one.
func describeCommit() string {
	out, err := exec.Command("git", "describe", "--always").Output()
	if err != nil {
		return ""
	}
	commit := strings.TrimSpace(string(out))
	changes, err := exec.Command("git", "status", "--porcelain", "--untracked-files=no", ":/", ":(top,exclude)docs/benchmarks").Output()
	if err != nil || len(changes) > 0 {
		return commit + "-dirty"
	}
	return commit
}

// Heading opens a section of results with its title, its command and the machine.
func (m Machine) Heading(title, command string) string {
	return fmt.Sprintf("## %s\n\n`%s`, %s, commit %s, %s, %d cores, load before %s.\n\n",
		title, command, m.Date, m.Commit, m.CPU, m.Cores, m.LoadAvg)
}
