package stopview

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Side says whether evidence speaks for a lead or against it.
type Side string

// The sides of a line of evidence.
const (
	Against     Side = "against"
	For         Side = "for"
	Undecided   Side = "undecided"
	NotCompared Side = "not_compared"
)

// Line is one statement on the evidence. Like a warning, it brings its own words.
type Line struct {
	Side  Side                     `json:"side"`
	Kinds []watchlist.EvidenceKind `json:"kinds,omitempty"`
	Text  watchlist.Advice         `json:"text"`
	// Agreement tells what is the same from what is only similar. It is empty where nothing is judged.
	Agreement watchlist.Agreement `json:"-"`
}

// Evidence is how a traveller compares with one listed person, over all that person's warrants.
type Evidence struct {
	Entries []watchlist.EntryID `json:"entries"`
	// Name is the listed person's. It is set only in a stop with several, and if the reader may see it.
	Name string `json:"name,omitempty"`
	// Lines begin with what speaks against the lead.
	Lines []Line `json:"lines"`
	// Notes repeat what the lines say in brackets, for a table that has a row for each kind.
	Notes []Note `json:"-"`
	// Objection names the different face or birth for which a confirmation owes a reason. It is zero if there is none.
	Objection watchlist.Advice `json:"objection,omitzero"`
}

// resultMixed is a kind that agrees in one comparison and differs in another. It is never stored.
const resultMixed watchlist.ComparisonResult = 255

// comparisons are all that were made with one listed person.
type comparisons struct {
	results []watchlist.ComparisonResults
	notes   map[noteKey]watchlist.Advice
	// isRecorded tells that the results of a search are among them, and isOutdated that the data of one were corrected since.
	isRecorded, isOutdated bool
}

// combineKind returns the result of the i-th kind over all comparisons. An agreement hides no difference.
func (c *comparisons) combineKind(i int) (best watchlist.ComparisonResult) {
	differs := false
	for _, results := range c.results {
		best = max(best, results[i])
		differs = differs || isDifference(results[i])
	}
	if differs && best >= watchlist.ResultSimilar {
		return resultMixed
	}
	return best
}

// WeighCandidates returns for each candidate of a search the evidence on its person. Notes tell of an entry's names, births
// and numbers, so only an entry that mayExplain admits gets any.
func WeighCandidates(candidates []watchlist.Candidate, mayExplain func(*watchlist.Entry, watchlist.EvidenceKind) bool) []Evidence {
	all := make([]Evidence, len(candidates))
	for i := range candidates {
		x := &candidates[i]
		c := comparisons{isRecorded: true}
		var entries []watchlist.EntryID
		for j := range candidates {
			other := &candidates[j]
			if i == j || areDecidedTogether(x, other) {
				c.addCandidate(other, mayExplain)
				entries = append(entries, other.Entry.ID)
			}
		}
		all[i] = wordEvidence(&c)
		all[i].Entries = entries
	}
	return all
}

func (c *comparisons) addCandidate(x *watchlist.Candidate, mayExplain func(*watchlist.Entry, watchlist.EvidenceKind) bool) {
	c.results = append(c.results, Summarise(x.Evidence))
	for _, ev := range x.Evidence {
		if mayExplain(x.Entry, ev.Kind) {
			c.addNote(ev.Kind, convertAgreement(Judge(ev, true), false), Explain(ev, x.Entry))
		}
	}
}

// areDecidedTogether reports whether two candidates are warrants of one person, and would be referred in the same way.
func areDecidedTogether(a, b *watchlist.Candidate) bool {
	isSamePerson := a.Entry.PersonID() == b.Entry.PersonID() && a.Entry.ID.Origin() == b.Entry.ID.Origin()
	isDiscreet := a.Entry.Action == watchlist.ActionDiscreetCheck || b.Entry.Action == watchlist.ActionDiscreetCheck
	return isSamePerson && !isDiscreet && a.Unsettled == b.Unsettled && a.AboveThreshold == b.AboveThreshold
}

// Papers are the attached papers of a stop's traveller. The zero value stands for none.
type Papers struct {
	Attachment *watchlist.Attachment
	Compare    func(*watchlist.Traveller, *watchlist.Entry) []watchlist.FieldComparison
}

// Weigh returns the evidence on each listed person who the traveller may be, that of the view's own record first.
func (v View) Weigh(papers Papers) (all []Evidence) {
	persons := groupByPerson(v.compared)
	for _, leads := range persons {
		var c comparisons
		var entries []watchlist.EntryID
		name := ""
		for _, l := range leads {
			c.addLead(l, papers)
			entries = watchlist.AppendMissing(entries, l.Record.EntryID())
			if len(persons) > 1 && len(l.Entry.Names) > 0 {
				name = cmp.Or(name, l.Entry.Names[0].Full)
			}
		}
		e := wordEvidence(&c)
		e.Entries, e.Name = entries, name
		e.Lines = append(listOthersHeld(leads), e.Lines...)
		all = append(all, e)
	}
	return all
}

// WeighResults words the results of one search.
func WeighResults(results watchlist.ComparisonResults) Evidence {
	return wordEvidence(&comparisons{results: []watchlist.ComparisonResults{results}, isRecorded: !results.IsZero()})
}

// listOthersHeld says of each other traveller who is held as one person that this speaks against the leads.
func listOthersHeld(leads []*Lead) (lines []Line) {
	var seen []watchlist.Hold
	for _, l := range leads {
		for i, text := range lifecycle.DescribeOthersHeld(&l.Record) {
			if h := l.Record.OthersHeld[i]; !slices.ContainsFunc(seen, h.IsSameStop) {
				seen = append(seen, h)
				lines = append(lines, Line{Side: Against, Text: text})
			}
		}
	}
	return lines
}

func (c *comparisons) addLead(l *Lead, papers Papers) {
	search := &l.Record.Encounter
	results, isOutdated := lifecycle.FindResults(&l.Record), l.IsCorrected
	if a := papers.Attachment; a != nil {
		if a.Correction != nil && lifecycle.IsSetAside(&l.Record, a.Correction.SetsAside) {
			results = watchlist.ComparisonResults{} // The search compared somebody else's photo or papers.
		}
		hasChanged := a.Correction != nil || l.Entry.Revision != search.Revision
		fields := papers.Compare(new(a.Current()), l.Entry)
		results = updateResults(results, summariseFields(fields), hasChanged)
		for _, f := range fields {
			c.addNote(findKind(f), convertAgreement(f.Agreement, f.Stated), f.Note)
		}
	}
	c.results = append(c.results, results)
	if !search.Results.IsZero() {
		c.isRecorded = true
		c.isOutdated = c.isOutdated || isOutdated
	}
}

// groupByPerson leaves out the further persons for whom the traveller was ruled out on every lead, and further mistaken entries.
func groupByPerson(leads []Lead) (persons [][]*Lead) {
	for i := range leads {
		l := &leads[i]
		if l.Entry == nil || (i > 0 && l.Record.EndKind == watchlist.EndMistaken) {
			continue
		}
		at := slices.IndexFunc(persons, func(known []*Lead) bool { return known[0].Person == l.Person })
		if at < 0 {
			persons = append(persons, []*Lead{l})
		} else {
			persons[at] = append(persons[at], l)
		}
	}
	stillCounts := func(l *Lead) bool { return l == &leads[0] || lifecycle.StateOf(&l.Record) != lifecycle.Dismissed }
	return slices.DeleteFunc(persons, func(person []*Lead) bool { return !slices.ContainsFunc(person, stillCounts) })
}
