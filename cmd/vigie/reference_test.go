package main

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	compare "github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v3"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
	"vigie/node/config"
)

var writeReference = flag.Bool("write-reference", false, "write docs/reference/commands.md anew")

// sharedFlags are those of many commands. The page explains them once, with the words of 'vigie doctor'.
var sharedFlags = []string{"server", "ca", "key", "token", "context", "timeout", "config", "json", "lang"}

// escape keeps a text from being read as Markdown or HTML.
var escape = strings.NewReplacer("|", `\|`, "<", `\<`, "*", `\*`, "\n", " ").Replace

func writeFlag(page *strings.Builder, f *pflag.Flag) {
	value, meaning := pflag.UnquoteUsage(f)
	if !slices.Contains([]string{"", "0", "0s", "false", "[]"}, f.DefValue) {
		meaning += " (default " + f.DefValue + ")"
	}
	fmt.Fprintf(page, "| `--%s` | %s | %s |\n", f.Name, value, escape(meaning))
}

const flagsHead = "\n| flag | value | meaning |\n|---|---|---|\n"

// writeCommand writes a command and those below it. shared is a command with all of sharedFlags.
func writeCommand(page *strings.Builder, cmd, shared *cobra.Command) {
	if cmd.Hidden {
		return
	}
	if cmd.HasParent() {
		fmt.Fprintf(page, "\n### %s\n\n%s.\n", cmd.CommandPath(), escape(cmd.Short))
	}
	if cmd.HasParent() && !cmd.HasSubCommands() {
		fmt.Fprintf(page, "\n```text\n%s\n```\n", strings.TrimSpace(cmd.UseLine()+"\n\n"+cmd.Long))
	}
	head := flagsHead
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		isShared := slices.Contains(sharedFlags, f.Name) && f.Usage == shared.Flag(f.Name).Usage
		if !f.Hidden && !isShared {
			page.WriteString(head)
			head = ""
			writeFlag(page, f)
		}
	})
	for _, sub := range cmd.Commands() {
		writeCommand(page, sub, shared)
	}
}

// writeSettings writes a row for each setting. One without a comment shares that of the row above.
func writeSettings(page *strings.Builder, prefix string, section *yaml.Node) {
	for i := 0; i < len(section.Content); i += 2 {
		key, value := section.Content[i], section.Content[i+1]
		meaning := escape(readComment(key))
		if value.Kind == yaml.MappingNode && len(value.Content) > 0 {
			if meaning != "" {
				fmt.Fprintf(page, "| **%s** | | %s |\n", prefix+key.Value, meaning)
			}
			writeSettings(page, prefix+key.Value+".", value)
			continue
		}
		shown, _ := yaml.Marshal(&yaml.Node{Kind: value.Kind, Style: value.Style, Value: value.Value, Content: value.Content})
		fmt.Fprintf(page, "| `%s` | `%s` | %s |\n", prefix+key.Value, bytes.TrimSpace(shown), cmp.Or(meaning, "See the row above."))
	}
}

func readComment(key *yaml.Node) string {
	var words []string
	for line := range strings.Lines(key.HeadComment) {
		words = append(words, strings.Fields(strings.TrimPrefix(line, "#"))...)
	}
	return strings.Join(words, " ")
}

func TestReferenceListsEveryCommandAndSetting(t *testing.T) {
	const path = "../../docs/reference/commands.md"
	var page strings.Builder
	page.WriteString("# Commands and settings\n\n<!-- Generated: go test ./cmd/vigie -run TestReference -write-reference -->\n\n" +
		"The [settings](#settings) follow the commands. `vigie COMMAND --help` also gives examples.\n\n" +
		"## Commands\n\nThose that need a node or its configuration share these flags:\n" + flagsHead)
	program := root.NewCommand(&cli.Env{Getenv: func(string) string { return "" }})
	doctor, _, err := program.Find([]string{"doctor"})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range sharedFlags {
		writeFlag(&page, doctor.Flag(name))
	}
	writeCommand(&page, program, doctor)

	page.WriteString("\n## Settings\n\n`vigie config example` prints these as a file.\n\n| setting | value | meaning |\n|---|---|---|\n")
	example, err := config.Example(nil)
	if err != nil {
		t.Fatal(err)
	}
	var file yaml.Node
	if err := yaml.Unmarshal(example, &file); err != nil {
		t.Fatal(err)
	}
	writeSettings(&page, "", file.Content[0])

	if *writeReference {
		if err := os.WriteFile(path, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	committed, err := os.ReadFile(path)
	if diff := compare.Diff(string(committed), page.String()); err != nil || diff != "" {
		t.Errorf("%s is out of date; run this test with -write-reference: %v\n%s", path, err, diff)
	}
}
