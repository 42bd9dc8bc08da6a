package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/watchlist/plaintext"
)

// RunFunc is the work of a command.
type RunFunc = func(cmd *cobra.Command, args []string) error

// Group returns a command that only holds subcommands.
func Group(use, short, long string, subs ...*cobra.Command) *cobra.Command {
	c := &cobra.Command{
		Use: use, Short: short, Long: long, Args: NoSubcommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	c.AddCommand(subs...)
	return c
}

// NoSubcommand is the argument rule of a command that only holds subcommands. It suggests the nearest name.
func NoSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	text := fmt.Sprintf("there is no command %q in %q", args[0], cmd.CommandPath())
	cmd.SuggestionsMinimumDistance = 2
	hasNeighbour := len(listNeighbours(cmd, &misfitError{word: args[0]})) > 0
	if near := cmd.SuggestionsFor(args[0]); len(near) > 0 && !hasNeighbour {
		text += fmt.Sprintf("; did you mean %q?", near[0])
	}
	return AsUsage(&misfitError{errors.New(text), args[0]})
}

// Args makes a breach of rule a usage error that says what the command needs.
func Args(rule cobra.PositionalArgs, need string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := rule(cmd, args); err != nil {
			return AsUsage(&misfitError{error: fmt.Errorf("%s needs %s", cmd.CommandPath(), need)})
		}
		return nil
	}
}

// IdempotencyKey returns a new idempotency key.
func IdempotencyKey() string { return "cli-" + uuid.NewString() }

// NoArgs is the rule of a command that takes no arguments.
var NoArgs = Args(cobra.NoArgs, "no arguments")

// ExactArgs is the rule of a command that takes n arguments, which need describes.
func ExactArgs(n int, need string) cobra.PositionalArgs { return Args(cobra.ExactArgs(n), need) }

// SetArgs gives the root of the commands its command line. Before a command runs, it refuses repeated flags, checks the characters of
// each flag that was given, and rewrites those that have a Reader.
func (env *Env) SetArgs(root *cobra.Command, args []string) {
	root.SetArgs(append([]string{}, args...)) // For nil, cobra would take the arguments of the process.
	if len(args) > 0 && (args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd) {
		registerCompletions(root)
		return // The line is unfinished, and nothing of it is run.
	}
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		typed := env.Typed()
		typed.fail(refuseRepeatedFlags(cmd, args))
		cmd.Flags().Visit(typed.rewriteFlag)
		return typed.Err
	}
}

// checkCharacters refuses control characters: some texts, such as the name of a new cluster's authority, are stored without
// passing the API.
func checkCharacters(flag, text string) error {
	if control, place := plaintext.Find(text); place > 0 {
		return Usagef("%s: character %d is the invisible control character %U: remove it, or type the text anew", flag, place, control)
	}
	return nil
}

// addCheck has cmd run a check of its flags before its work, after the checks that were added earlier.
func addCheck(cmd *cobra.Command, check func() error) {
	earlier := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if earlier == nil {
			return check()
		}
		return cmp.Or(earlier(cmd, args), check())
	}
}

// RequireFlags makes cmd end with a usage error if one of the named text flags is empty.
func RequireFlags(cmd *cobra.Command, complaint string, flags ...string) {
	addCheck(cmd, func() error {
		if slices.ContainsFunc(flags, func(flag string) bool { return cmd.Flag(flag).Value.String() == "" }) {
			return Usagef("%s", complaint)
		}
		return nil
	})
}

// AddReasonFlag adds the required flag --reason. complaint is the usage error without it.
func AddReasonFlag(cmd *cobra.Command, reason *string, complaint string) {
	cmd.Flags().StringVar(reason, "reason", "", "why (required)")
	RequireFlags(cmd, complaint, "reason")
}

// AddPageFlags adds --limit and --cursor to a listing. most begins the help of --limit.
func AddPageFlags(cmd *cobra.Command, limit *int, cursor *string, most string) {
	cmd.Flags().IntVar(limit, "limit", 100, most+" to show, 1 to 500")
	cmd.Flags().StringVar(cursor, "cursor", "", "continue where the last page ended")
}

// AddSortFlags adds --sort and --offset to a listing. orders names the values of --sort.
func AddSortFlags(cmd *cobra.Command, sort *string, offset *int, orders string) {
	cmd.Flags().StringVar(sort, "sort", "", "sort by "+orders+"; a leading minus sign reverses the order")
	cmd.Flags().IntVar(offset, "offset", 0, "leave out this many items of a sorted list")
}
