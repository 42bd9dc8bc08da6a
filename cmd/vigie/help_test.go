package main

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

// checkHelp checks the help of a command and of its subcommands, and returns the former.
func checkHelp(t *testing.T, cmd *cobra.Command) string {
	cmd.InitDefaultHelpFlag()
	page := &cli.Page{Screen: cli.Screen{Width: 80}}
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
	return shown
}

func TestEveryHelpFitsATerminal(t *testing.T) { checkHelp(t, root.NewCommand(&cli.Env{})) }

func TestCommonHelpSaysHowToReachANode(t *testing.T) {
	root, r := root.NewCommand(&cli.Env{}), &runner{t: t}
	for _, command := range []string{
		"match name", "match photo", "match mrz", "match document", "hit report", "hit list", "hit show", "hit decide", "hit clear",
		"entry add", "entry list", "entry show", "entry withdraw", "import file", "status", "today", "audit list", "user add", "login", "logout",
	} {
		cmd, rest, err := root.Find(strings.Fields(command))
		if err != nil || len(rest) > 0 {
			t.Fatalf("no command %q: %v", command, err)
		}
		r.has(checkHelp(t, cmd), "Usage:\n  vigie ", "--server")
	}
}
