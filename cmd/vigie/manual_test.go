package main

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

var (
	repository = os.DirFS("../..")

	codeBlock    = regexp.MustCompile("(?s)```(\\w*)\n(.*?)```")
	codeSpan     = regexp.MustCompile("`([^`]+)`")
	pageLink     = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	pageHeading  = regexp.MustCompile(`(?m)^#+ (.*)`)
	notInAnchor  = regexp.MustCompile(`[^\pL\pN_ -]`)
	quotedText   = regexp.MustCompile(`'[^'\n]*'|"[^"\n]*"`)
	commandEnd   = regexp.MustCompile(`#.*|[\n|;&]`)
	commandStart = regexp.MustCompile(`^\s*(?:sudo |\w+=\S* )*(?:bin/)?`)
	literalWord  = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)
)

func readText(t *testing.T, name string) string {
	t.Helper()
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// readMatching returns the texts of the source files whose path matches a pattern.
func readMatching(t *testing.T, pattern string) map[string]string {
	t.Helper()
	wanted := regexp.MustCompile(pattern)
	notSource := regexp.MustCompile(`^(var|bin|benchmarks/out|\..+)$|/(node_modules|dist)$`)
	texts := map[string]string{}
	err := fs.WalkDir(repository, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && notSource.MatchString(name):
			return fs.SkipDir
		case entry.Type().IsRegular() && wanted.MatchString(name):
			texts[name] = readText(t, name)
		}
		return nil
	})
	if err != nil || len(texts) == 0 {
		t.Fatalf("%d files match %s: %v", len(texts), pattern, err)
	}
	return texts
}

// listLinks returns the targets of a page's links within the repository, as paths from its root.
func listLinks(page, text string) (targets []string) {
	prose := codeSpan.ReplaceAllString(codeBlock.ReplaceAllString(text, ""), "")
	for _, link := range pageLink.FindAllStringSubmatch(prose, -1) {
		if target := link[1]; strings.HasPrefix(target, "#") {
			targets = append(targets, page+target)
		} else if !strings.Contains(target, "://") {
			targets = append(targets, path.Join(path.Dir(page), target))
		}
	}
	return targets
}

// checkTarget checks that a file exists, and that it has a heading for the anchor, if there is one.
func checkTarget(target string) error {
	name, anchor, hasAnchor := strings.Cut(target, "#")
	if !hasAnchor {
		_, err := fs.Stat(repository, name)
		return err
	}
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		return err
	}
	for _, heading := range pageHeading.FindAllStringSubmatch(codeBlock.ReplaceAllString(string(text), ""), -1) {
		title := strings.ToLower(pageLink.ReplaceAllString(heading[1], ""))
		if strings.ReplaceAll(notInAnchor.ReplaceAllString(title, ""), " ", "-") == anchor {
			return nil
		}
	}
	return fmt.Errorf("%s has no heading for #%s", name, anchor)
}

// listCalls returns the words of each command in a page's shell blocks and code spans. A quoted text becomes the word TEXT.
func listCalls(text string) (calls [][]string) {
	var scripts []string
	for _, block := range codeBlock.FindAllStringSubmatch(text, -1) {
		if language := block[1]; language == "sh" || language == "" {
			scripts = append(scripts, strings.ReplaceAll(block[2], "\\\n", ""))
		}
	}
	for _, span := range codeSpan.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		scripts = append(scripts, span[1])
	}
	for _, line := range commandEnd.Split(quotedText.ReplaceAllString(strings.Join(scripts, "\n"), "TEXT"), -1) {
		if words := strings.Fields(commandStart.ReplaceAllString(line, "")); len(words) > 0 {
			calls = append(calls, words)
		}
	}
	return calls
}

// callChecker knows the commands and flags of vigie, the flags of vigie-run and the targets of make.
type callChecker struct {
	root    *cobra.Command
	wrapper string
	targets []string
}

func newCallChecker(t *testing.T) callChecker {
	c := callChecker{root: root.NewCommand(&cli.Env{}), wrapper: readText(t, "packaging/vigie-run")}
	rule := regexp.MustCompile(`(?m)^([a-z][^:=\n]*):(?:[^=]|$)`)
	for _, text := range readMatching(t, `^Makefile$|\.mk$`) {
		for _, found := range rule.FindAllStringSubmatch(text, -1) {
			c.targets = append(c.targets, strings.Fields(found[1])...)
		}
	}
	return c
}

func (c callChecker) checkCall(words []string) error {
	switch program, args := words[0], words[1:]; program {
	case "make":
		for _, arg := range args {
			if literalWord.MatchString(arg) && !slices.Contains(c.targets, arg) {
				return fmt.Errorf("make has no target %s", arg)
			}
		}
	case "vigie-run":
		if len(args) > 0 && strings.Contains(c.wrapper, "\n"+args[0]+")") {
			args = args[1:]
		}
		return c.checkArguments(args)
	case "vigie":
		return c.checkArguments(args)
	}
	return nil
}

func (c callChecker) checkArguments(args []string) error {
	cmd, rest, err := c.root.Find(args)
	if err != nil {
		return err
	}
	if cmd.HasSubCommands() && len(rest) > 0 && literalWord.MatchString(rest[0]) {
		return fmt.Errorf("%s has no command %s", cmd.CommandPath(), rest[0])
	}
	// In "vigie match … --flag", the dots stand for a subcommand.
	isOpen := slices.Contains(rest, "…")
	for _, arg := range rest {
		if strings.HasPrefix(arg, "--") && !hasFlag(cmd, arg, isOpen) {
			return fmt.Errorf("%s has no flag %s", cmd.CommandPath(), arg)
		}
	}
	return nil
}

func hasFlag(cmd *cobra.Command, arg string, withSubcommands bool) bool {
	name, _, _ := strings.Cut(strings.TrimPrefix(arg, "--"), "=")
	if name == "help" || cmd.Flag(name) != nil {
		return true
	}
	return withSubcommands && slices.ContainsFunc(cmd.Commands(), func(sub *cobra.Command) bool { return hasFlag(sub, arg, true) })
}

func (c callChecker) checkPage(page, text string) (faults []error) {
	for _, target := range listLinks(page, text) {
		if err := checkTarget(target); err != nil {
			faults = append(faults, err)
		}
	}
	// In these folders, a flag that stands alone is one of vigie's.
	isManual := strings.HasPrefix(page, "docs/guide/") || strings.HasPrefix(page, "docs/reference/")
	for _, words := range listCalls(text) {
		if isManual && strings.HasPrefix(words[0], "--") {
			words = append([]string{"vigie", "…"}, words...)
		}
		if err := c.checkCall(words); err != nil {
			faults = append(faults, err)
		}
	}
	return faults
}

func TestManualHasOnlyRealLinksAndCommands(t *testing.T) {
	checker := newCallChecker(t)
	for page, text := range readMatching(t, `\.md$`) {
		for _, fault := range checker.checkPage(page, text) {
			t.Errorf("%s: %v", page, fault)
		}
	}
}

func TestManualFaultsAreFound(t *testing.T) {
	checker := newCallChecker(t)
	for _, text := range []string{
		"[a](gone.md)", "[a](#gone)", "[a](country.md#office)", "`vigie gone`", "`vigie user gone`", "`vigie status --dry-run`",
		"`--gone`", "`vigie-run --gone`", "`vigie-run --start init --gone`", "`A=b make gone`",
		"1. Run:\n   ```sh\n   true | vigie export --reason 'a # b' \\\n     --gone\n   ```",
	} {
		if faults := checker.checkPage("docs/guide/api.md", text); len(faults) != 1 {
			t.Errorf("%q gives %v, want one fault", text, faults)
		}
	}
}

func TestManualHasThePagesThatCodeNames(t *testing.T) {
	mention := regexp.MustCompile(`docs/[\w/-]+\.md(#[\w-]+)?`)
	for file, text := range readMatching(t, `\.(go|ts|svelte|yaml|json|mk|sh)$|^Makefile$|^packaging/`) {
		for _, target := range mention.FindAllString(text, -1) {
			if err := checkTarget(target); err != nil {
				t.Errorf("%s: %v", file, err)
			}
		}
	}
}

func TestManualIsWithinTwoLinksOfTheReadme(t *testing.T) {
	pages := readMatching(t, `\.md$`)
	reached := map[string]bool{}
	for _, first := range listLinks("README.md", pages["README.md"]) {
		page, _, _ := strings.Cut(first, "#")
		for _, target := range append(listLinks(page, pages[page]), first) {
			file, _, _ := strings.Cut(target, "#")
			reached[target] = true
			reached[file] = true
		}
	}
	wanted := []string{
		"docs/guide/edge-posts.md#add-a-crossing", "docs/guide/accounts.md#dismiss-an-officer",
		"docs/guide/lists.md#import-next-months-list", "docs/guide/oversight.md#make-a-court-file",
		"docs/guide/runbook.md#restore-a-backup", "docs/guide/api.md#search-from-a-program",
	}
	for page := range readMatching(t, `^docs/(guide|reference)/.*\.md$`) {
		wanted = append(wanted, page)
	}
	for _, target := range wanted {
		if !reached[target] {
			t.Errorf("%s is not within two links of the README", target)
		}
	}
}

// The end-to-end tests type the English runbook, and so prove the French one too.
func TestManualHasTheSameRunbookInFrench(t *testing.T) {
	listSteps := func(page string) [][]string {
		return listCalls(strings.Join(codeBlock.FindAllString(readText(t, page), -1), "\n"))
	}
	if diff := cmp.Diff(listSteps("docs/guide/runbook.md"), listSteps("docs/guide/fr/urgences.md")); diff != "" {
		t.Error(diff)
	}
}
