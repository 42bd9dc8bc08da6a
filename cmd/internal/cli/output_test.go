package cli

import (
	"fmt"
	"io"
	"os/exec"
	"strings"
	"testing"
)

func TestShellQuote(t *testing.T) {
	for _, s := range []string{"plain/path-1.x", "", "two words", `it's "quoted" $HOME`, "<<<", "ünï"} {
		out, err := exec.Command("sh", "-c", "printf %s "+ShellQuote(s)).Output()
		if err != nil || string(out) != s {
			t.Errorf("%q came back as %q %v", s, out, err)
		}
	}
}

func TestPrintableMarksWhatDrivesATerminal(t *testing.T) {
	if got := Printable("a\x1b[31mb\u202ec\nd"); got != "a\ufffd[31mb\ufffdc ↵ d" {
		t.Errorf("%q", got)
	}
}

func TestTablesKeepLineBreaks(t *testing.T) {
	var out strings.Builder
	err := (&Env{Out: &out}).Emit(nil, func(w io.Writer) {
		Row(w, "facts", "Passengers: 12\r\n3\tboats")
		Row(w, "lane 3\nREFER")
		fmt.Fprintln(w, "\x1b[2J")
	})
	if want := "facts  Passengers: 12\n       3 boats\nlane 3\n    REFER\n\ufffd[2J\n"; err != nil || out.String() != want {
		t.Errorf("%q, %v", out.String(), err)
	}
}
