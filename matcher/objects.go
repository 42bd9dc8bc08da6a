package matcher

import (
	"context"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/object"
)

// maxObjects is the most objects of a probe.
const maxObjects = 5

// findObjects looks up the probe's boats, vehicles and phones. It runs after the candidates are decided, so that an object is
// never evidence on the traveller. The first line is not shown a minor's object, and so leaves the whole check to the supervisor.
func (q *query) findObjects(context.Context) error {
	if len(q.probe.Objects) == 0 {
		return nil
	}
	for _, searched := range q.probe.Objects {
		shown := 0
		for _, e := range q.loadWithProvisional(q.m.c.Documents.FindObject(searched)) {
			switch i := slices.IndexFunc(e.Objects, func(o watchlist.Object) bool { return object.Same(o, searched) }); {
			case i < 0:
			case q.isDiscreet(e):
				q.withholdObject(e)
			case q.hidden(e):
				q.withholdObject(e)
				q.callSupervisor()
				q.lead.Outcome, q.lead.AskFor, q.lead.Questioned = watchlist.OutcomeRefer, nil, nil
			case shown == q.probe.Limit:
				q.lead.Truncated = true
			default:
				shown++
				q.lead.Objects = append(q.lead.Objects, watchlist.ObjectFinding{Searched: searched, Listed: e.Objects[i], Entry: e})
			}
		}
	}
	if len(q.lead.Objects) > 0 && q.lead.Outcome == watchlist.OutcomeNone {
		q.lead.Outcome = watchlist.OutcomeNeedMore
		if len(q.probe.Names) == 0 {
			advice, _ := watchlist.SettleAdvice(watchlist.SettleNameOfTraveller)
			q.lead.AskFor = []watchlist.Settle{{Code: watchlist.SettleNameOfTraveller, Advice: advice}}
		}
	}
	return q.load.failure()
}

// loadWithProvisional returns those of some entries that may appear in a lead, and the provisional ones, which no index has.
func (q *query) loadWithProvisional(ids []watchlist.EntryID) (entries []*watchlist.Entry) {
	for _, id := range ids {
		if e := q.load.entry(id); e != nil {
			entries = append(entries, e)
		}
	}
	if q.m.c.Provisional != nil {
		for _, e := range q.m.c.Provisional(q.load.now) {
			if !slices.Contains(ids, e.ID) {
				entries = append(entries, e)
			}
		}
	}
	return entries
}

// withholdObject tells the second line, in place of the caller, that an object of an entry was seen.
func (q *query) withholdObject(e *watchlist.Entry) {
	var carriedBy []watchlist.EvidenceKind
	if q.load.matchable(e.ID) { // A provisional entry may have objects while older members still refuse this kind.
		carriedBy = append(carriedBy, watchlist.EvidenceObject)
	}
	withheld := q.lead.Withheld
	if len(withheld) < MaxLimit && !slices.ContainsFunc(withheld, func(c watchlist.Candidate) bool { return c.Entry.ID == e.ID }) {
		q.lead.Withheld = append(withheld, watchlist.Candidate{
			Rank: len(withheld) + 1, Entry: e, Band: watchlist.BandWeak, CarriedBy: carriedBy,
		})
	}
}
