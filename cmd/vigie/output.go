package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"
	"unicode"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"
)

// emit prints v as JSON under --json, else what table writes.
func (p *program) emit(v any, table func(w io.Writer)) error {
	if p.json {
		return p.emitJSON(v)
	}
	w := tabwriter.NewWriter(p.out, 0, 4, 2, ' ', 0)
	table(w)
	return w.Flush()
}

func (p *program) emitJSON(v any) error {
	enc := json.NewEncoder(p.out)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// row writes one line of a table. Cells lose control characters, so that
// nothing stored in an entry can drive the terminal.
func row(w io.Writer, cells ...any) {
	text := make([]string, len(cells))
	for i, c := range cells {
		text[i] = printable(fmt.Sprint(c))
	}
	fmt.Fprintln(w, strings.Join(text, "\t"))
}

// printable drops control characters and bidirectional overrides.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, s)
}

// nextPage is the command that goes on where cmd's page ended: at place, with
// the arguments and flags that cmd was given. Credentials are left out: what is printed
// is copied on.
func nextPage(cmd *cobra.Command, flag, place string) string {
	words := []string{cmd.CommandPath()}
	for _, arg := range cmd.Flags().Args() {
		words = append(words, shellQuote(arg))
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		switch value := f.Value.String(); {
		case f.Name == flag || f.Name == "key" || f.Name == "token": // of linkTo
		case f.NoOptDefVal == value:
			words = append(words, "--"+f.Name)
		case f.NoOptDefVal != "":
			words = append(words, "--"+f.Name+"="+value)
		default:
			words = append(words, "--"+f.Name, shellQuote(value))
		}
	})
	return strings.Join(append(words, "--"+flag, shellQuote(place)), " ")
}

// say prints the one line that a command has to say; under --json as an object.
func (p *program) say(format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	if p.json {
		return p.emitJSON(struct {
			Done string `json:"done"`
		}{text})
	}
	_, err := fmt.Fprintln(p.out, printable(text))
	return err
}

// note prints one line on standard error.
func (p *program) note(format string, args ...any) {
	fmt.Fprintf(p.err, format+"\n", args...)
}

// terminal reports whether w is a terminal.
func terminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// dash shows an empty cell.
func dash(s string) string {
	if s == "" {
		return "-"
	}
	return s
}

// showTime gives Unix milliseconds as a UTC date, "-" for 0.
func showTime(ms int64) string {
	if ms == 0 {
		return "-"
	}
	return formatTime(time.UnixMilli(ms))
}

// showDate gives a date for a table, "-" for the zero time.
func showDate(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format(time.DateOnly)
}

// shellQuote quotes a word for a POSIX shell when that is needed.
func shellQuote(s string) string {
	if s != "" && strings.IndexFunc(s, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("/._-:=@%+,", r))
	}) < 0 {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// since says a duration for people.
func since(d time.Duration) string {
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

// unknownAge is the age of a list that never was current, and more than any other.
const unknownAge = 50 * 365 * 24 * time.Hour

func age(ms int64) string {
	switch {
	case ms < 1000:
		return fmt.Sprintf("%d ms", ms)
	case ms < 120_000:
		return fmt.Sprintf("%.1f s", float64(ms)/1000)
	}
	return since(time.Duration(ms) * time.Millisecond)
}

func joined[T ~string](kinds []T) string {
	words := make([]string, len(kinds))
	for i, k := range kinds {
		words[i] = string(k)
	}
	return strings.Join(words, ", ")
}

// numbers shows a number, or a run of them.
func numbers(from, to string) string {
	if to == "" {
		return from
	}
	return from + " to " + to
}

// progress shows a bar on standard error when that is a terminal, else nothing.
func (p *program) progress(n int, what string) *progressbar.ProgressBar {
	if p.json || !terminal(p.err) {
		return progressbar.DefaultSilent(int64(n), what)
	}
	return progressbar.NewOptions(n, progressbar.OptionSetWriter(p.err), progressbar.OptionSetDescription(what),
		progressbar.OptionShowCount(), progressbar.OptionShowIts(), progressbar.OptionClearOnFinish(), progressbar.OptionThrottle(100*time.Millisecond))
}

// rowf writes a row of one formatted cell.
func rowf(w io.Writer, format string, args ...any) { row(w, fmt.Sprintf(format, args...)) }

// fieldf writes a row of a label and a formatted value.
func fieldf(w io.Writer, label, format string, args ...any) {
	row(w, label, fmt.Sprintf(format, args...))
}

// moreRow ends a page of a list with the command that prints the next page. It writes nothing if next is empty.
func moreRow(w io.Writer, cmd *cobra.Command, flag, next string) {
	if next != "" {
		row(w, "more:", nextPage(cmd, flag, next))
	}
}

// formatTime formats t as tables show times: in UTC, to the second.
func formatTime(t time.Time) string { return t.UTC().Format("2006-01-02 15:04:05Z") }
