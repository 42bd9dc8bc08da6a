package list

import (
	"bufio"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// dialogue asks the person at a terminal. A script is never asked anything.
type dialogue struct {
	env        *cli.Env
	lines      *bufio.Scanner
	isAttended bool
}

func newDialogue(env *cli.Env) *dialogue {
	return &dialogue{env: env, lines: bufio.NewScanner(env.In), isAttended: env.IsAttended()}
}

func addYesFlag(cmd *cobra.Command, yes *bool) {
	cmd.Flags().BoolVar(yes, "yes", false, "ask nothing on a terminal, even if somebody is held")
}

// readLine returns the next answer. ok is false at the end of the input.
func (d *dialogue) readLine() (answer string, ok bool) {
	ok = d.lines.Scan()
	return strings.TrimSpace(d.lines.Text()), ok
}

// choose asks until it gets the number of an option, and returns that option's index, or -1 at the end of the input.
func (d *dialogue) choose(options ...string) int {
	for {
		for i, option := range options {
			d.env.Note("  %d  %s", i+1, option)
		}
		d.env.Tell("Type a number:")
		answer, ok := d.readLine()
		if !ok {
			return -1
		}
		if n, err := strconv.Atoi(answer); err == nil && n >= 1 && n <= len(options) {
			return n - 1
		}
	}
}

// askKind asks how an alert has ended. ok is false at the end of the input.
func (d *dialogue) askKind() (kind client.EndKind, ok bool) {
	kinds := append(slices.Clone(endKinds), "")
	options := watchlist.Map(kinds, func(k string) string { return describeEnding(d.env.Language(), client.EndKind(k)) })
	d.env.Tell("How has the alert ended?")
	at := d.choose(options...)
	if at < 0 {
		return "", false
	}
	return client.EndKind(kinds[at]), true
}

// confirmEnding reports whether to go on. It asks only if somebody is held, or was handed over.
func (d *dialogue) confirmEnding(stops []client.Stop, yes bool) bool {
	mayBeHeld := func(s client.Stop) bool { return s.Held || s.Measure != "" }
	if yes || !d.isAttended || !slices.ContainsFunc(stops, mayBeHeld) {
		return true
	}
	d.env.Tell("Somebody is held, or was handed over. Type yes to withdraw for good:")
	return d.readYes()
}

// joinPersons sends a write that may merge or link entries. If their persons differ, it asks first. A script gets warnings instead.
func (d *dialogue) joinPersons(send func(refusesConflicts bool) (*http.Response, error)) (*client.EntryWritten, error) {
	written, err := cli.Answer[client.EntryWritten](send(d.isAttended))
	refusal, isRefused := errors.AsType[*cli.ProblemError](err)
	if !isRefused || len(refusal.Errors) == 0 || refusal.Errors[0].Code != "identity_conflict" {
		return written, err
	}
	for _, conflict := range refusal.Errors {
		d.env.Note("%s: %s", conflict.Pointer, d.env.Language().SentenceOr(conflict.Detail, conflict.Code))
	}
	d.env.Tell("Type yes if they are one person:")
	if !d.readYes() {
		return nil, errors.New(d.env.Language().Text("the entries stay apart"))
	}
	return cli.Answer[client.EntryWritten](send(false))
}

func (d *dialogue) readYes() bool {
	answer, _ := d.readLine()
	return cli.IsYes(answer)
}
