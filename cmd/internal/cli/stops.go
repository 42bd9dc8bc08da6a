package cli

import (
	"strings"

	"vigie/api/client"
	"vigie/watchlist"
)

// DescribeStop says who waits, is held or was handed over, and where.
func (l Language) DescribeStop(s client.Stop) string {
	state := l.Text("WAITING")
	if s.Held {
		state = l.Text("HELD")
	} else if s.Outcome == client.StopOutcomeSeen {
		state = l.Text("SEEN")
	} else if s.Measure == client.MeasureHandedOver {
		state = l.Text("HANDED OVER")
	}
	if s.Held && s.Measure != "" {
		state += " (" + l.Word(s.Measure) + ")"
	}
	place := l.DescribeStopPlace(s)
	line := l.Text("%s at %s, %s, on entry %s %s (record %s)", state, place, FormatTime(s.At), s.EntryId, s.EntryName, s.Id)
	return strings.TrimSpace(line+" "+l.DescribeInFavour(s.InFavour)) + l.DescribeMarks(s.Warnings)
}

// DescribeMarks words the marks among a stop's warnings for the end of a line.
func (l Language) DescribeMarks(warnings []client.StopWarning) (text string) {
	for _, w := range warnings {
		if w.Brief.En != "" {
			text += " [" + l.Advice(w.Brief) + "]"
		}
	}
	return text
}

// DescribeInFavour says what speaks for a traveller, or returns "".
func (l Language) DescribeInFavour(lines *[]client.Advice) string {
	if lines == nil {
		return ""
	}
	return l.Text("In the traveller's favour: %s.", strings.Join(watchlist.Map(*lines, l.Advice), ". "))
}
