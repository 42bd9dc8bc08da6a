package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/desk"
)

// measureBackup times searches while a running node is backed up.
func measureBackup(ctx context.Context, f deskFlags) error {
	if f.names == "" {
		return errors.New("give -names DIR (make bench-backup does)")
	}
	machine := benchmarks.ThisMachine(time.Now())
	o := desk.BackupOptions{Binary: f.binary, Names: f.names, Seed: f.seed, Entries: 100_000, Usual: 15 * time.Second, Passes: 3}
	if f.quick {
		o.Entries, o.Usual, o.Passes = 2000, time.Second, 1
	}
	report, err := desk.MeasureBackup(ctx, o)
	if err != nil {
		return err
	}
	text := machine.Heading("Results", "make bench-backup") + benchmarks.GoalTable(report.Goals()) + "\n" + report.Markdown()
	fmt.Println(text)
	if f.quick {
		return nil
	}
	return record(f.out, f.results, "backup", report, text)
}
