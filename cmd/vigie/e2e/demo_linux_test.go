//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// TestJourneyDemoOnce runs an installed `vigie demo --once --json` outside the checkout, with dlib's models alone as after `make demo`.
// The story goes to a terminal of 80 columns, and the outcome to standard output.
func TestJourneyDemoOnce(t *testing.T) {
	t.Parallel()
	cmd, tmp, faces := demoCommand(t, "--once", "--json")
	installed := filepath.Join(tmp, "bin", "vigie")
	runOutside(t, repoRoot, "install", "-D", cmd.Path, installed)
	if faces {
		// Tests download nothing, and dlib needs no ONNX Runtime.
		runOutside(t, repoRoot, "make", "install-data", "PREFIX="+tmp, "RUNTIME=")
	}
	cmd.Path, cmd.Args[0], cmd.Dir = installed, "vigie", tmp
	cmd.Env = slices.DeleteFunc(cmd.Env, func(v string) bool { return strings.HasPrefix(v, "VIGIE_") })
	cmd.Env = append(cmd.Env, "TERM=xterm", "NO_COLOR=")

	keyboard, terminal := openTerminal(t)
	defer keyboard.Close()
	var outcome bytes.Buffer
	cmd.Stdout, cmd.Stderr = &outcome, terminal
	must(t, cmd.Start())
	must(t, terminal.Close())
	shown, _ := io.ReadAll(keyboard) // Reading ends with an error once the command has ended.
	story := colourCode.ReplaceAllString(string(shown), "")
	t.Log(story)
	must(t, cmd.Wait())

	var s demoSummary
	must(t, json.Unmarshal(outcome.Bytes(), &s))
	if !s.OK || len(s.Nodes) != 3 || s.TookMS <= 0 || !strings.Contains(s.Curl, s.Nodes[0]) {
		t.Errorf("the outcome: %s", &outcome)
	}
	if lines := strings.Count(story, "\n"); lines > 70 {
		t.Errorf("the story has %d lines", lines)
	}
	for line := range strings.SplitSeq(story, "\r\n") {
		if utf8.RuneCountInString(line) > terminalWidth {
			t.Errorf("too wide: %s", line)
		}
	}
	checkStory(t, story, "DEMO", "An innocent", "NO LEAD", "A misspelt name", "REFER", "Mamadou Sékou Diallo", "A passport", "REFER",
		"Aïssatou", "kill -9", "still finds", "still finds", "accept a new entry", "the same list", "Mali lists", "REFER", "Karim Belvarez",
		"reaches Mali", "confirmed, arrested", "password", "All went as it should")
	if faces {
		checkStory(t, story, "stock photos", "A face is found", "altered copy", "REFER", "Victor Almeran")
	} else {
		checkStory(t, story, "WITHOUT FACES")
	}
	checkGone(t, tmp)
}
