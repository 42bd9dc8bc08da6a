package benchmarks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"

	"vigie/matcher/eval"
)

// Cost is what one step has taken. Times are seconds on the processors, and sizes are peaks of resident memory in MB.
type Cost struct {
	// NodeSeconds is the sum of all nodes, and NodeMB is that of the largest.
	NodeSeconds, NodeMB       float64
	CommandSeconds, CommandMB float64
	// WakeUps is how often a second an idle post has woken.
	WakeUps float64 `json:",omitempty"`
}

// Seconds returns the time of nodes and commands together.
func (c Cost) Seconds() float64 { return c.NodeSeconds + c.CommandSeconds }

// A node is busy while it takes more than busyShare of a core during a glance. An idle one takes about a fifth of that.
const (
	glance    = 50 * time.Millisecond
	busyShare = 0.15
)

// Measure returns what a step costs until no node has been busy for Calm. Commands count if the step runs them with Run.
func (c *Country) Measure(ctx context.Context, step func() error) (Cost, error) {
	if !c.isStillQuiet() {
		if _, err := c.AwaitQuiet(ctx); err != nil {
			return Cost{}, err
		}
	}
	for pid := range c.readClocks() {
		if err := os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", pid), []byte("5"), 0); err != nil {
			return Cost{}, fmt.Errorf("reset a node's peak of memory: %w", err)
		}
	}
	c.spent = Cost{}
	before := c.readClocks()
	stepErr := step()
	after, err := c.AwaitQuiet(ctx)
	for pid, used := range after {
		c.spent.NodeSeconds += (used - before[pid]).Seconds()
		c.spent.NodeMB = max(c.spent.NodeMB, readPeak(pid))
	}
	return c.spent, errors.Join(stepErr, err)
}

// shortRuns is how often a short step is measured. A garbage collection or a snapshot falls into some runs, and can cost many times the
// step. The median is that of a run without one, as long as they fall into at most three.
const shortRuns = 7

// measureMedian measures a short step shortRuns times, and returns the median. prepare may be nil, and does not count.
func (c *Country) measureMedian(ctx context.Context, prepare, step func() error) (Cost, error) {
	return c.measureMedianOf(ctx, shortRuns, prepare, step)
}

func (c *Country) measureMedianOf(ctx context.Context, runs int, prepare, step func() error) (Cost, error) {
	costs := make([]Cost, runs)
	for i := range costs {
		var err error
		if prepare != nil {
			err = prepare()
		}
		if err == nil {
			costs[i], err = c.Measure(ctx, step)
		}
		if err != nil {
			return Cost{}, err
		}
	}
	slices.SortFunc(costs, func(a, b Cost) int { return cmp.Compare(a.Seconds(), b.Seconds()) })
	return costs[len(costs)/2], nil
}

// AwaitQuiet waits until no node has been busy for Calm. It returns their clocks at the end of the last busy glance.
func (c *Country) AwaitQuiet(ctx context.Context) (map[int]time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	previous := c.readClocks()
	lastBusy := previous
	for quiet := time.Duration(0); quiet < c.Calm; quiet += glance {
		if err := eval.Sleep(ctx, glance); err != nil {
			return nil, fmt.Errorf("wait until the nodes are quiet: %w", err)
		}
		now := c.readClocks()
		for pid, used := range now {
			if (used - previous[pid]).Seconds() > busyShare*glance.Seconds() {
				lastBusy, quiet = now, -glance
			}
		}
		previous = now
	}
	c.quietAt, c.quietClocks = time.Now(), previous
	return lastBusy, nil
}

// isStillQuiet reports whether AwaitQuiet has returned within a glance, and the nodes have had no request since.
func (c *Country) isStillQuiet() bool {
	const lessThanARequest = 300 * time.Microsecond
	isIdle := func(was, now time.Duration) bool { return now-was < lessThanARequest }
	return time.Since(c.quietAt) < glance && maps.EqualFunc(c.quietClocks, c.readClocks(), isIdle)
}

// readClocks returns the processor time of each running node, by its process id. /proc would give only hundredths of a second.
func (c *Country) readClocks() map[int]time.Duration {
	clocks := map[int]time.Duration{}
	for _, node := range c.nodes {
		pid := node.PID(0)
		clock := int32(^pid<<3 | 2) // This is what clock_getcpuclockid(3) returns on Linux.
		var used unix.Timespec
		if pid != 0 && unix.ClockGettime(clock, &used) == nil {
			clocks[pid] = time.Duration(used.Nano())
		}
	}
	return clocks
}

// readPeak returns the most memory that a process has had, in MB, or 0 if it has ended.
func readPeak(pid int) float64 {
	return float64(eval.ReadKilobytes(fmt.Sprintf("/proc/%d/status", pid), "VmHWM")) * 1024 / 1e6
}

// Run runs a command in the country's folder, with the credentials of a context file. It returns the end of the output.
func (c *Country) Run(ctx context.Context, contextFile, input string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	var out, errs tail
	cmd := exec.CommandContext(ctx, c.binary, args...)
	cmd.Dir, cmd.Stdin, cmd.Stdout, cmd.Stderr = c.Dir, strings.NewReader(input), &out, &errs
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + c.Dir, "VIGIE_CONTEXT=" + contextFile}
	if err := cmd.Start(); err != nil {
		return "", fmt.Errorf("start a command: %w", err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	// The peak is sampled, because the one that the kernel reports at the end begins at that of this process.
	for samples := time.Tick(4 * time.Millisecond); ; {
		select {
		case <-samples:
			c.spent.CommandMB = max(c.spent.CommandMB, readPeak(cmd.Process.Pid))
		case err := <-ended:
			c.spent.CommandSeconds += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
			if err != nil {
				return "", fmt.Errorf("%w: %s", err, cmp.Or(string(errs), string(out)))
			}
			return string(out), nil
		}
	}
}

// tail keeps the end of an output.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	all := append(*t, p...)
	*t = all[max(0, len(all)-8192):]
	return len(p), nil
}

// countWakeUps returns how often the threads of a process have gone to sleep.
func countWakeUps(pid int) (count float64, err error) {
	threads, err := procfs.AllThreads(pid)
	if err != nil {
		return 0, fmt.Errorf("list a node's threads: %w", err)
	}
	for _, thread := range threads {
		if status, err := thread.NewStatus(); err == nil { // Else the thread has ended.
			count += float64(status.VoluntaryCtxtSwitches)
		}
	}
	return count, nil
}
