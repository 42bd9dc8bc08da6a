package chaos

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/store/disk"
	"vigie/matcher/eval"
)

// kind is one kind of fault; do makes it, ends it, and has all nodes run again. share is
// how many of 31 rounds it has, after each kind had one.
type kind struct {
	name  string
	needs need
	share int
	do    func(context.Context, *run, int) error
}

// strikesPost reports whether the fault is for the edge post, and not for a voter.
func (k kind) strikesPost() bool { return strings.HasPrefix(k.name, "post_") }

// need is the set of what a fault needs besides the rights.
type need int

const (
	nothing need = 0
	strace  need = 1 << iota
	ext4
	network
)

func faults() []kind {
	return []kind{
		{"kill", nothing, 6, kill},
		{"kill_leader", nothing, 4, onLeader(kill)},
		{"power_cut", ext4, 5, powerCut},
		{"all_power_cut", ext4, 1, allPower},
		{"disk_full", nothing, 1, diskFull},
		{"all_disks_full", nothing, 1, allFull},
		{"bit_flip", nothing, 2, bitFlip},
		{"sync_error", strace, 0, syncError},
		{"pause", nothing, 0, pause},
		{"cut_off", network, 1, cutOff},
		{"leader_cut_off", network, 1, onLeader(cutOff)}, // The leader must not acknowledge anything alone.
		{"half_a_link", network, 0, halfLink},
		{"slow_link", network, 0, slowLink},
		{"post_kill", nothing, 1, kill},
		{"post_power_cut", ext4, 1, powerCut},
		{"post_disk_full", nothing, 1, diskFull},
		{"post_sync_error", strace, 0, syncError},
		{"post_cut_off", network, 1, cutOff},
		{"post_cut_off_power_cut", network | ext4, 1, cutOffPowerCut},
		{"post_slow_link", network, 0, slowLink},
		{"post_registry_flip", nothing, 1, damageFile("registry.db")},
		{"post_raft_flip", nothing, 1, damageFile("raft/*.wal")},
		{"post_records_flip", nothing, 1, damageFile("referrals/records")},
		{"post_audit_flip", nothing, 1, damageAuditLog},
	}
}

func kill(ctx context.Context, r *run, node int) error {
	r.traffic.down(node)
	r.machines[node].kill()
	if err := eval.Sleep(ctx, time.Duration(r.rnd.IntN(1000))*time.Millisecond); err != nil {
		return err
	}
	return r.restart(ctx, node)
}

// onLeader makes a fault strike the leader in place of the drawn node.
func onLeader(do func(context.Context, *run, int) error) func(context.Context, *run, int) error {
	return func(ctx context.Context, r *run, _ int) error {
		leader, err := r.leader(ctx)
		if err != nil {
			return err
		}
		return do(ctx, r, leader)
	}
}

func (r *run) leader(ctx context.Context) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	leader, err := r.c.Leader(ctx)
	if err != nil {
		return 0, fmt.Errorf("finding the leader: %w", err)
	}
	return leader, nil
}

// restart starts a node that is marked down.
func (r *run) restart(ctx context.Context, node int) error {
	if err := r.machines[node].restart(ctx); err != nil {
		return fmt.Errorf("starting %s again: %w", r.machines[node].name, err)
	}
	r.traffic.up(node)
	return nil
}

func diskFull(ctx context.Context, r *run, node int) error { return fill(ctx, r, node) }

func allFull(ctx context.Context, r *run, _ int) error {
	return fill(ctx, r, benchmarks.ListNodes(r.c)...)
}

// fill leaves no space for a while.
func fill(ctx context.Context, r *run, list ...int) error {
	var errs []error
	for _, i := range list {
		errs = append(errs, ballast(filepath.Join(r.machines[i].dataDir, "ballast")))
	}
	errs = append(errs, eval.Sleep(ctx, time.Second+time.Duration(r.rnd.IntN(1000))*time.Millisecond))
	for _, i := range list {
		errs = append(errs, os.Remove(filepath.Join(r.machines[i].dataDir, "ballast")))
	}
	return errors.Join(errs...)
}

// diskSize is what each node has.
const diskSize = 192 << 20

func ballast(path string) error {
	f, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("filling a disk: %w", err)
	}
	// Most of it is only set aside: to write it would take seconds.
	const step = 4 << 20
	held := int64(0)
	for held < diskSize && disk.Preallocate(f, held+step) == nil {
		held += step
	}
	if _, err := f.Seek(held, io.SeekStart); err != nil {
		return errors.Join(fmt.Errorf("filling a disk: %w", err), f.Close())
	}
	for _, size := range []int{1 << 20, 4 << 10} {
		for err == nil {
			_, err = f.Write(make([]byte, size))
		}
		if !errors.Is(err, syscall.ENOSPC) {
			return errors.Join(fmt.Errorf("filling a disk: %w", err), f.Close())
		}
		err = nil
	}
	return f.Close() // nothing to add
}

// bitFlip kills a node, flips a bit of its raft log and starts it. It must come to agree
// with the others by itself.
func bitFlip(ctx context.Context, r *run, node int) error {
	r.traffic.down(node)
	r.machines[node].kill()
	segments, err := filepath.Glob(filepath.Join(r.machines[node].dataDir, "raft", "*.wal"))
	if err != nil || len(segments) == 0 {
		return fmt.Errorf("no raft log to damage: %w", errors.Join(err, os.ErrNotExist))
	}
	if err := r.flipAnyBit(segments); err != nil {
		return err
	}
	before := r.setAside(node)
	if err := r.restart(ctx, node); err != nil {
		return err
	}
	if r.setAside(node) == before {
		r.res.FlipsHarmless++
		return nil
	}
	r.res.FlipsRepaired++
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	return r.c.Repaired(ctx, node) // it says which
}

// setAside counts how often a node has told its log of damage that it sets aside.
func (r *run) setAside(node int) int {
	log, _ := os.ReadFile(r.c.LogFile(node)) // it has run
	return bytes.Count(log, []byte("disk_set_aside"))
}

func flip(path string, at int64, b byte) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return fmt.Errorf("damaging the log: %w", err)
	}
	_, err = f.WriteAt([]byte{b}, at)
	return errors.Join(err, f.Close())
}

// syncError has every sync of a node fail for a while. A node may end itself then;
// it is started again, as a service manager would.
func syncError(ctx context.Context, r *run, node int) error {
	r.traffic.down(node) // its searches can't be audited
	cmd := exec.Command("strace", "-f", "-qq", "-p", fmt.Sprint(r.machines[node].getPID()),
		"-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:error=EIO", "-o", os.DevNull)
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("starting strace: %w", err)
	}
	err := eval.Sleep(ctx, 1500*time.Millisecond)
	_ = cmd.Process.Signal(os.Interrupt)
	_ = cmd.Wait() // it ends by the signal
	if err != nil {
		return err
	}
	if !r.machines[node].isRunning() {
		r.res.Died++
		return r.restart(ctx, node)
	}
	if err := r.searches(ctx, node); err != nil {
		return err
	}
	r.traffic.up(node)
	return nil
}

// searches waits until a node answers searches again, or ends.
func (r *run) searches(ctx context.Context, node int) error {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	for {
		status, _, err := r.machines[node].search(ctx)
		if err == nil && status == 200 {
			return nil
		}
		if !r.machines[node].isRunning() {
			r.res.Died++
			return r.machines[node].restart(ctx) // it says which
		}
		if nerr := eval.Sleep(ctx, 50*time.Millisecond); nerr != nil {
			return fmt.Errorf("%s answers no searches (%d): %w", r.machines[node].name, status, errors.Join(err, nerr))
		}
	}
}
