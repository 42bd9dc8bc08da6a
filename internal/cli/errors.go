package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/cluster/seal"
	"vigie/internal/config"
	"vigie/internal/hint"
)

// The exit codes of every subcommand.
const (
	ExitOK      = 0
	ExitFailure = 1
	ExitUsage   = 2
)

// usageError is a mistake on the command line. The program exits with ExitUsage.
type usageError struct{ err error }

func (e *usageError) Error() string { return e.err.Error() }

func (e *usageError) Unwrap() error { return e.err }

// Usagef returns a formatted error that ends the program with ExitUsage and a pointer to --help.
func Usagef(format string, args ...any) error {
	return &usageError{fmt.Errorf(format, args...)}
}

// exitError is an error with its own exit code.
type exitError struct {
	err  error
	code int
}

func (e *exitError) Error() string { return e.err.Error() }

func (e *exitError) Unwrap() error { return e.err }

// ErrSilent ends the program with ExitFailure and no message. Return it when the output already shows the failure.
var ErrSilent = errors.New("failed")

// masterHint says how a command gets the master key that seals the key files.
const masterHint = "systemd gives it to the service, by LoadCredentialEncrypted= in its unit. For a command:\n" +
	"systemd-run --pty -p User=vigie -p LoadCredentialEncrypted=vigie-master vigie …"

// Exit prints the error with which cmd ended, if any, and returns the exit code.
func (env *Env) Exit(cmd *cobra.Command, err error) int {
	if err == nil {
		return ExitOK
	}
	if errors.Is(err, ErrSilent) {
		return ExitFailure
	}
	fmt.Fprintln(env.Err, "vigie:", err)
	if advice := hint.Of(err); advice != "" {
		fmt.Fprintln(env.Err, advice)
	} else if errors.Is(err, seal.ErrNoMaster) {
		fmt.Fprintln(env.Err, masterHint)
	}
	var usage *usageError
	var problems config.Problems
	switch {
	case errors.As(err, &usage):
		fmt.Fprintf(env.Err, "See '%s --help'.\n", cmd.CommandPath())
		return ExitUsage
	case errors.As(err, &problems):
		return ExitUsage
	}
	var exit *exitError
	if errors.As(err, &exit) {
		return exit.code
	}
	return ExitFailure
}

// WithExitCode makes err end the program with the given exit code.
func WithExitCode(err error, code int) error { return &exitError{err, code} }

// AsUsage marks err as a mistake on the command line.
func AsUsage(err error) error { return &usageError{err} }
