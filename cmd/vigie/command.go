package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"
	"github.com/spf13/cobra"
)

// group makes a command that only holds subcommands.
func group(use, short, long string, subs ...*cobra.Command) *cobra.Command {
	c := &cobra.Command{
		Use: use, Short: short, Long: long, Args: unknownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	c.AddCommand(subs...)
	return c
}

// unknownCommand refuses any argument of a command that only holds others.
func unknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	text := fmt.Sprintf("there is no command %q in %q", args[0], cmd.CommandPath())
	cmd.SuggestionsMinimumDistance = 2
	if near := cmd.SuggestionsFor(args[0]); len(near) > 0 {
		text += fmt.Sprintf("; did you mean %q?", near[0])
	}
	return asUsage(errors.New(text))
}

// usage wraps a positional-argument rule so that breaking it is a usage error.
func usage(rule cobra.PositionalArgs, need string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := rule(cmd, args); err != nil {
			return usagef("%s needs %s", cmd.CommandPath(), need)
		}
		return nil
	}
}

// The words that flags take, as the API's contract lists them.
var (
	purposes      = []string{"border_check", "second_line_check", "investigation", "test"}
	documentTypes = []string{"passport", "identity_card", "residence_permit", "visa", "driving_licence", "other"}
)

// oneOf refuses a flag's value that is not among the known ones.
func oneOf(flag, value string, known []string) error {
	if slices.Contains(known, value) {
		return nil
	}
	return usagef("%s: use %s or %s", flag, strings.Join(known[:len(known)-1], ", "), known[len(known)-1])
}

// freshKey gives an idempotency key for one request that is sent once.
func freshKey() string { return "cli-" + uuid.NewString() }

// noArgs is the rule of a command that takes no arguments.
var noArgs = usage(cobra.NoArgs, "no arguments")

// exactArgs is the rule of a command that takes n arguments, which need describes.
func exactArgs(n int, need string) cobra.PositionalArgs { return usage(cobra.ExactArgs(n), need) }

// complete offers words as the shell's completions for a flag of cmd.
func complete(cmd *cobra.Command, flag string, words []string) {
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
}
