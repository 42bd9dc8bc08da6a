package clusterbench

import (
	"time"

	"vigie/matcher/eval"
)

// CPU is processor time: seconds of a process, or microseconds per write in a Cost.
type CPU struct {
	User   float64 `json:"user"`
	System float64 `json:"system"`
}

// cpuOf gives the processor time that a process has used.
func cpuOf(pid int) (CPU, error) {
	user, system, err := eval.ProcessTime(pid)
	return CPU{User: user.Seconds(), System: system.Seconds()}, err
}

// Cost is the processor time, in microseconds, that one write took on the leader
// and on the mean follower.
type Cost struct {
	Leader   CPU `json:"leader"`
	Follower CPU `json:"follower"`
}

func (c CPU) total() float64 { return c.User + c.System }

func (c CPU) divide(by float64) CPU { return CPU{User: c.User / by, System: c.System / by} }

// measureCPU runs work. It returns the seconds that this took, and the processor time that each process used meanwhile.
func measureCPU(pids []int, work func() error) (seconds float64, used []CPU, err error) {
	used = make([]CPU, len(pids))
	for i, pid := range pids {
		if used[i], err = cpuOf(pid); err != nil {
			return 0, nil, err
		}
	}
	begin := time.Now()
	if err := work(); err != nil {
		return 0, nil, err
	}
	seconds = time.Since(begin).Seconds()
	for i, pid := range pids {
		now, err := cpuOf(pid)
		if err != nil {
			return 0, nil, err
		}
		used[i] = CPU{User: now.User - used[i].User, System: now.System - used[i].System}
	}
	return seconds, used, nil
}

// divideCost gives the cost of one of so many writes. The first of the nodes is the leader.
func divideCost(nodes []CPU, writes int) Cost {
	millions := float64(writes) / 1e6
	followers := sumCPU(nodes[1:]).divide(float64(len(nodes) - 1))
	return Cost{Leader: nodes[0].divide(millions), Follower: followers.divide(millions)}
}

func sumCPU(list []CPU) (sum CPU) {
	for _, c := range list {
		sum = CPU{User: sum.User + c.User, System: sum.System + c.System}
	}
	return sum
}
