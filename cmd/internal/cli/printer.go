package cli

import (
	"io"

	"vigie/watchlist"
)

// Printer writes rows in one language. It translates labels and formats, and never the values, which are people's own texts.
type Printer struct {
	io.Writer
	Language
	// isShort leaves the figures and codes out of leads.
	isShort bool
}

func (env *Env) newPrinter(w io.Writer) *Printer {
	return &Printer{Writer: w, Language: env.Language(), isShort: findPage(w) != nil && !env.Explain}
}

// Print is Emit for a command that is translated.
func (env *Env) Print(v any, table func(w *Printer)) error {
	return env.Emit(v, func(w io.Writer) { table(env.newPrinter(w)) })
}

// Tell is Note for a command that is translated.
func (env *Env) Tell(format string, args ...any) {
	env.Note("%s", Printable(env.Language().Text(format, args...)))
}

// Rowf writes a row of one formatted cell.
func (p *Printer) Rowf(format string, args ...any) { Row(p, p.Text(format, args...)) }

// Field writes a row of a label and its values.
func (p *Printer) Field(label string, values ...any) {
	Row(p, append([]any{p.Word(label)}, values...)...)
}

// OptionalField is Field for a value that is left out when it is empty.
func (p *Printer) OptionalField(label, value string) { OptionalField(p, p.Word(label), value) }

// IsOnTerminal reports whether a person reads the table. A pipe must get the lines that earlier releases printed, and no others.
func (p *Printer) IsOnTerminal() bool { return findPage(p.Writer) != nil }

// Fieldf writes a row of a label and a formatted value.
func (p *Printer) Fieldf(label, format string, args ...any) { p.Field(label, p.Text(format, args...)) }

// Head writes the headings of a table.
func (p *Printer) Head(labels ...string) {
	Head(p, watchlist.Map(labels, func(label string) any { return p.Word(label) })...)
}

// TotalRow says how many items a sorted list has, if the page does not show all. total is nil for another list.
func TotalRow(w io.Writer, shown int, total *int) {
	if total != nil && *total > shown {
		Rowf(w, "%d of %d are shown: see the others with --offset.", shown, *total)
	}
}
