package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/cluster/seal"
	"vigie/internal/config"
)

// The exit codes of every subcommand.
const (
	exitOK      = 0
	exitFailure = 1
	exitUsage   = 2
)

// usageError is a wrong command line: exit code 2.
type usageError struct{ err error }

func (e *usageError) Error() string { return e.err.Error() }

func (e *usageError) Unwrap() error { return e.err }

func usagef(format string, args ...any) error {
	return &usageError{fmt.Errorf(format, args...)}
}

// exitError is an error with an exit code of its own.
type exitError struct {
	err  error
	code int
}

func (e *exitError) Error() string { return e.err.Error() }

func (e *exitError) Unwrap() error { return e.err }

// errQuiet ends with exit code 1 when everything has been said already.
var errQuiet = errors.New("failed")

// masterHint says how a command comes by the master key of the key files.
const masterHint = "systemd gives it to the service, by LoadCredentialEncrypted= in its unit. For a command:\nsystemd-run --pty -p User=vigie -p LoadCredentialEncrypted=vigie-master vigie …"

// report prints the error with which cmd ended, if any, and returns the exit code.
func (p *program) report(cmd *cobra.Command, err error) int {
	if err == nil {
		return exitOK
	}
	if errors.Is(err, errQuiet) {
		return exitFailure
	}
	fmt.Fprintln(p.err, "vigie:", err)
	if advice := hintOf(err); advice != "" {
		fmt.Fprintln(p.err, advice)
	} else if errors.Is(err, seal.ErrNoMaster) {
		fmt.Fprintln(p.err, masterHint)
	}
	var usage *usageError
	var problems config.Problems
	switch {
	case errors.As(err, &usage):
		fmt.Fprintf(p.err, "See '%s --help'.\n", cmd.CommandPath())
		return exitUsage
	case errors.As(err, &problems):
		return exitUsage
	}
	var exit *exitError
	if errors.As(err, &exit) {
		return exit.code
	}
	return exitFailure
}

// withExitCode makes err end the program with the given exit code.
func withExitCode(err error, code int) error { return &exitError{err, code} }

// asUsage marks err as a mistake on the command line.
func asUsage(err error) error { return &usageError{err} }
