package main

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
)

// event is a line of 'go test -json'.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// logPrefix is the file and line with which a test begins a message, such as the reason of a skip.
var logPrefix = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: (?:SKIPPED: )?(.*)$`)

// maxContinuedLines is how many further lines a test's messages may have together, and still be found at a glance.
const maxContinuedLines = 10

func main() {
	if err := filterInput(); err != nil {
		fmt.Fprintln(os.Stderr, "testlog:", err)
		os.Exit(1)
	}
}

func filterInput() error {
	skips, err := openNamedFile("VIGIE_SKIPS")
	if err != nil {
		return err
	}
	results, err := openNamedFile("VIGIE_RESULTS")
	if err != nil {
		return err
	}
	return filterEvents(os.Stdin, os.Stdout, skips, results)
}

// openNamedFile opens the file that a variable names, for appending.
func openNamedFile(variable string) (*os.File, error) {
	return os.OpenFile(cmp.Or(os.Getenv(variable), os.DevNull), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
}

// filterEvents holds each test's output back until its end is known.
func filterEvents(in io.Reader, out, skips, results io.Writer) error {
	held := map[event][]byte{}
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			e.Output = lines.Text() + "\n"
		}
		if e.Output == "PASS\n" || strings.HasPrefix(e.Output, "=== ") {
			continue
		}
		test := event{Package: e.Package, Test: e.Test}
		skipReason := ""
		switch {
		case e.Test == "":
			fmt.Fprint(out, e.Output)
			continue
		case e.Action == "fail":
			fmt.Fprintf(out, "%s", held[test])
			repeatMessages(out, held[test])
		case e.Action == "skip":
			skipReason = readSkipReason(held[test])
			fmt.Fprintln(skips, skipReason)
		case e.Action != "pass":
			held[test] = append(held[test], e.Output...)
			continue
		}
		fmt.Fprintf(results, "%.2f\t%s\t%s\t%s\t%s\n", e.Elapsed, e.Action, e.Package, e.Test, skipReason)
		delete(held, test)
	}
	// A crash or a timeout leaves tests without an end, and their output tells why.
	for _, text := range held {
		fmt.Fprintf(out, "%s", text)
	}
	return lines.Err()
}

// repeatMessages prints the first line of each of a test's messages again, if long ones such as the nodes' logs have buried them.
func repeatMessages(out io.Writer, output []byte) {
	messages := logPrefix.FindAll(output, -1)
	if bytes.Count(output, []byte("\n"))-len(messages) <= maxContinuedLines {
		return
	}
	fmt.Fprintf(out, "In short:\n%s\n", bytes.Join(messages, []byte("\n")))
}

// readSkipReason returns the last thing that a skipped test logged.
func readSkipReason(output []byte) string {
	logged := logPrefix.FindAllSubmatch(output, -1)
	if len(logged) == 0 {
		return "no reason given"
	}
	return string(logged[len(logged)-1][1])
}
