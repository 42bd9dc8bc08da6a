package cli

import (
	"strings"
	"testing"
	"time"

	"vigie/api/client"
)

func tally(always, afterQuestion, withDocument, never int) client.AlertTally {
	return client.AlertTally{Always: always, AfterQuestion: afterQuestion, WithDocument: withDocument, Never: never}
}

func TestCountOfEntriesThatGotWorse(t *testing.T) {
	before := &client.AlertCounts{Own: tally(50, 5, 2, 3)}
	if change := compareAlerts(before, &client.AlertCounts{Own: before.Own, Unchanged: before.Own}); change != nil {
		t.Errorf("equal counts are reported: %+v", change)
	}
	for name, c := range map[string]struct {
		own, unchanged client.AlertTally
		worse          int
	}{
		"new entries that never alert": {tally(50, 5, 2, 30), before.Own, 0},
		"entries were completed":       {tally(53, 5, 2, 0), tally(50, 5, 2, 0), 0},
		"entries got better":           {tally(55, 3, 2, 0), tally(55, 3, 2, 0), 0},
		"some now need a question":     {tally(40, 15, 2, 3), tally(40, 15, 2, 3), 10},
		"some fell to each condition":  {tally(12, 9, 6, 33), tally(12, 9, 6, 33), 38},
		"new entries hide the loss":    {before.Own, tally(46, 5, 2, 7), 4},
	} {
		change := compareAlerts(before, &client.AlertCounts{Own: c.own, Unchanged: c.unchanged})
		if change == nil || change.Worse != c.worse {
			t.Errorf("%s: %+v, want %d worse", name, change, c.worse)
		}
	}
}

func TestAlertChangeNamesWhatChanged(t *testing.T) {
	var out strings.Builder
	if (*AlertChange)(nil).Write(&out); out.Len() > 0 {
		t.Errorf("no change prints %q", out.String())
	}
	after := &client.AlertCounts{Own: tally(12, 0, 0, 48), Unchanged: tally(12, 0, 0, 48), Partners: tally(9000, 0, 0, 1000), Displaced: 38}
	compareAlerts(&client.AlertCounts{Own: tally(50, 0, 0, 10)}, after).Write(&out)
	for _, want := range []string{"own, before", "partners, after", "at least 38", "0 before, 38 after", "--indistinct"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, out.String())
		}
	}
	if strings.Contains(out.String(), "public lists, before") {
		t.Errorf("a count that stayed is printed:\n%s", out.String())
	}
}

func TestAlertLinesWarnOnlyOfLosses(t *testing.T) {
	if lines := AlertLines(&client.AlertCounts{}); lines != nil {
		t.Errorf("without a count: %q", lines)
	}
	counts := &client.AlertCounts{CountedAt: time.Unix(1_800_000_000, 0), Own: tally(7, 2, 0, 0)}
	if lines := AlertLines(counts); len(lines) != 1 || !strings.Contains(lines[0], "7 always, 2 after a question") {
		t.Errorf("a sound list: %q", lines)
	}
	counts.Own, counts.Partners, counts.Displaced = tally(4, 2, 1, 2), tally(90, 0, 0, 10), 3
	text := strings.Join(AlertLines(counts), "\n")
	for _, want := range []string{"Partners' entries raise leads: 90 always", "MISS A NEW PASSPORT: 3", "public lists: 3"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
}
