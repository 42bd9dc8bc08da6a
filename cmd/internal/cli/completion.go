package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// completionsKey names the annotation of a flag that holds its completions.
const completionsKey = "completions"

// CompleteFlag offers words as the shell's completions for a flag of cmd.
func CompleteFlag(cmd *cobra.Command, flag string, words []string) {
	_ = cmd.Flags().SetAnnotation(flag, completionsKey, words)
}

// registerCompletions tells cobra the completions of cmd and of all commands below it. It is called only when a shell asks, because cobra
// then keeps the whole tree for as long as the process lives.
func registerCompletions(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if words, has := flag.Annotations[completionsKey]; has {
			_ = cmd.RegisterFlagCompletionFunc(flag.Name, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
		}
	})
	for _, below := range cmd.Commands() {
		registerCompletions(below)
	}
}
