package cli

import "vigie/api/client"

// DescribeStop says who waits or is held, and where.
func (l Language) DescribeStop(s client.Stop) string {
	state := l.Text("WAITING")
	if s.Held {
		state = l.Text("HELD")
	}
	if s.Held && s.Measure != "" {
		state += " (" + l.Word(s.Measure) + ")"
	}
	place := l.DescribeStopPlace(s)
	return l.Text("%s at %s, %s, on entry %s %s (record %s)", state, place, FormatTime(s.At), s.EntryId, s.EntryName, s.Id)
}
