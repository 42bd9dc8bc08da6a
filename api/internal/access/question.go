package access

import (
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// maxQuestioned is the most records that one skipped question opens, so that a common name does not fill the queue. The namesakes
// whose referral was waiting for the answer do not count.
const maxQuestioned = 3

// IssueQuestion returns the receipt of a lead's question, or "" if it asks about no namesake. This receipt is encrypted, because
// the officer must not learn the entries. It is good for no verdict and no photo.
func (rc *Receipts) IssueQuestion(c *request.Call, l *watchlist.Lead) (string, error) {
	if l.Outcome != watchlist.OutcomeNeedMore || len(l.Questioned) == 0 {
		return "", nil
	}
	r := rc.newReceipt(c, l)
	asked := 0
	for _, x := range l.Questioned {
		if !x.Unsettled {
			asked++
		}
		if asked > maxQuestioned {
			break
		}
		x.Unsettled, x.Band = true, watchlist.BandWeak
		x.CarriedBy = x.CarriedBy[:min(len(x.CarriedBy), 1)] // The receipt's length must not tell how many fields agree.
		r.Shown = append(r.Shown, makeCandidateItem(x))
	}
	return rc.encrypt(questionKeyLabel, r)
}

// OpenQuestion checks the receipt of a question, and returns what it says of each namesake.
func (rc *Receipts) OpenQuestion(text string) ([]watchlist.Encounter, error) {
	var r receipt
	isGenuine, err := rc.decrypt(questionKeyLabel, text, &r)
	if err != nil {
		return nil, err
	}
	if !isGenuine {
		return nil, request.FailField("invalid", "/receipt", "not_genuine",
			"not a question_receipt of this cluster: send that, or a lead's receipt with entry_ids")
	}
	return wire.Map(r.Shown, r.makeEncounter), nil
}
