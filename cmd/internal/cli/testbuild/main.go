package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
	"vigie/node/account"
	"vigie/node/upkeep"
	"vigie/node/upkeep/backup"
)

// version is set by the linker, as in the shipped program.
var version = "test"

func main() {
	account.LowerPasswordCostForTests()
	if round, err := time.ParseDuration(os.Getenv("TEST_ALARM_ROUND")); err == nil {
		upkeep.Round = round
	}
	if os.Getenv("TEST_BACKUPS_UNASKED") == "" {
		backup.WaitToBeAskedForTests()
	}
	if err := shiftClockByName(filepath.Base(os.Args[0])); err != nil {
		fmt.Fprintln(os.Stderr, "shift the clock:", err)
		os.Exit(cli.ExitFailure)
	}
	env := &cli.Env{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Getenv: os.Getenv, Version: version}
	os.Exit(root.Run(root.WatchSignals(), env, os.Args[1:]))
}

func shiftClockByName(name string) error {
	_, offset, hasOffset := strings.Cut(name, "@")
	if !hasOffset {
		return nil
	}
	seconds, err := strconv.ParseInt(offset, 10, 64)
	if err != nil {
		return err
	}
	return shiftClock(seconds)
}
