package stop

import "vigie/watchlist"

// ListCorrected returns the records whose traveller was corrected at home, each with its CorrectedAt.
func (c *RecordCopies) ListCorrected() map[watchlist.AdjudicationID]int64 {
	records := c.snapshot().Records
	corrected := map[watchlist.AdjudicationID]int64{}
	for i := range records {
		if a := &records[i]; a.CorrectedAt != 0 {
			corrected[a.ID] = a.CorrectedAt
		}
	}
	return corrected
}

// ListInherited returns the records of searches that another machine than own made at this post.
func (c *RecordCopies) ListInherited(own watchlist.NodeID) (ids []watchlist.AdjudicationID) {
	records := c.snapshot().Records
	for i := range records {
		if records[i].Encounter.Node != own {
			ids = append(ids, records[i].ID)
		}
	}
	return ids
}

// NoteLogin notes the login of an account of the home.
func (c *RecordCopies) NoteLogin(account, login string) error {
	return c.update(func(f *copiesFile) { f.Logins[account] = login })
}
