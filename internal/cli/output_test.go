package cli

import (
	"os/exec"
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

func TestPrintableDropsWhatDrivesATerminal(t *testing.T) {
	if got := Printable("a\x1b[31mb\u202ec\nd"); got != "a[31mbcd" {
		t.Errorf("%q", got)
	}
}
