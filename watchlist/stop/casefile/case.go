package casefile

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Facts is what a node knows of some persons' stops. An item may stand in it twice.
type Facts struct {
	// Records are refreshed, and each has its alert.
	Records []*lifecycle.Lead
	Reports []watchlist.HitReport
	Arrests []watchlist.Arrest
	// Relistings are the notes that give an owner the task to list somebody again.
	Relistings []lifecycle.RuledOut
	// FindAlert returns the alert of an entry, or of the one into which it was merged.
	FindAlert func(watchlist.EntryID) lifecycle.Alert
}

// File is what has become of one wanted person or one reported document.
type File struct {
	// Person is as by Entry.PersonID.
	Person watchlist.EntryID
	// Stops has each stop once for each warrant, the newest first.
	Stops []*Stop
	// Tasks are the owner's, the most urgent first.
	Tasks []Task
}

// Assemble returns the case of each person of whom the facts say anything.
func Assemble(f *Facts, now int64) (cases []*File) {
	byPerson := map[watchlist.EntryID]*File{}
	findCase := func(person watchlist.EntryID) *File {
		if byPerson[person] == nil {
			byPerson[person] = &File{Person: person}
			cases = append(cases, byPerson[person])
		}
		return byPerson[person]
	}
	for _, s := range JoinTwins(f.listStops(now)) {
		c := findCase(s.FindPerson())
		c.Stops = append(c.Stops, s)
	}
	for _, note := range f.Relistings {
		task := makeRelisting(note, f.FindAlert(note.Entry))
		c := findCase(task.Stop.FindPerson())
		c.Tasks = append(c.Tasks, task)
	}
	for _, c := range cases {
		slices.SortFunc(c.Stops, CompareStops)
		c.markHeldTwice(now)
		c.addTasks(now)
	}
	return cases
}

// CompareStops puts the newest first.
func CompareStops(a, b *Stop) int { return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(a.ID, b.ID)) }

// listStops returns a stop for each record, report and arrest. A record or a report takes the place of its bare arrest.
func (f *Facts) listStops(now int64) (stops []*Stop) {
	isKnown := map[watchlist.AdjudicationID]bool{}
	isNew := func(id watchlist.AdjudicationID) bool {
		was := isKnown[id]
		isKnown[id] = true
		return !was
	}
	for _, l := range f.Records {
		if IsStop(l.Record) && isNew(l.Record.ID) {
			stops = append(stops, DescribeRecord(l.Record, l.Alert, now))
		}
	}
	arrests := map[watchlist.EntryID][]watchlist.Arrest{}
	for _, x := range f.Arrests {
		id := f.FindAlert(x.Entry).ID
		arrests[id] = watchlist.AppendMissing(arrests[id], x)
	}
	for i := range f.Reports {
		if r := &f.Reports[i]; r.Verdict != "" && isNew(r.ID) {
			alert := f.FindAlert(r.Entry)
			stops = append(stops, DescribeReport(r, alert, arrests[alert.ID], now))
		}
	}
	for _, x := range f.Arrests {
		if isNew(x.Record) {
			stops = append(stops, describeArrest(x, f.FindAlert(x.Entry)))
		}
	}
	return stops
}

// IsStop reports whether a record belongs in a case. A lesser lead that its officer dismissed at once has stopped nobody.
func IsStop(a *watchlist.Adjudication) bool {
	isClosedByPerson := len(a.Steps) > 0 && (a.Encounter.Band == watchlist.BandStrong || a.Steps[len(a.Steps)-1].Role.SecondLine())
	return lifecycle.WasPassedOn(a) || len(a.FollowUps) > 0 || isClosedByPerson || lifecycle.IsSighting(a)
}

// FindPerson returns the id that the warrants of the stop's listed person share.
func (s *Stop) FindPerson() watchlist.EntryID {
	if s.Alert.Entry == nil && s.Record != nil {
		return lifecycle.FindPersonOf(s.Record)
	}
	return s.Alert.FindPerson()
}

// JoinTwins returns one stop for each traveller and warrant, in the order of the list.
func JoinTwins(stops []*Stop) (joined []*Stop) {
	type key struct {
		entry     watchlist.EntryID
		country   watchlist.Country
		traveller string
	}
	places := map[key]int{}
	for _, s := range stops {
		k := key{s.Alert.ID, s.ID.Origin(), cmp.Or(s.Ticket, string(s.ID))}
		if s.Record != nil {
			k.traveller = string(s.Record.StopID())
		}
		at, isTwin := places[k]
		if !isTwin {
			places[k] = len(joined)
			joined = append(joined, s)
			continue
		}
		kept, twin := joined[at], s
		if twin.outranks(kept) {
			kept, twin = twin, kept
		}
		kept.Twins = slices.Concat(kept.Twins, twin.Twins, []watchlist.AdjudicationID{twin.ID})
		kept.Since, kept.At = min(kept.Since, twin.Since), max(kept.At, twin.At)
		kept.Results = joinResults(kept.Results, twin.Results)
		joined[at] = kept
	}
	return joined
}

// AreTwins reports whether two hit reports are of one traveller on one entry. A partner sends both if it joins two searches after it has
// reported each, or if it runs an earlier release.
func AreTwins(a, b *watchlist.HitReport) bool {
	isReport := a.Verdict != "" && b.Verdict != ""
	return isReport && a.Entry == b.Entry && a.ID.Origin() == b.ID.Origin() && a.Stop.Ticket != "" && a.Stop.Ticket == b.Stop.Ticket
}

// outranks reports whether a stop says more of its traveller than another record of him. Of equals, the first search stands for both.
func (s *Stop) outranks(other *Stop) bool {
	rank := func(x *Stop) []bool {
		return []bool{x.Verdict == watchlist.VerdictConfirmed, x.Outcome == Escaped, x.IsArrest, x.IsOpen(), x.Outcome == RuledOut}
	}
	own, others := rank(s), rank(other)
	for i := range own {
		if own[i] != others[i] {
			return own[i]
		}
	}
	return cmp.Or(cmp.Compare(s.Since, other.Since), cmp.Compare(s.ID, other.ID)) < 0
}

// joinResults completes the results of one search by those of another. An agreement hides no difference.
func joinResults(results, more watchlist.ComparisonResults) watchlist.ComparisonResults {
	for i, r := range more {
		if results[i] == watchlist.ResultNotCompared || r == watchlist.ResultDifferent {
			results[i] = r
		}
	}
	return results
}

// markHeldTwice marks the stops whose traveller is held as the person while another is too, or may be.
func (c *File) markHeldTwice(now int64) {
	var holds []watchlist.Hold
	for _, s := range c.Stops {
		if s.hold != nil {
			holds = append(holds, *s.hold)
		}
	}
	for _, s := range c.Stops {
		if s.hold == nil {
			continue
		}
		own := s.hold.WithHandoverOf(holds)
		others := lifecycle.ListOthersHeld(own, holds)
		if s.Record != nil && lifecycle.MayBeHeldTwice(s.Record) { // A record also knows of the travellers whom this reader's facts lack.
			for _, h := range s.Record.OthersHeld {
				if !slices.ContainsFunc(others, h.IsSameStop) {
					others = append(others, h)
				}
			}
		}
		others = slices.DeleteFunc(others, func(h watchlist.Hold) bool { return now >= max(h.Since, s.Since)+watchlist.WatchHit })
		s.IsHeldTwice, s.IsFollowed = slices.ContainsFunc(others, own.Overlaps), slices.ContainsFunc(others, own.Precedes)
	}
}

// Traveller is one stop with its lines on all warrants. The first says most of him.
type Traveller []*Stop

// ListTravellers returns each stop of the case once, the newest first.
func (c *File) ListTravellers() (travellers []Traveller) {
	for _, s := range c.Stops {
		at := slices.IndexFunc(travellers, func(t Traveller) bool { return t[0].IsSameTraveller(s) })
		switch {
		case at < 0:
			travellers = append(travellers, Traveller{s})
		case s.outranks(travellers[at][0]):
			travellers[at] = slices.Insert(travellers[at], 0, s)
		default:
			travellers[at] = append(travellers[at], s)
		}
	}
	return travellers
}

// FindResults returns how the traveller compared with the person, over all warrants.
func (t Traveller) FindResults() (results watchlist.ComparisonResults) {
	for _, s := range t {
		results = joinResults(results, s.Results)
	}
	return results
}
