package stop

import (
	"vigie/watchlist"
	"vigie/watchlist/stop/stopview"
)

// MaxOtherLeads is how many leads follow one verdict or one search, so that they fit one batch of the outbox.
const MaxOtherLeads = 49

// MakeEncounter returns what is recorded of a candidate of a search, which is given as any other encounter of it.
// It counts the place of birth as birth and the parents as name, because the state machine refuses other kinds of evidence.
func MakeEncounter(search watchlist.Encounter, c watchlist.Candidate) watchlist.Encounter {
	var kinds []watchlist.EvidenceKind
	for _, kind := range c.CarriedBy {
		switch kind {
		case watchlist.EvidenceBirthPlace:
			kind = watchlist.EvidenceBirth
		case watchlist.EvidenceParents:
			kind = watchlist.EvidenceName
		}
		kinds = watchlist.AppendMissing(kinds, kind)
	}
	if c.Unsettled {
		kinds = watchlist.MarkUnsettled(kinds)
	}
	e := copySearch(search)
	e.Entry, e.Revision, e.Band, e.CarriedBy, e.Results = c.Entry.ID, c.Entry.Revision, c.Band, kinds, stopview.Summarise(c.Evidence)
	return e
}

// MakeDocumentEncounter is MakeEncounter for a reported document. The report's id takes the place of the entry's.
func MakeDocumentEncounter(search watchlist.Encounter, f watchlist.DocumentFinding) watchlist.Encounter {
	band := watchlist.BandStrong
	if f.Kind == watchlist.ReportConfusable || f.OtherType || f.IssuerUnknown {
		band = watchlist.BandPossible
	}
	e := copySearch(search)
	e.Entry, e.Revision, e.Band = watchlist.EntryID(f.Report.ID), f.Report.Revision, band
	e.CarriedBy = []watchlist.EvidenceKind{watchlist.EvidenceDocument}
	return e
}

// copySearch returns what all encounters of a search have in common.
func copySearch(e watchlist.Encounter) watchlist.Encounter {
	return watchlist.Encounter{Query: e.Query, At: e.At, Node: e.Node, Post: e.Post, By: e.By, Restricted: e.Restricted, ForDesk: e.ForDesk}
}
