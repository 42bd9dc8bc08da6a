package stopview

import (
	"math"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// A mark is a warning that puts a stop itself in doubt, or says what has become of it. Every view of a stop shows its marks, and gets
// them here.

var markRules = []rule{
	makeStoredRule(watchlist.MarkStolenMachine),
	makeStoredRule(watchlist.MarkLostMachine),
	makeStoredRule(watchlist.MarkAccountDisabled),
	makeStoredRule(watchlist.MarkAccountDemoted),
	{"mistaken", markMistake},
	{"no_call", markMissingCall},
	{"freed", markFreedom},
	{"other_alert", markOtherAlert},
	{"namesake_cleared", markClearance},
}

// ListMarkKinds returns the kinds of warning that are marks.
func ListMarkKinds() (kinds []string) {
	return watchlist.Map(markRules, func(r rule) string { return r.kind })
}

// Abridge words a mark for the row of a list. It is zero for any other warning.
func (w Warning) Abridge() watchlist.Advice { return texts.Find("mark_brief", w.Kind) }

// Surroundings is what bears on a record without being in it.
type Surroundings struct {
	// Clearances are those on its entry.
	Clearances []watchlist.Clearance
	// Measures are those of its traveller on the other records of his stop, or of a discreet record's search.
	Measures []watchlist.FollowUp
}

// Store reads what surrounds a record.
type Store struct {
	Records    lifecycle.RecordReader
	Clearances func(watchlist.EntryID) ([]watchlist.Clearance, error)
	// MaySee reports whether the reader may know of a record.
	MaySee func(*watchlist.Adjudication) bool
}

// ReadSurroundings returns those of a record.
func (st Store) ReadSurroundings(a *watchlist.Adjudication) (s Surroundings, err error) {
	if s.Clearances, err = st.Clearances(a.EntryID()); err != nil {
		return s, err
	}
	var others []watchlist.Adjudication
	if lifecycle.IsDiscreet(a) && !lifecycle.IsSighting(a) {
		others, err = ListOthersOfSearch(a, st.Records)
	} else {
		for _, id := range a.Siblings {
			if other, err := st.Records.Adjudication(id); err == nil { // A sibling may have been deleted.
				others = append(others, other)
			}
		}
	}
	for i := range others {
		if st.MaySee(&others[i]) {
			s.Measures = append(s.Measures, others[i].FollowUps...)
		}
	}
	return s, err
}

// ListOthersOfSearch returns the records of the stop that began with the search of a discreet record, which is no part of it.
func ListOthersOfSearch(a *watchlist.Adjudication, records lifecycle.RecordReader) ([]watchlist.Adjudication, error) {
	others, err := records.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Limit: math.MaxInt32, Ticket: a.Ticket(),
	})
	isApart := func(other watchlist.Adjudication) bool { return other.ID == a.ID || other.StopID() != a.StopID() }
	return slices.DeleteFunc(others, isApart), err
}

// ListMarks returns the marks of a record for a view that shows it without the rest of its stop.
func ListMarks(a *watchlist.Adjudication, s Surroundings) []Warning {
	return applyRules(markRules, []Lead{{Record: *a, Surroundings: s}})
}

// ListReportedMarks returns the marks that the owner knows of a stop abroad. end is how his entry has ended, if it has.
func ListReportedMarks(marks []watchlist.Mark, freed watchlist.Freedom, end watchlist.EndKind) []Warning {
	a := &watchlist.Adjudication{Marks: marks, EndKind: end}
	a.Stop.Freed = freed
	return ListMarks(a, Surroundings{})
}

func makeStoredRule(kind watchlist.MarkKind) rule {
	return rule{string(kind), func(l *Lead, _ []Lead) (lines []watchlist.Advice) {
		for _, m := range l.Record.Marks {
			if m.Kind == kind {
				lines = append(lines, lifecycle.DescribeMark(m))
			}
		}
		return lines
	}}
}

// markMistake speaks of one entry, since the traveller may be wanted on another.
func markMistake(l *Lead, leads []Lead) []watchlist.Advice {
	switch {
	case l.Record.EndKind != watchlist.EndMistaken:
		return nil
	case slices.ContainsFunc(leads, func(other Lead) bool { return other.Record.EndKind != watchlist.EndMistaken }):
		return say("mark.one_mistaken", string(l.Record.EntryID()))
	}
	return say("mark.mistaken")
}

func markMissingCall(l *Lead, _ []Lead) []watchlist.Advice {
	for _, m := range slices.Concat(l.Record.FollowUps, l.Surroundings.Measures) {
		if m.Call == watchlist.CallNotRecorded {
			return say("mark.no_call", lifecycle.FormatMoment(m.At))
		}
	}
	return nil
}

func markFreedom(l *Lead, _ []Lead) []watchlist.Advice {
	if l.Record.Stop.Freed.At == 0 {
		return nil
	}
	return []watchlist.Advice{lifecycle.DescribeFreedom(l.Record.Stop.Freed)}
}

// markOtherAlert tells the owner of a discreet check what was done to its traveller. It does not say on whose alert.
func markOtherAlert(l *Lead, _ []Lead) []watchlist.Advice {
	if !lifecycle.IsDiscreet(&l.Record) || len(l.Surroundings.Measures) == 0 {
		return nil
	}
	var last watchlist.FollowUp
	for _, m := range l.Surroundings.Measures {
		if m.At >= last.At {
			last = m
		}
	}
	return say("mark.other_alert", texts.Find("other_measure", Measure{FollowUp: last}.Code()), lifecycle.FormatMoment(last.At))
}

// markClearance tells of the last namesake who was cleared against the entry before the stop. He may be back with new papers.
func markClearance(l *Lead, _ []Lead) []watchlist.Advice {
	a := &l.Record
	var last watchlist.Clearance
	for _, c := range l.Surroundings.Clearances {
		if c.Adjudication != a.ID && !c.Unconfirmed && c.At > last.At && c.At <= a.Encounter.At && a.Encounter.At < c.Until {
			last = c
		}
	}
	if last.At == 0 || a.Encounter.Cleared != nil || lifecycle.IsSighting(a) {
		return nil
	}
	when := texts.Same(lifecycle.FormatMoment(last.At))
	if len(last.Grounds) > 0 {
		when = texts.Same("%s (%s)").Fill(when, lifecycle.DescribeGrounds(last.Grounds))
	}
	return say("mark.namesake_cleared", when)
}
