package audit

import (
	"slices"
	"time"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// stopOutcome is what has become of one referred traveller.
type stopOutcome struct {
	// at, post and service are those of the first search.
	at            int64
	post, service string
	// mayBeListed tells that some lead was not ruled out.
	mayBeListed, isHit, wasArrested bool
}

// stopOutcomes joins the records of each stop, so that a traveller with several leads counts once.
type stopOutcomes map[watchlist.QueryID]stopOutcome

func (all stopOutcomes) add(a *watchlist.Adjudication) {
	if a.Encounter.Discreet || a.Skipped() || a.Encounter.Object != "" || a.Specimen || (a.Compared != nil && a.Compared.Specimen) {
		return
	}
	s, isKnown := all[a.StopID()]
	if !isKnown || a.Encounter.At < s.at {
		s.at, s.post, s.service = a.Encounter.At, a.Encounter.Post, a.Service
	}
	s.mayBeListed = s.mayBeListed || a.Status != watchlist.VerdictNotSamePerson
	s.isHit = s.isHit || (a.Status == watchlist.VerdictConfirmed && !a.Document)
	s.wasArrested = s.wasArrested || (a.HadCustody() && !lifecycle.IsInCare(a))
	all[a.StopID()] = s
}

func (s stopOutcome) countIn(n *client.TravellerCounts) {
	n.Referred++
	if !s.mayBeListed {
		n.Cleared++
	}
	if s.isHit {
		n.Hits++
	}
	if s.wasArrested {
		n.Arrests++
	}
}

// stopTally is the tally of the record that says most of a traveller, with the search of that record.
type stopTally struct {
	watchlist.Tally
	at         int64
	node       watchlist.NodeID
	weight     int
	isReferred bool
}

// stopTallies counts each traveller once, however many leads he has.
type stopTallies map[watchlist.QueryID]stopTally

func (all stopTallies) add(a *watchlist.Adjudication) {
	t, isCounted := tallyRecord(*a)
	if !isCounted {
		return
	}
	t.Service = a.Service
	weight := 0 // An exercise yields to any real lead.
	if t.Specimens == 0 {
		weight = 1 + slices.Index([]watchlist.Verdict{
			watchlist.VerdictNotSamePerson, watchlist.VerdictInconclusive, watchlist.VerdictPossible, watchlist.VerdictConfirmed,
		}, a.Status)
	}
	s, isKnown := all[a.StopID()]
	if !isKnown || weight > s.weight {
		s = stopTally{Tally: t, at: a.Encounter.At, node: a.Encounter.Node, weight: weight, isReferred: s.isReferred}
	}
	s.isReferred = s.isReferred || isReferral(a)
	all[a.StopID()] = s
}

// travellersOut returns the counts of a period. They are unknown if some of its records may have been deleted.
func travellersOut(sum *periodSum, now time.Time, round func(uint64) int64) (n client.TravellerCounts, isUnknown bool) {
	if sum.Month <= watchlist.MonthOf(now.UnixMilli() - watchlist.KeepOpen)[:len(sum.Month)] {
		return n, true
	}
	n = sum.travellers
	for _, count := range []*int64{&n.Referred, &n.Cleared, &n.Hits, &n.Arrests} {
		*count = round(uint64(*count))
	}
	return n, false
}
