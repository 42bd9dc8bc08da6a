package demo

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// indent sets a scene's lines off from its title.
const indent = "   "

// narrator prints the story, and keeps what went wrong in it.
type narrator struct {
	// out is standard output, or standard error under --json.
	out      io.Writer
	screen   cli.Screen
	failures []string
}

func newNarrator(env *cli.Env) *narrator {
	n := &narrator{out: env.Out}
	if env.JSON {
		n.out = env.Err
	}
	n.screen, _ = cli.DetectScreen(n.out, env.Getenv)
	return n
}

func (n *narrator) writeLines(style cli.Style, margin, text string) {
	for _, line := range n.screen.Wrap(margin, margin, cli.Printable(text)) {
		fmt.Fprintln(n.out, n.screen.Paint(style, line))
	}
}

func (n *narrator) highlight(style cli.Style, text string) { n.writeLines(style, "", text) }

func (n *narrator) say(format string, args ...any) {
	n.highlight(cli.Plain, fmt.Sprintf(format, args...))
}

func (n *narrator) beginScene(format string, args ...any) {
	n.say("")
	n.highlight(cli.Strong, fmt.Sprintf(format, args...))
}

// tell prints a sentence of the current scene.
func (n *narrator) tell(format string, args ...any) {
	n.writeLines(cli.Plain, indent, fmt.Sprintf(format, args...))
}

// showLead prints a lead as 'vigie match' does, without the advice on weighing and settling each candidate.
func (n *narrator) showLead(lead client.Lead) error {
	lead.Candidates = slices.Clone(lead.Candidates)
	for i := range lead.Candidates {
		lead.Candidates[i].Adjustments, lead.Candidates[i].WouldSettle = nil, nil
	}
	screen := n.screen
	screen.Width = max(1, screen.Width-len(indent))
	var text strings.Builder
	if err := cli.WriteFindings(&text, &lead, cli.English, screen); err != nil {
		return err
	}
	for line := range strings.Lines(text.String()) {
		fmt.Fprint(n.out, indent+line)
	}
	return nil
}

// expect records a failure if ok is false, and returns ok. The demonstration goes on, so that one run shows every failure.
func (n *narrator) expect(ok bool, format string, args ...any) bool {
	if !ok {
		text := fmt.Sprintf(format, args...)
		n.failures = append(n.failures, text)
		n.highlight(cli.Alarm, "!! "+text)
	}
	return ok
}
