package repocheck

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var writeReference = flag.Bool("write-reference", false, "write docs/reference/packages.md anew")

const writeIndexCommand = "go test ./internal/repocheck -run TestPackageIndex -write-reference"

// TestPackageIndexIsCurrent: the index has a row for every package, with the first sentence of its doc.go.
func TestPackageIndexIsCurrent(t *testing.T) {
	const file = "docs/reference/packages.md"
	want := formatPackageIndex(t)
	if *writeReference {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Errorf("%s is out of date: run %s", file, writeIndexCommand)
	}
}

func formatPackageIndex(t *testing.T) string {
	t.Helper()
	_, all := sources(t)
	comments := map[string]string{}
	for _, s := range all {
		if path.Base(s.file) == "doc.go" {
			comments[s.dir] = s.ast.Doc.Text()
		}
	}
	var page strings.Builder
	fmt.Fprintf(&page, "# Index of packages\n\n<!-- Generated: %s -->\n\n", writeIndexCommand)
	page.WriteString("Each row has the first sentence of a package's `doc.go`, and a linked name leads to its design. " +
		"To find a subject, start with [the map](../../ARCHITECTURE.md#map).\n")
	section := ""
	for _, dir := range slices.Sorted(maps.Keys(comments)) {
		if top, _, _ := strings.Cut(dir, "/"); top != section {
			section = top
			fmt.Fprintf(&page, "\n## %s\n\n| package | job |\n|---|---|\n", section)
		}
		name := "`" + dir + "`"
		if _, err := os.Stat(path.Join(dir, "DESIGN.md")); err == nil {
			name = fmt.Sprintf("[%s](../../%s/DESIGN.md)", name, dir)
		}
		fmt.Fprintf(&page, "| %s | %s |\n", name, summarisePackage(path.Base(dir), comments[dir]))
	}
	return page.String()
}

// summarisePackage returns the first sentence of a package comment as a table's cell, without the name that opens it.
func summarisePackage(name, comment string) string {
	paragraph, _, _ := strings.Cut(comment, "\n\n")
	words := strings.Fields(paragraph)
	if len(words) > 2 && (words[0] == "Package" || words[0] == "Command") {
		words = words[2:]
	} else if len(words) > 1 && strings.EqualFold(words[0], name) {
		words = words[1:]
	}
	sentence, _, _ := strings.Cut(strings.Join(words, " "), ". ")
	return strings.ReplaceAll(strings.TrimRight(sentence, ".:"), "|", `\|`)
}
