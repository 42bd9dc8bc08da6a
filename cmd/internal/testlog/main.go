package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
)

// event is a line of 'go test -json'.
type event struct{ Action, Package, Test, Output string }

// logPrefix is the file and line with which t.Skip begins its reason.
var logPrefix = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: (?:SKIPPED: )?(.*)$`)

func main() {
	skips, err := os.OpenFile(cmp.Or(os.Getenv("VIGIE_SKIPS"), os.DevNull), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err == nil {
		err = filterEvents(os.Stdin, os.Stdout, skips)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "testlog:", err)
		os.Exit(1)
	}
}

// filterEvents holds each test's output back until its end is known.
func filterEvents(in io.Reader, out, skips io.Writer) error {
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
		switch {
		case e.Test == "":
			fmt.Fprint(out, e.Output)
			continue
		case e.Action == "fail":
			fmt.Fprintf(out, "%s", held[test])
		case e.Action == "skip":
			fmt.Fprintln(skips, readSkipReason(held[test]))
		case e.Action != "pass":
			held[test] = append(held[test], e.Output...)
			continue
		}
		delete(held, test)
	}
	// A crash or a timeout leaves tests without an end, and their output tells why.
	for _, text := range held {
		fmt.Fprintf(out, "%s", text)
	}
	return lines.Err()
}

// readSkipReason returns the last thing that a skipped test logged.
func readSkipReason(output []byte) string {
	logged := logPrefix.FindAllSubmatch(output, -1)
	if len(logged) == 0 {
		return "no reason given"
	}
	return string(logged[len(logged)-1][1])
}
