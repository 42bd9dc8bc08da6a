package main

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/terminal"
)

func checkHelp(t *testing.T, cmd *cobra.Command) {
	page := &terminal.Page{Screen: terminal.Screen{Width: 80}}
	cli.WriteHelp(page, cmd)
	shown := page.Render()
	for line := range strings.SplitSeq(shown, "\n") {
		if utf8.RuneCountInString(line) > page.Width {
			t.Errorf("%s: too wide: %s", cmd.CommandPath(), line)
		}
	}
	for word := range strings.FieldsSeq(cmd.Long + " " + cmd.Example + " " + cmd.Flags().FlagUsages()) {
		if word != `\` && !strings.Contains(shown, word) {
			t.Errorf("%s: the help has lost %q", cmd.CommandPath(), word)
		}
	}
	for _, sub := range cmd.Commands() {
		checkHelp(t, sub)
	}
}

func TestEveryHelpFitsATerminal(t *testing.T) { checkHelp(t, rootCommand(&cli.Env{})) }
