package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/cluster/store/seal"
	"vigie/internal/hint"
	"vigie/node/config"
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

// FailIf returns ErrSilent if the output has shown a failure. Any other error of the command, err, goes first.
func FailIf(failed bool, err error) error {
	if err == nil && failed {
		return ErrSilent
	}
	return err
}

// masterHint says how a command gets the master key that seals the key files.
const masterHint = "systemd gives it to the service, by LoadCredentialEncrypted= in its unit.\n" +
	"For a command, as root: vigie-run COMMAND …, or without the package\n" +
	"systemd-run --pty -p User=vigie -p LoadCredentialEncrypted=vigie-master vigie …\n" +
	"A container needs the secret of its first start at /run/secrets/vigie-master."

// Exit prints the error with which cmd ended, if any, and returns the exit code.
func (env *Env) Exit(cmd *cobra.Command, err error) int {
	env.progress.wipe()()
	if err == nil {
		return ExitOK
	}
	code := ExitFailure
	if exit, ok := errors.AsType[*exitError](err); ok {
		code = exit.code
	}
	if errors.Is(err, ErrSilent) {
		return code
	}
	l := env.Language()
	text, ok := describeFailure(l, err)
	if !ok || !isTranslated(cmd) {
		l = English
		text, _ = describeFailure(l, err)
	}
	env.Err = config.AddPriorities(env.Err)
	env.Note("vigie: %s", text)
	env.tellNeighbours(l, cmd, err)
	switch {
	case errors.As(err, new(*usageError)):
		env.Note("%s", l.Text("See '%s --help'.", cmd.CommandPath()))
		return ExitUsage
	case errors.As(err, new(config.Problems)):
		return ExitUsage
	}
	return code
}

// describeFailure words an error and its hint, and reports whether all of that has a translation.
func describeFailure(l Language, err error) (string, bool) {
	text, ok := l.Sentence(err.Error())
	if refused, is := errors.AsType[*ProblemError](err); is && refused.Error() == err.Error() {
		text, ok = refused.describe(l)
	}
	advice := hint.Of(err)
	if advice == "" && errors.Is(err, seal.ErrNoMaster) {
		advice = masterHint
	}
	if advice == "" {
		return text, ok
	}
	advice, known := l.Sentence(advice)
	return text + "\n" + advice, ok && known
}

// WithExitCode makes err end the program with the given exit code.
func WithExitCode(err error, code int) error { return &exitError{err, code} }

// AsUsage marks err as a mistake on the command line.
func AsUsage(err error) error { return &usageError{err} }

// DescribeCause words an error that stands within a translated sentence. Without a translation, a refusal is told by its code.
func (l Language) DescribeCause(err error) string {
	if text, ok := describeFailure(l, err); ok {
		return text
	}
	return cmp.Or(ProblemCode(err), err.Error())
}
