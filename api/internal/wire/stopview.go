package wire

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/stop/stopview"
)

// StopViewOut converts the view of a stop. findLogin names an account, or returns "".
func StopViewOut(v stopview.View, findLogin func(string) string) *client.StopView {
	out := &client.StopView{HeldBy: v.Custody.FindRecipient(), Evidence: watchlist.Map(v.Weigh(stopview.Papers{}), PersonEvidenceOut)}
	out.Warnings = watchlist.Map(v.Warnings, StopWarningOut)
	for _, p := range v.Photos {
		out.Photos = append(out.Photos, client.ListedPhoto{EntryId: string(p.Entry), FaceId: p.Face.ID})
	}
	if len(v.Warrants) > 1 {
		out.Warrants = Map(v.Warrants, warrantOut)
	}
	for _, m := range v.Custody {
		step := client.CustodyStep{RecordId: string(m.Record), FollowUp: FollowUpOut(m.FollowUp, findLogin), AwaitsReview: m.AwaitsReview}
		if r := m.Reviewer; r != nil {
			step.InError, step.ReviewedBy, step.ReviewedAt = r.Review.Error, cmp.Or(findLogin(r.By), r.By), TimeAt(r.At)
		}
		out.Custody = append(out.Custody, step)
	}
	return out
}

func warrantOut(l stopview.Lead) client.StopWarrant {
	out := client.StopWarrant{RecordId: string(l.Record.ID), EntryId: string(l.Record.EntryID()), SamePerson: l.IsSamePerson}
	if e := l.Entry; e != nil {
		out.CaseReference, out.Offence, out.LegalBasis = e.CaseReference, e.Offence, e.LegalBasis
	}
	return out
}

// FollowUpOut converts a measure.
func FollowUpOut(f watchlist.FollowUp, findLogin func(string) string) client.FollowUp {
	return client.FollowUp{
		Measure: client.Measure(f.Measure), By: f.By, ByLogin: findLogin(f.By), At: TimeAt(f.At), OwnerAgreed: f.OwnerAgreed,
		Kept:      f.ID != "",
		Recipient: f.Recipient, Escaped: f.Escaped, OrderedBy: f.OrderedBy, Call: string(f.Call),
	}
}

// PersonEvidenceOut converts the evidence on one listed person.
func PersonEvidenceOut(e stopview.Evidence) client.PersonEvidence {
	lineOut := func(l stopview.Line) client.EvidenceLine {
		return client.EvidenceLine{
			Side: string(l.Side), Kinds: watchlist.Map(l.Kinds, kindOut), Text: AdviceOut(l.Text), Agreement: string(l.Agreement),
		}
	}
	noteOut := func(n stopview.Note) client.EvidenceNote {
		return client.EvidenceNote{Kind: kindOut(n.Kind), Text: AdviceOut(n.Text)}
	}
	return client.PersonEvidence{
		EntryIds: CastAll[string](e.Entries), Name: e.Name, Lines: Map(e.Lines, lineOut), Question: AdviceOut(e.Question()),
		Notes: watchlist.Map(e.Notes, noteOut),
	}
}

// StopWarningOut converts a warning.
func StopWarningOut(w stopview.Warning) client.StopWarning {
	return client.StopWarning{Kind: w.Kind, Text: AdviceOut(w.Text), Brief: AdviceOut(w.Abridge())}
}

// InFavourOut says what the results of a search have in a traveller's favour, such as another face.
func InFavourOut(results watchlist.ComparisonResults) *[]client.Advice {
	return listFindings(results, stopview.Against)
}

// OtherFindingsOut says what InFavourOut leaves out of the comparisons that were made.
func OtherFindingsOut(results watchlist.ComparisonResults) *[]client.Advice {
	return listFindings(results, stopview.For, stopview.Undecided)
}

func listFindings(results watchlist.ComparisonResults, sides ...stopview.Side) *[]client.Advice {
	var lines []client.Advice
	for _, l := range stopview.WeighResults(results).Lines {
		if slices.Contains(sides, l.Side) {
			lines = append(lines, AdviceOut(l.Text))
		}
	}
	return OptionalList(lines)
}
