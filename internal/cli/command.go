package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"
	"github.com/spf13/cobra"
)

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
	if near := cmd.SuggestionsFor(args[0]); len(near) > 0 {
		text += fmt.Sprintf("; did you mean %q?", near[0])
	}
	return AsUsage(errors.New(text))
}

// Args makes a breach of rule a usage error that says what the command needs.
func Args(rule cobra.PositionalArgs, need string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := rule(cmd, args); err != nil {
			return Usagef("%s needs %s", cmd.CommandPath(), need)
		}
		return nil
	}
}

// The values that flags accept, as the API contract lists them.
var (
	Purposes      = []string{"border_check", "second_line_check", "investigation", "test"}
	DocumentTypes = []string{"passport", "identity_card", "residence_permit", "visa", "driving_licence", "other"}
)

// OneOf returns a usage error unless value is among the known values of a flag.
func OneOf(flag, value string, known []string) error {
	if slices.Contains(known, value) {
		return nil
	}
	return Usagef("%s: use %s or %s", flag, strings.Join(known[:len(known)-1], ", "), known[len(known)-1])
}

// IdempotencyKey returns a new idempotency key.
func IdempotencyKey() string { return "cli-" + uuid.NewString() }

// NoArgs is the rule of a command that takes no arguments.
var NoArgs = Args(cobra.NoArgs, "no arguments")

// ExactArgs is the rule of a command that takes n arguments, which need describes.
func ExactArgs(n int, need string) cobra.PositionalArgs { return Args(cobra.ExactArgs(n), need) }

// CompleteFlag offers words as the shell's completions for a flag of cmd.
func CompleteFlag(cmd *cobra.Command, flag string, words []string) {
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
}
