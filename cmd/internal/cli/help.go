package cli

import (
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// FitHelp lays the help of root and of its subcommands out for a terminal. A pipe gets cobra's own layout.
func (env *Env) FitHelp(root *cobra.Command) {
	plain := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		screen, ok := DetectScreen(env.Out, env.Getenv)
		if !ok {
			plain(cmd, args)
			return
		}
		page := &Page{Screen: screen}
		WriteHelp(page, cmd)
		_, _ = io.WriteString(env.Out, page.Render())
	})
}

// WriteHelp fills a page with the help of cmd.
func WriteHelp(w *Page, cmd *cobra.Command) {
	writeDescription(w, cmp.Or(cmd.Long, cmd.Short))
	writeHeading(w, "Usage:")
	Row(w, "  "+cmd.UseLine())
	if cmd.HasAvailableSubCommands() {
		Row(w, "  "+cmd.CommandPath()+" [command]")
	}
	if len(cmd.Aliases) > 0 {
		writeHeading(w, "Aliases:")
		Row(w, "  "+cmd.NameAndAliases())
	}
	if cmd.HasExample() {
		writeHeading(w, "Examples:")
		writeExamples(w, cmd.Example)
	}
	ungrouped := "Commands:"
	for _, group := range cmd.Groups() {
		writeCommands(w, group.Title, cmd, group.ID)
		ungrouped = "Other commands:"
	}
	writeCommands(w, ungrouped, cmd, "")
	writeFlags(w, "Flags:", cmd.LocalFlags())
	writeFlags(w, "Global Flags:", cmd.InheritedFlags())
	if cmd.HasAvailableSubCommands() {
		Row(w, "")
		Rowf(w, "'%s COMMAND --help' says more.", cmd.CommandPath())
	}
}

func writeHeading(w io.Writer, title string) {
	Row(w, "")
	Highlight(w, Strong, title)
}

var (
	// definition matches a line that has a term and, after two spaces or more, its meaning.
	definition = regexp.MustCompile(`(?s)^( *\S.*?)  +(\S.*)$`)
	listItem   = regexp.MustCompile(`^(-|\d\.) `)
	// continuedLine matches the break before a line that goes on from a command.
	continuedLine = regexp.MustCompile(` *\\\n *`)
)

// splitDescription returns the lines of a description. A line that is aligned with the meaning above it belongs to that meaning.
func splitDescription(text string) (lines []string) {
	meaningColumn := -1
	for line := range strings.SplitSeq(continuedLine.ReplaceAllString(strings.TrimSpace(text), " "), "\n") {
		rest := strings.TrimLeft(line, " ")
		isAligned := len(line)-len(rest) == meaningColumn
		switch term := definition.FindStringSubmatch(line); {
		case isAligned && strings.HasPrefix(rest, "vigie "):
			lines[len(lines)-1] += "\n" + rest
		case isAligned:
			lines[len(lines)-1] += " " + rest
		case term != nil:
			meaningColumn = MeasureText(line) - MeasureText(term[2])
			lines = append(lines, line)
		default:
			meaningColumn = -1
			lines = append(lines, line)
		}
	}
	return lines
}

// writeDescription undoes the line breaks of a command's description, so that the page can make its own.
func writeDescription(w *Page, text string) {
	var paragraph []string
	endParagraph := func() {
		if len(paragraph) > 0 {
			Lines(w, w.Wrap("", "", strings.Join(paragraph, " "))...)
		}
		paragraph = nil
	}
	for _, line := range splitDescription(text) {
		switch term := definition.FindStringSubmatch(line); {
		case term != nil && term[2][0] == '#': // A comment in a file stays a comment when it is pasted.
			endParagraph()
			writeExamples(w, term[1]+"  "+term[2])
		case term != nil:
			endParagraph()
			Row(w, term[1], term[2])
		case line == "" || line[0] == ' ' || listItem.MatchString(line):
			endParagraph()
			Row(w, line)
		default:
			paragraph = append(paragraph, line)
		}
	}
	endParagraph()
}

// writeExamples writes commands so that they can be pasted. The comment of a long command goes above it.
func writeExamples(w *Page, examples string) {
	for line := range strings.SplitSeq(continuedLine.ReplaceAllString(examples, " "), "\n") {
		if MeasureText(line) <= w.Width {
			Row(w, line)
			continue
		}
		command, comment, ok := strings.Cut(line, " # ")
		indent := strings.TrimSuffix(line, strings.TrimLeft(line, " "))
		if ok {
			Lines(w, w.Wrap(indent+"# ", indent+"# ", comment)...)
		}
		Lines(w, w.WrapCommand(indent, strings.TrimSpace(command))...)
	}
}

func writeCommands(w io.Writer, title string, parent *cobra.Command, group string) {
	isOutside := func(c *cobra.Command) bool { return c.GroupID != group || !c.IsAvailableCommand() }
	for i, c := range slices.DeleteFunc(slices.Clone(parent.Commands()), isOutside) {
		if i == 0 {
			writeHeading(w, title)
		}
		Row(w, "  "+c.Name(), c.Short)
	}
}

func writeFlags(w io.Writer, title string, flags *pflag.FlagSet) {
	if !flags.HasAvailableFlags() {
		return
	}
	writeHeading(w, title)
	for line := range strings.Lines(flags.FlagUsages()) {
		line = strings.TrimSpace(line)
		if flag := definition.FindStringSubmatch(line); flag != nil {
			Row(w, "  "+flag[1], flag[2])
		} else {
			Row(w, "", line)
		}
	}
}
