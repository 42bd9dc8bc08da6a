package main

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	"go.yaml.in/yaml/v3"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

var writeReference = flag.Bool("write-reference", false, "write docs/reference/commands.md anew")

func listSubcommands(prefix string, parent *cobra.Command) (names []string) {
	for _, cmd := range parent.Commands() {
		switch {
		case cmd.Hidden:
		case cmd.HasSubCommands():
			names = append(names, listSubcommands(prefix+cmd.Name()+" ", cmd)...)
		default:
			names = append(names, "`"+prefix+cmd.Name()+"`")
		}
	}
	return names
}

func writeCommands(page *strings.Builder, root *cobra.Command) {
	page.WriteString("| command | purpose | subcommands |\n|---|---|---|\n")
	for _, cmd := range root.Commands() {
		if !cmd.Hidden {
			fmt.Fprintf(page, "| `%s` | %s | %s |\n", cmd.Name(), cmd.Short, strings.Join(listSubcommands("", cmd), ", "))
		}
	}
}

func listSettings(prefix string, section *yaml.Node) (settings []string) {
	for i := 0; i < len(section.Content); i += 2 {
		switch key, value := prefix+section.Content[i].Value, section.Content[i+1]; {
		case value.Kind == yaml.MappingNode && len(value.Content) > 0:
			settings = append(settings, listSettings(key+".", value)...)
		case value.Value == "":
			settings = append(settings, "`"+key+"`")
		default:
			settings = append(settings, "`"+key+": "+value.Value+"`")
		}
	}
	return settings
}

func TestReferenceListsEveryCommandAndSetting(t *testing.T) {
	const path = "../../docs/reference/commands.md"
	var page strings.Builder
	page.WriteString("# Commands and settings\n\n<!-- Generated: go test ./cmd/vigie -run TestReference -write-reference -->\n\n" +
		"## Commands\n\n`vigie COMMAND --help` explains each, with flags and examples.\n\n")
	writeCommands(&page, root.NewCommand(&cli.Env{Getenv: func(string) string { return "" }}))

	page.WriteString("\n## Settings\n\n`vigie config example` explains each. The values shown are those of that example.\n\n")
	example, err := os.ReadFile("../internal/config/example.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var file yaml.Node
	if err := yaml.Unmarshal(example, &file); err != nil {
		t.Fatal(err)
	}
	for sections, i := file.Content[0].Content, 0; i < len(sections); i += 2 {
		fmt.Fprintf(&page, "- **%s**: %s\n", sections[i].Value, strings.Join(listSettings("", sections[i+1]), ", "))
	}

	if *writeReference {
		if err := os.WriteFile(path, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	committed, err := os.ReadFile(path)
	if diff := cmp.Diff(string(committed), page.String()); err != nil || diff != "" {
		t.Errorf("%s is out of date; run this test with -write-reference: %v\n%s", path, err, diff)
	}
}
