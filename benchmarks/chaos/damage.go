package chaos

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/node/audit"
	"vigie/node/audit/tamper"
	"vigie/watchlist"
)

// damageFile returns a fault that kills a machine, flips a bit in a file of its data folder, and starts it. Nothing may be lost.
func damageFile(pattern string) func(context.Context, *run, int) error {
	return func(ctx context.Context, r *run, node int) error {
		files, err := r.awaitFiles(ctx, node, pattern)
		if err != nil {
			return err
		}
		r.traffic.down(node)
		r.machines[node].kill()
		if err := r.flipAnyBit(files); err != nil {
			return err
		}
		return r.restart(ctx, node)
	}
}

// awaitFiles waits until a machine has written a file that fits a pattern.
func (r *run) awaitFiles(ctx context.Context, node int, pattern string) (files []string, _ error) {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	err := eval.Poll(ctx, 100*time.Millisecond, func() (_ bool, err error) {
		files, err = filepath.Glob(filepath.Join(r.machines[node].dataDir, pattern))
		return len(files) > 0, err
	})
	if err != nil {
		return nil, fmt.Errorf("no %s to damage: %w", pattern, err)
	}
	return files, nil
}

// flipAnyBit flips a bit in the used part of one of the files.
func (r *run) flipAnyBit(files []string) error {
	path := files[r.rnd.IntN(len(files))]
	good, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("reading the file to damage: %w", err)
	}
	used := len(bytes.TrimRight(good, "\x00"))
	if used == 0 {
		return nil
	}
	at := r.rnd.IntN(used)
	return flip(path, int64(at), good[at]^1<<r.rnd.IntN(8))
}

// damageAuditLog stops the post, flips a bit in an audit event that its home has too, and waits until the log is mended. An event
// without a copy would be lost by design, and the checks could not tell that from a fault.
func damageAuditLog(ctx context.Context, r *run, node int) error {
	waiting, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	copied := 0
	err := eval.Poll(waiting, 200*time.Millisecond, func() (_ bool, err error) {
		copied, err = countCopiedEvents(r.machines[0].dataDir)
		return copied > 0, err
	})
	if err != nil {
		return fmt.Errorf("waiting for a copy of the audit log: %w", err)
	}
	r.traffic.down(node)
	if err := r.post.Stop(0); err != nil {
		return err
	}
	if err := r.flipEvent(filepath.Join(r.machines[node].dataDir, "audit"), r.rnd.IntN(copied)); err != nil {
		return err
	}
	verify := func() error {
		return r.post.Run(waiting, nil, "audit", "verify", "--config", filepath.Join(r.post.Dir(0), "vigie.yaml"))
	}
	if verify() == nil {
		return errors.New("the damaged audit log passes its check")
	}
	if err := r.restart(ctx, node); err != nil {
		return err
	}
	if err := eval.Poll(waiting, time.Second, func() (bool, error) { return verify() == nil, nil }); err != nil {
		return fmt.Errorf("waiting for the audit log to be mended: %w", err)
	}
	return nil
}

// countCopiedEvents returns how many of the post's events a running voter holds.
func countCopiedEvents(dataDir string) (count int, _ error) {
	key, err := seal.Load(filepath.Join(dataDir, "keys", "node.key"))
	if err != nil {
		return 0, err
	}
	copies, err := filepath.Glob(filepath.Join(dataDir, "audit-copies", "*"+PostName+"*"))
	if len(copies) == 0 {
		return 0, err
	}
	// The copy's end may be half written, and the events before it count.
	_, _ = audit.Walk(copies[0], key, func(watchlist.AuditEvent) error {
		count++
		return nil
	})
	return count, nil
}

// flipEvent flips a bit in an event of a closed log. Events are numbered from 0.
func (r *run) flipEvent(dir string, number int) error {
	segments, err := tamper.Segments(dir)
	if err != nil {
		return err
	}
	for _, path := range segments {
		header, events, err := tamper.Split(path)
		if err != nil {
			return err
		}
		if number < len(events) {
			event := events[number]
			event[r.rnd.IntN(len(event))] ^= 1 << r.rnd.IntN(8)
			return tamper.Join(path, header, events)
		}
		number -= len(events)
	}
	return errors.New("the audit log is shorter than its copy")
}
