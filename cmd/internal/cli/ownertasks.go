package cli

import (
	"strings"
	"time"

	"vigie/api/client"
)

// DescribeStopPlace names the country, the post and the ticket of a stop.
func (l Language) DescribeStopPlace(s client.Stop) string {
	place := Dash(strings.TrimSpace(s.Partner + " " + s.Post))
	if s.Ticket != "" {
		place = l.Text("%s (ticket %s)", place, s.Ticket)
	}
	if s.Specimen {
		place += " [" + l.Text("SPECIMEN") + "]"
	}
	return place
}

// DescribeOwnerTasks says which posts wait for the owner's word, and who must be listed again.
func (l Language) DescribeOwnerTasks(list *client.StopList, now time.Time) (lines []string) {
	for _, s := range list.Items {
		if s.CallsOwner {
			lines = append(lines, l.Text("TO DO: call %s and say whether to keep the traveller. Waited: %s. Entry %s",
				l.DescribeStopPlace(s), l.Duration(max(0, now.Sub(s.Since))), s.EntryId))
		}
	}
	for _, s := range list.ListAgain {
		lines = append(lines, l.explainRelisting(s))
		if s.Erased {
			lines = append(lines, l.Text("The entry is erased. If the person is still wanted: vigie entry add"))
		} else {
			lines = append(lines, l.Text("Correct its ending, or list the wanted person again: vigie entry relist %s --reason …", s.EntryId))
		}
	}
	for _, s := range list.Ended {
		if s.Task {
			lines = append(lines, l.Text("TO DO: the person stopped at %s has ESCAPED. Check the warnings of entry %s, and edit or extend it.",
				l.DescribeStopPlace(s), s.EntryId))
		}
	}
	return lines
}

// DescribeEndedStops says how the recent stops on the owner's entries have ended.
func (l Language) DescribeEndedStops(list *client.StopList) (lines []string) {
	for _, s := range list.Ended {
		if s.Escaped {
			s.Measure = "escaped"
		}
		lines = append(lines, l.Text("Ended on %s at %s: %s. Entry %s", FormatDate(s.At), l.DescribeStopPlace(s), l.Word(s.Measure), s.EntryId))
	}
	return lines
}

func (l Language) explainRelisting(s client.Stop) string {
	place := l.DescribeStopPlace(s)
	switch {
	case s.Escaped:
		return l.Text("TO DO: entry %s was closed as executed, but the person stopped at %s has ESCAPED.", s.EntryId, place)
	case s.Free:
		return l.Text("TO DO: entry %s was closed as executed, but the person stopped at %s was released.", s.EntryId, place)
	}
	return l.Text("TO DO: entry %s was closed as executed, but the traveller at %s was another person, or was not identified.",
		s.EntryId, place)
}
