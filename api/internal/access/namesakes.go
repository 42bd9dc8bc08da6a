package access

import (
	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// withheld stands for the category and the action of an unsettled namesake, since the contract requires both.
const withheld = "withheld"

// ConcealCandidates leaves of each unsettled namesake only what a referral needs. Anybody can claim that a traveller cannot answer,
// so anything more would let the first line read the list by common names.
func ConcealCandidates(l *client.Lead) {
	for i, c := range l.Candidates {
		if !c.Unsettled {
			continue
		}
		l.Candidates[i] = client.Candidate{
			Rank: c.Rank, EntryId: c.EntryId, Revision: c.Revision, Status: c.Status, Specimen: c.Specimen,
			Unsettled: true, Band: c.Band, Threshold: c.Threshold, Category: withheld, Action: withheld,
			Names: []client.Name{}, Births: []client.Birth{}, Faces: []string{}, Evidence: []client.Evidence{},
			Adjustments: []client.Adjustment{},
			CarriedBy:   []client.EvidenceKind{}, ContradictedBy: []client.EvidenceKind{}, WouldSettle: []client.Settle{},
		}
	}
}

// ConcealAlert returns a referral's alert and the extract that was compared. For an officer, both lack the entry of an unsettled
// namesake until the second line has confirmed.
func ConcealAlert(c *request.Call, r *watchlist.Referral, alert lifecycle.Alert) (lifecycle.Alert, *watchlist.Entry) {
	if c.Caller.Role != watchlist.RoleOfficer || !r.State.Concealed {
		return alert, r.State.Compared
	}
	alert.Entry = nil
	return alert, nil
}
