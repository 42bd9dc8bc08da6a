package regiontest

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"vigie/api/client"
)

// This file compares what the posts and the owner read with casemodel_test.go.

// ownerList holds the lines of one of the owner's lists by the id of their record.
type ownerList map[string][]line

// listCaseFaults returns one line for each fault, in words that are the same whenever a story is played.
func (p *player) listCaseFaults() string {
	faults := slices.Concat(p.listPostFaults(smuggler), p.listPostFaults(namesake))
	faults = slices.Concat(faults, p.listStopFaults(), p.listVerdictFaults(), p.listOutcomeFaults())
	return strings.Join(faults, "\n")
}

// listPostFaults checks a traveller's order and attention. What a post has while it is cut off is not checked.
func (p *player) listPostFaults(person int) (faults []string) {
	w, name := &p.truth, personNames[person]
	if !w.stops[person].isStopped || w.isCutOff(person) {
		return nil
	}
	p.visit(person)
	record := p.readLeading(person)
	if got, want := record.Stop.Instruction.Order, w.listCaseOrders(person); !slices.Contains(want, string(got)) {
		faults = append(faults, fmt.Sprintf("the order for the %s is %s, not %s", name, got, want[0]))
	}
	got := pickWord(slices.Contains(caseAttentions, string(record.Attention)), string(record.Attention))
	if want, isKnown := w.findAttention(person); isKnown && got != want {
		faults = append(faults, fmt.Sprintf("the attention for the %s is %q, not %q", name, got, want))
	}
	queue := send[client.AdjudicationList](p, p.supervisor, "GET", "adjudications?attention=true&ticket="+record.Stop.Ticket, nil)
	if got != "" && len(queue.Items) == 0 {
		faults = append(faults, fmt.Sprintf("the record of the %s calls for attention, and is in no queue", name))
	}
	return faults
}

// listOutcomeFaults checks the person's case: it has each stop once, and says what has become of it.
func (p *player) listOutcomeFaults() (faults []string) {
	w := &p.truth
	found := send[client.PersonCase](p, p.keeper, "GET", "entries/"+p.entries[firstWarrant]+"/case", nil)
	for _, person := range travellers {
		var got, want []string
		for _, s := range found.Stops {
			if slices.Contains(p.searches[person], s.Id) {
				got = append(got, string(s.Outcome)+pickWord(s.HeldTwice, " twice"))
			}
		}
		if s := w.arrived[person]; s.isStopped {
			want = append(want, string(w.findOutcome(s))+pickWord(w.ownerKnowsOfTwo() && !w.mayBeOne(), " twice"))
		}
		if w.arrived[person].hasStrayTicket {
			want = append(want, string(outcomeWaiting))
		}
		slices.Sort(got)
		if slices.Sort(want); !slices.Equal(got, want) {
			faults = append(faults, fmt.Sprintf("the %s is in the case as %q, not %q", personNames[person], got, want))
		}
	}
	return faults
}

// listStopFaults checks the owner's stops, on the warrant and on the whole list, and his tasks of the day.
func (p *player) listStopFaults() (faults []string) {
	w := &p.truth
	onWarrant := send[client.StopList](p, p.keeper, "GET", "stops?entry_id="+p.entries[firstWarrant], nil)
	onList := send[client.StopList](p, p.keeper, "GET", "stops", nil)
	today := send[client.Today](p, p.keeper, "GET", "today", nil)
	// Somebody whose post must call is among the day's tasks too, without being one.
	tasks := slices.DeleteFunc(today.Tasks.Items, func(s client.Stop) bool { return !s.Task && s.CallsOwner })
	for _, person := range travellers {
		compare := func(list string, stops []client.Stop, want []line) {
			faults = append(faults, p.compareLines(person, list, p.describeStops(stops), want)...)
		}
		open, isHandedOver := w.listOpenLines(person), w.arrived[person].end == outcomeHandedOver
		compare("the warrant's stops", onWarrant.Items, open)
		// Whoever was handed over may be among the ended stops too, and leaves the whole list when the warrant ends.
		if !isHandedOver {
			compare("the warrant's ended stops", onWarrant.Ended, w.listEndedLines(person))
			compare("all ended stops", onList.Ended, w.listEndedLines(person))
		}
		if !isHandedOver || !w.isExecuted {
			compare("all stops", onList.Items, open)
			compare("the day's tasks", tasks, slices.DeleteFunc(open, func(l line) bool { return !l.isTask }))
		}
	}
	return faults
}

func (p *player) describeStops(stops []client.Stop) ownerList {
	list := ownerList{}
	for _, s := range stops {
		if s.EntryId == p.entries[firstWarrant] {
			list[s.Id] = append(list[s.Id], line{measure: string(s.Measure), isHeld: s.Held, hasEscaped: s.Escaped, isTask: s.Task})
		}
	}
	return list
}

// listVerdictFaults checks the hits among the owner's changes, and the reports that he has received.
func (p *player) listVerdictFaults() (faults []string) {
	changes, _ := p.readChanges(p.cursor)
	reports := ownerList{}
	for _, r := range send[client.HitReportList](p, p.keeper, "GET", "hit-reports?entry_id="+p.entries[firstWarrant], nil).Items {
		reports[r.Id] = append(reports[r.Id], line{verdict: string(r.Verdict), measure: string(r.Measure), hasEscaped: r.Escaped})
	}
	for _, person := range travellers {
		want := p.truth.listVerdictLines(person)
		faults = append(faults, p.compareLines(person, "the changes", changes, want)...)
		if !p.truth.isStopAbroad(person) {
			want = nil
		}
		faults = append(faults, p.compareLines(person, "the hit reports", reports, want)...)
	}
	return faults
}

// readChanges returns the hits that have changed since a cursor, and the next cursor. Of a hit that comes twice, the later counts.
func (p *player) readChanges(cursor string) (ownerList, string) {
	list := ownerList{}
	for hasMore := true; hasMore; {
		page := send[client.EntryList](p, p.keeper, "GET", "entries?since="+url.QueryEscape(cursor), nil).Changes
		for _, h := range page.Hits {
			for _, id := range h.Replaces {
				delete(list, id)
			}
			list[h.Id] = []line{{verdict: string(h.Verdict), measure: string(h.Measure), hasEscaped: h.Escaped}}
		}
		cursor, hasMore = page.Cursor, page.More
	}
	return list, cursor
}

// compareLines returns a fault unless a list has exactly the wanted lines for the records of a traveller.
func (p *player) compareLines(person int, name string, list ownerList, want []line) []string {
	var got []line
	for _, id := range p.searches[person] {
		got = append(got, list[id]...)
	}
	read, due := describeLines(got), describeLines(want)
	if read == due {
		return nil
	}
	known := cmp.Or(p.truth.findOutcome(p.truth.arrived[person]), "unreported")
	return []string{fmt.Sprintf("the %s (%s) is in %s as %s, not %s", personNames[person], known, name, read, due)}
}

func describeLines(lines []line) string {
	if len(lines) == 0 {
		return "nothing"
	}
	var texts []string
	for _, l := range lines {
		words := []string{l.verdict, pickWord(l.isHeld, "held"), l.measure, pickWord(l.hasEscaped, "escaped"), pickWord(l.isTask, "task")}
		text := strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), " ")
		texts = append(texts, "["+cmp.Or(text, "a bare line")+"]")
	}
	slices.Sort(texts)
	return strings.Join(texts, " and ")
}

func pickWord(applies bool, word string) string {
	if applies {
		return word
	}
	return ""
}
