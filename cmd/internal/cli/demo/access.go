package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"vigie/api/console"
	"vigie/cmd/internal/cli"
)

// showAccess prints the addresses and credentials.
func (d *demo) showAccess(context.Context) error {
	curl, err := d.curlLine()
	if err != nil {
		return err
	}
	script := filepath.Join(d.dir, "curl.sh")
	if err := os.WriteFile(script, []byte(curl+"\n"), 0o600); err != nil {
		return err
	}
	d.beginScene("Your turn: the start page has a tour, and needs no password")
	page := &cli.Page{Screen: d.screen}
	addRow := func(label, text string) { page.AddRow(cli.Plain, indent+label, text) }
	addRow("start", d.startURL)
	if console.Built() {
		addRow("console", d.home.URL(0)+" (accept the demo's own certificate)")
	} else {
		addRow("API", d.home.URL(0)+" (no console: `make demo` builds it)")
	}
	addRow("logins", strings.Join(roles, ", "))
	addRow("password", d.password)
	addRow("Mali", d.neighbour.URL(0)+" (administrator, in a private window)")
	if d.flags.data != "" {
		addRow("kept in", d.dir)
	}
	// After `make demo` the program is not on the PATH, so the command names it as it was started.
	status := cli.ShellQuote(os.Args[0]) + " status --context " + cli.ShellQuote(d.home.Admin.ContextFile)
	commands := d.screen.WrapCommand(indent+"commands  ", status)
	commands = append(commands, d.screen.WrapCommand(indent+"curl      ", "sh -v "+cli.ShellQuote(script))...)
	_, err = fmt.Fprintln(d.out, page.Render()+strings.Join(commands, "\n"))
	return err
}

// demoSummary is what the demonstration prints under --json when it ends.
type demoSummary struct {
	OK       bool     `json:"ok"`
	Failures []string `json:"failures"`
	TookMS   int64    `json:"took_ms"`
	Nodes    []string `json:"nodes"`
	CA       string   `json:"ca"`
	Context  string   `json:"context"`
	// StartPage is the address of the start page.
	StartPage string `json:"start_page"`
	// Curl is a command line that repeats the search for the misspelt name.
	Curl string `json:"curl"`
}

// printSummary prints the outcome as JSON under --json.
func (d *demo) printSummary(took time.Duration) error {
	if !d.env.JSON {
		return nil
	}
	s := demoSummary{
		OK: len(d.failures) == 0, Failures: append([]string{}, d.failures...), TookMS: took.Milliseconds(),
		CA: d.home.Admin.CAFile, Context: d.home.Admin.ContextFile, StartPage: d.startURL,
	}
	for i := range d.home.Len() {
		s.Nodes = append(s.Nodes, d.home.URL(i))
	}
	var err error
	if s.Curl, err = d.curlLine(); err != nil {
		return err
	}
	return d.env.EmitJSON(s)
}

// curlLine returns the search for the misspelt name as a curl command.
func (d *demo) curlLine() (string, error) {
	body, err := json.Marshal(misspeltName())
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("curl --silent --show-error --cacert %s -H %s -H 'Content-Type: application/json' --data %s %s/v1/match",
		cli.ShellQuote(d.home.Admin.CAFile), cli.ShellQuote("Authorization: Bearer "+d.officerKey),
		cli.ShellQuote(string(body)), d.home.URL(0)), nil
}
