package cli

import (
	"cmp"
	"io"
	"os"

	"golang.org/x/term"
)

// defaultWidth is the width of a terminal that does not tell its size, such as a serial line.
const defaultWidth = 80

// Screen describes where text is shown.
type Screen struct {
	// Width is the number of columns.
	Width  int
	Colour bool
}

// DetectScreen describes w and reports whether w is a terminal. Anything else is described as 80 columns without colour.
func DetectScreen(w io.Writer, getenv func(string) string) (Screen, bool) {
	f, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return Screen{Width: defaultWidth}, false
	}
	width, _, _ := term.GetSize(int(f.Fd()))
	kind := getenv("TERM")
	return Screen{Width: cmp.Or(max(width, 0), defaultWidth), Colour: getenv("NO_COLOR") == "" && kind != "" && kind != "dumb"}, true
}

// Style is a kind of emphasis, given by its ECMA-48 parameters. A style never says what the words do not say.
type Style string

// The styles.
const (
	Plain   Style = ""
	Strong  Style = "1"
	Alarm   Style = "1;31"
	Caution Style = "1;33"
)

// Paint returns text in a style, if the screen has colour.
func (s Screen) Paint(style Style, text string) string {
	if !s.Colour || style == Plain || text == "" {
		return text
	}
	return "\x1b[" + string(style) + "m" + text + "\x1b[0m"
}
