package chaos

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// powerCut takes the power from one node: its disk loses what was not synced.
func powerCut(ctx context.Context, r *run, node int) error { return r.cut(ctx, node) }

// allPower takes it from all nodes at the same moment, as in one building.
func allPower(ctx context.Context, r *run, _ int) error {
	return r.cut(ctx, benchmarks.ListNodes(r.c)...)
}

func (r *run) cut(ctx context.Context, list ...int) error {
	for _, i := range list {
		r.traffic.down(i)
	}
	each := func(do func(i int) error) error {
		return errors.Join(eval.RunEach(len(list), func(n int) error { return do(list[n]) })...)
	}
	if err := each(func(i int) error {
		err := r.disks[i].cut()
		r.machines[i].kill()
		return err
	}); err != nil {
		return err
	}
	if err := eval.Sleep(ctx, time.Duration(r.rnd.IntN(500))*time.Millisecond); err != nil {
		return err
	}
	// Together: a node is ready once it hears a leader.
	return each(func(i int) error {
		if err := r.disks[i].back(); err != nil {
			return err
		}
		if err := r.fsck(ctx, i); err != nil {
			return err
		}
		return r.restart(ctx, i)
	})
}

// fsck has the program check the folder of a stopped node; damage is counted, and said.
func (r *run) fsck(ctx context.Context, node int) error {
	out, err := exec.CommandContext(ctx, r.opt.Binary, "fsck", r.machines[node].dataDir).CombinedOutput()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.res.Checked++
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 1 {
		r.res.Damaged++
		r.opt.Say(fmt.Sprintf("%s after a power cut: %q", r.machines[node].name, out)) // A summary keeps only a message's first line.
		return nil
	}
	if err != nil {
		return fmt.Errorf("checking the folder of %s: %w: %s", r.machines[node].name, err, out)
	}
	return nil
}

// pause halts the leader's process, or another one, as a hypervisor may: it wakes up
// and believes that it leads.
func pause(ctx context.Context, r *run, node int) error {
	if r.rnd.IntN(2) == 0 {
		leader, err := r.leader(ctx)
		if err != nil {
			return err
		}
		node = leader
	}
	r.traffic.down(node)
	defer r.traffic.up(node)
	pid := r.machines[node].getPID()
	if err := syscall.Kill(pid, syscall.SIGSTOP); err != nil {
		return fmt.Errorf("halting a node: %w", err)
	}
	err := eval.Sleep(ctx, 500*time.Millisecond+time.Duration(r.rnd.IntN(1500))*time.Millisecond)
	return errors.Join(err, syscall.Kill(pid, syscall.SIGCONT))
}
