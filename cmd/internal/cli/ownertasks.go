package cli

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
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

// GroupByPerson returns some of the stops, those of each listed person together and each traveller once.
func GroupByPerson(stops []client.Stop, admits func(client.Stop) bool) (persons [][]client.Stop) {
	findPerson := func(s client.Stop) string { return cmp.Or(s.PersonId, s.EntryId) }
	for _, s := range stops {
		at := slices.IndexFunc(persons, func(known []client.Stop) bool { return findPerson(known[0]) == findPerson(s) })
		isSameTraveller := func(known client.Stop) bool {
			return s.Ticket != "" && known.Ticket == s.Ticket && known.Partner == s.Partner
		}
		switch {
		case !admits(s):
		case at < 0:
			persons = append(persons, []client.Stop{s})
		case !slices.ContainsFunc(persons[at], isSameTraveller):
			persons[at] = append(persons[at], s)
		}
	}
	return persons
}

// DescribeOwnerTasks says who is held twice, which posts wait for the owner's word, and who must be listed again.
func (l Language) DescribeOwnerTasks(list *client.StopList, now time.Time) (lines []string) {
	for _, stops := range GroupByPerson(list.Items, func(s client.Stop) bool { return s.HeldTwice }) {
		places := watchlist.Map(stops, l.DescribeStopPlace)
		lines = append(lines, l.Text("URGENT: two travellers are held as one person, so one is innocent. Call %s. See: vigie entry case %s",
			strings.Join(places, ", "), stops[0].EntryId))
	}
	for _, stops := range GroupByPerson(list.Items, func(s client.Stop) bool { return s.ToCheck.En != "" }) {
		s := stops[0]
		lines = append(lines, l.Text("TO DO: %s. %s See: vigie entry case %s", l.DescribeStopPlace(s), l.Advice(s.ToCheck), s.EntryId))
	}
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
		day, place, how := FormatDate(s.At), l.DescribeStopPlace(s), l.Word(s.Measure)
		if s.Escaped {
			how = l.Word("escaped")
		} else if s.Measure == "" || s.Outcome == client.StopOutcomeFreed || s.Outcome == client.StopOutcomeHandedOverBefore {
			how = l.Advice(s.Title)
		}
		line := l.Text("Ended on %s at %s: %s. Entry %s", day, place, how, s.EntryId)
		if s.Outcome == client.StopOutcomeSeen {
			line = l.Text("Seen on %s at %s. Entry %s", day, place, s.EntryId)
		}
		lines = append(lines, line+l.DescribeMarks(s.Warnings))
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
