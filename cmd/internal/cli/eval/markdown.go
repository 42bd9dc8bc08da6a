package eval

import (
	"io"
	"strings"

	"vigie/cmd/internal/cli"
)

// printMarkdown prints a report as it is into a pipe. A terminal gets its tables as tables.
func printMarkdown(env *cli.Env, text string) error {
	if !cli.IsTerminal(env.Out) {
		_, err := io.WriteString(env.Out, text)
		return err
	}
	return env.Emit(nil, func(w io.Writer) { writeMarkdown(w, text) })
}

func writeMarkdown(w io.Writer, text string) {
	isInTable := false
	for line := range strings.Lines(text) {
		isRow := strings.HasPrefix(line, "|")
		var cells []any
		for cell := range strings.SplitSeq(strings.Trim(line, "|\n"), "|") {
			cells = append(cells, strings.TrimSpace(cell))
		}
		switch {
		case !isRow:
			cli.Row(w, line)
		case !isInTable:
			cli.Head(w, cells...)
		case strings.Trim(line, "|-: \n") != "":
			cli.Row(w, cells...)
		}
		isInTable = isRow
	}
}
