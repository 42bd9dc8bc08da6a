package main

import (
	"strings"
	"testing"
)

func TestFilterEvents(t *testing.T) {
	const events = `{"Action":"output","Test":"A","Output":"passed quietly\n"}
{"Action":"output","Test":"B","Output":"wrong answer\n"}
{"Action":"pass","Test":"A","Elapsed":1.5}
{"Action":"fail","Test":"B"}
{"Action":"output","Test":"C","Output":"    c_test.go:3: started\n"}
{"Action":"output","Test":"C","Output":"    c_test.go:4: SKIPPED: no photos\n"}
{"Action":"skip","Test":"C"}
{"Action":"output","Test":"D","Output":"panic: test timed out\n"}
{"Action":"build-output","Output":"undefined: x\n"}
no JSON
`
	var out, skips, results strings.Builder
	if err := filterEvents(strings.NewReader(events), &out, &skips, &results); err != nil {
		t.Fatal(err)
	}
	if out.String() != "wrong answer\nundefined: x\nno JSON\npanic: test timed out\n" || skips.String() != "no photos\n" {
		t.Errorf("printed %q, skips %q", &out, &skips)
	}
	if results.String() != "1.50\tpass\t\tA\t\n0.00\tfail\t\tB\t\n0.00\tskip\t\tC\tno photos\n" {
		t.Errorf("results %q", &results)
	}
}

func TestBuriedMessagesAreRepeated(t *testing.T) {
	events := `{"Action":"output","Test":"A","Output":"    a_test.go:3: wrong answer\n"}` + "\n"
	events += strings.Repeat(`{"Action":"output","Test":"A","Output":"        a node's log\n"}`+"\n", maxContinuedLines+1)
	events += `{"Action":"fail","Test":"A"}`
	var out, skips, results strings.Builder
	if err := filterEvents(strings.NewReader(events), &out, &skips, &results); err != nil {
		t.Fatal(err)
	}
	if !strings.HasSuffix(out.String(), "a node's log\nIn short:\n    a_test.go:3: wrong answer\n") {
		t.Errorf("printed %q", &out)
	}
}
