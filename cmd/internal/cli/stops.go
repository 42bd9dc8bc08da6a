package cli

import (
	"strings"

	"vigie/api/client"
)

// DescribeStop says who waits or is held, and where.
func (l Language) DescribeStop(s client.Stop) string {
	state := l.Text("WAITING")
	if s.Held {
		state = l.Text("HELD")
	} else if s.Outcome == client.StopOutcomeSeen {
		state = l.Text("SEEN")
	}
	if s.Held && s.Measure != "" {
		state += " (" + l.Word(s.Measure) + ")"
	}
	place := l.DescribeStopPlace(s)
	line := l.Text("%s at %s, %s, on entry %s %s (record %s)", state, place, FormatTime(s.At), s.EntryId, s.EntryName, s.Id)
	return strings.TrimSpace(line + " " + l.DescribeInFavour(s.InFavour))
}

// DescribeInFavour says what speaks for a traveller, or returns "".
func (l Language) DescribeInFavour(lines *[]client.Advice) string {
	if lines == nil {
		return ""
	}
	var texts []string
	for _, line := range *lines {
		texts = append(texts, l.Advice(line))
	}
	return l.Text("In the traveller's favour: %s.", strings.Join(texts, ". "))
}
