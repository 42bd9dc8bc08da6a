package cli

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"vigie/watchlist/plaintext"
)

// Emit prints v as JSON under --json. Otherwise it prints what table writes, with aligned columns and within a terminal's width.
func (env *Env) Emit(v any, table func(w io.Writer)) error {
	if env.JSON {
		return env.EmitJSON(v)
	}
	env.progress.wipe()()
	if screen, ok := DetectScreen(env.Out, env.Getenv); ok {
		return writePage(env.Out, screen, table)
	}
	// The table's writer sends each cell by itself, which would be a system call each.
	out := bufio.NewWriter(env.Out)
	w := tabwriter.NewWriter(neutralWriter{out}, 0, 4, 2, ' ', 0)
	table(w)
	if err := w.Flush(); err != nil {
		return err
	}
	return out.Flush()
}

func writePage(out io.Writer, screen Screen, table func(w io.Writer)) error {
	page := &Page{Screen: screen}
	table(page)
	_, err := io.WriteString(out, page.Render())
	return err
}

// findPage returns the page that w fills, or nil if w does not lead to a terminal.
func findPage(w io.Writer) *Page {
	if p, ok := w.(*Printer); ok {
		return findPage(p.Writer)
	}
	page, _ := w.(*Page)
	return page
}

// IsPiped reports whether the writer that Emit has given leads to a pipe or a file, and not to a terminal.
func IsPiped(w io.Writer) bool { return findPage(w) == nil }

// ChooseLabel returns a heading, label or marker that was renamed after its release. Scripts may look for it, so a pipe gets the old one.
func ChooseLabel(w io.Writer, present, released string) string {
	if IsPiped(w) {
		return released
	}
	return present
}

// Fit returns text without control characters, and within the width of w if w is a terminal.
func (env *Env) Fit(w io.Writer, text string) string {
	text = plaintext.Neutralise(text)
	if screen, ok := DetectScreen(w, env.Getenv); ok {
		return screen.Fit(text)
	}
	return text
}

// EmitJSON prints v as indented JSON.
func (env *Env) EmitJSON(v any) error {
	enc := plaintext.NewJSONEncoder(env.Out)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// Row writes one row of a table. A cell of several lines goes on in its column, and no stored text can control the terminal.
func Row(w io.Writer, cells ...any) { Highlight(w, Plain, cells...) }

// Head writes the headings of a table. Each row of the table must have as many cells.
func Head(w io.Writer, labels ...any) {
	if page := findPage(w); page != nil {
		page.AddHead(formatCells(labels)...)
	} else {
		Row(w, labels...)
	}
}

func formatCells(cells []any) []string {
	texts := make([]string, len(cells))
	for i, c := range cells {
		text := strings.TrimRight(cleanText(fmt.Sprint(c)), "\n")
		// Where a cell begins the line, or is indented, its further lines must not pass for rows of their own.
		if indent := len(text) - len(strings.TrimLeft(text, " ")); i == 0 || indent > 0 {
			text = strings.ReplaceAll(text, "\n", "\n"+strings.Repeat(" ", min(indent, 4)+4))
		}
		texts[i] = text
	}
	return texts
}

// Highlight is Row with a style, which only a terminal shows.
func Highlight(w io.Writer, style Style, cells ...any) {
	texts := formatCells(cells)
	if page := findPage(w); page != nil {
		page.AddRow(style, texts...)
		return
	}
	rows := [][]string{make([]string, len(cells))}
	for i, text := range texts {
		for n, line := range strings.Split(text, "\n") {
			if n == len(rows) {
				rows = append(rows, make([]string, len(cells)))
			}
			rows[n][i] = line
		}
	}
	for _, row := range rows {
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
}

// layoutCharacters would shift or reorder the columns of a table: the tab and the direction marks.
var layoutCharacters = strings.NewReplacer("\t", " ", "\u200e", "", "\u200f", "", "\u061c", "")

func cleanText(s string) string { return layoutCharacters.Replace(plaintext.Neutralise(s)) }

// Printable returns s as one line that can't control the terminal. It shows a line break as ↵.
func Printable(s string) string { return strings.ReplaceAll(cleanText(s), "\n", " ↵ ") }

// neutralWriter neutralises control characters, also in what a table writes without Row. It must be given whole characters.
type neutralWriter struct{ to io.Writer }

func (w neutralWriter) Write(b []byte) (int, error) {
	if _, err := io.WriteString(w.to, plaintext.Neutralise(string(b))); err != nil {
		return 0, err
	}
	return len(b), nil
}

// nextPage returns the command line that continues cmd's listing at place. It leaves credentials out, because people
// copy printed lines elsewhere.
func nextPage(cmd *cobra.Command, flag, place string) string {
	words := []string{cmd.CommandPath()}
	for _, arg := range cmd.Flags().Args() {
		words = append(words, ShellQuote(arg))
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		switch value := f.Value.String(); {
		case f.Name == flag || f.Name == "key" || f.Name == "token": // Credentials, from WithLinkFlags.
		case f.NoOptDefVal == value:
			words = append(words, "--"+f.Name)
		case f.NoOptDefVal != "":
			words = append(words, "--"+f.Name+"="+value)
		default:
			words = append(words, "--"+f.Name, ShellQuote(value))
		}
	})
	return strings.Join(append(words, "--"+flag, ShellQuote(place)), " ")
}

// Say prints the one-line result of a command, as a JSON object under --json.
func (env *Env) Say(format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	if env.JSON {
		return env.EmitJSON(struct {
			Done string `json:"done"`
		}{text})
	}
	defer env.progress.wipe()()
	_, err := fmt.Fprintln(env.Out, env.Fit(env.Out, Printable(text)))
	return err
}

// Note prints one line on standard error.
func (env *Env) Note(format string, args ...any) {
	defer env.progress.wipe()()
	fmt.Fprintln(env.Err, env.Fit(env.Err, fmt.Sprintf(format, args...)))
}

// IsTerminal reports whether w is a terminal.
func IsTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Dash returns s, or "-" for an empty cell.
func Dash(s string) string { return cmp.Or(s, "-") }

// FormatMillis is FormatTime for Unix milliseconds. It returns "-" for 0.
func FormatMillis(ms int64) string {
	if ms == 0 {
		return "-"
	}
	return FormatTime(time.UnixMilli(ms))
}

// FormatDate formats the day of t in UTC. It returns "-" for the zero time.
func FormatDate(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format(time.DateOnly)
}

var plainWord = regexp.MustCompile(`^[\w/.:=@%+,-]+$`)

// ShellQuote quotes a word for a POSIX shell if the word needs quoting.
func ShellQuote(s string) string {
	if plainWord.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// FormatDuration formats a duration for people, in the largest unit that fits.
func FormatDuration(d time.Duration) string {
	switch {
	case d < 10*time.Second:
		return fmt.Sprintf("%.1f s", d.Seconds())
	case d < 2*time.Minute:
		return fmt.Sprintf("%.0f s", d.Seconds())
	case d < 2*time.Hour:
		return fmt.Sprintf("%.0f min", d.Minutes())
	case d < 48*time.Hour:
		return fmt.Sprintf("%.0f h", d.Hours())
	case d >= unknownAge:
		return "unknown"
	}
	return fmt.Sprintf("%.0f days", d.Hours()/24)
}

// DescribeListAge says how old a copy of a list is, or that the node cannot tell.
func DescribeListAge(ms int64) string {
	if age := time.Duration(ms) * time.Millisecond; age < unknownAge {
		return FormatDuration(age) + " old"
	}
	return "age unknown"
}

// unknownAge is the lowest age that a node reports for a list that has never been current.
const unknownAge = 50 * 365 * 24 * time.Hour

func (l Language) formatAge(ms int64) string {
	switch {
	case ms < 1000:
		return fmt.Sprintf("%d ms", ms)
	case ms < 120_000:
		return fmt.Sprintf("%.1f s", float64(ms)/1000)
	}
	return l.Duration(time.Duration(ms) * time.Millisecond)
}

// Join joins words with commas.
func Join[T ~string](words []T) string { return Words(English, words) }

// Rowf writes a row of one formatted cell.
func Rowf(w io.Writer, format string, args ...any) { Row(w, fmt.Sprintf(format, args...)) }

// Fieldf writes a row of a label and a formatted value.
func Fieldf(w io.Writer, label, format string, args ...any) {
	Row(w, label, fmt.Sprintf(format, args...))
}

// OptionalField writes a row of a label and a value, unless the value is empty.
func OptionalField(w io.Writer, label, value string) {
	if value != "" {
		Row(w, label, value)
	}
}

// FieldEach writes a row with the label for each value.
func FieldEach(w io.Writer, label string, values []string) {
	for _, value := range values {
		Row(w, label, value)
	}
}

// Lines writes each line that is not empty as a row.
func Lines(w io.Writer, lines ...string) {
	for _, line := range lines {
		if line != "" {
			Row(w, line)
		}
	}
}

// MoreRow ends a page of a list with the command that prints the next page. It writes nothing if next is empty.
func MoreRow(w io.Writer, cmd *cobra.Command, flag, next string) {
	label := "more:"
	if p, ok := w.(*Printer); ok {
		label = p.Word("more:")
	}
	if next != "" {
		Row(w, label, nextPage(cmd, flag, next))
	}
}

// FormatTime formats t as tables show times: in UTC, to the second.
func FormatTime(t time.Time) string { return t.UTC().Format("2006-01-02 15:04:05Z") }
