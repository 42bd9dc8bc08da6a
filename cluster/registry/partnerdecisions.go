package registry

import (
	"errors"

	"vigie/watchlist"
)

var postTermsKey = []byte("terms")

// PartnerDecision returns what was decided on a partner's item, which may be nothing.
func (v *View) PartnerDecision(id watchlist.EntryID) (watchlist.PartnerDecision, error) {
	return PartnerDecisions.GetOr(v, id, watchlist.PartnerDecision{Item: id})
}

// ScreenedCopy returns what is kept of a partner's item beside the list, which may be nothing.
func (v *View) ScreenedCopy(id watchlist.EntryID) (watchlist.ScreenedCopy, error) {
	return ScreenedCopies.GetOr(v, id, watchlist.ScreenedCopy{ID: id})
}

// SentCopy returns a partner's item as it was sent, in force or not. Entry and Report are both nil if it is gone.
func (v *View) SentCopy(id watchlist.EntryID) (watchlist.ScreenedCopy, error) {
	c, err := v.ScreenedCopy(id)
	if err != nil || c.Block != "" {
		return c, err
	}
	e, err := v.Entry(id)
	if err == nil {
		c.Entry = e.Clone()
		if c.Bureau != "" {
			c.Entry.Contact = c.Contact
		}
	}
	if !errors.Is(err, watchlist.ErrNotFound) {
		return c, err
	}
	report, err := v.Report(watchlist.ReportID(id))
	if errors.Is(err, watchlist.ErrNotFound) {
		return c, nil
	}
	c.Report = report
	return c, err
}

// SentCopy is View.SentCopy.
func (s *Store) SentCopy(id watchlist.EntryID) (watchlist.ScreenedCopy, error) {
	return read(s, func(v *View) (watchlist.ScreenedCopy, error) { return v.SentCopy(id) })
}

// PendingCopies lists a partner's first n items that wait for a decision.
func (s *Store) PendingCopies(partner watchlist.Country, n int) ([]watchlist.ScreenedCopy, error) {
	return read(s, func(v *View) (list []watchlist.ScreenedCopy, _ error) {
		for r, err := range v.scanPrefix(ScreenedCopies.bucket, []byte(partner)) {
			if err != nil || len(list) >= n {
				return list, err
			}
			c, err := decodeAs[watchlist.ScreenedCopy](ScreenedCopies.bucket, r)
			if err != nil {
				return nil, err
			}
			if c.Block.AwaitsDecision() {
				list = append(list, c)
			}
		}
		return list, nil
	})
}

// PutScreenedCopy stores a copy, or deletes it if it says nothing, and keeps the count of those that wait.
func (t *Tx) PutScreenedCopy(c watchlist.ScreenedCopy) error {
	was, err := t.ScreenedCopy(c.ID)
	if err != nil || was == c {
		return err
	}
	if waits := c.Block.AwaitsDecision(); waits != was.Block.AwaitsDecision() {
		change := -1
		if waits {
			change = 1
		}
		if err := t.UpdatePartnerState(c.ID.Origin(), func(p *watchlist.PartnerState) { p.Pending += change }); err != nil {
			return err
		}
	}
	if c.Block == "" && c.Bureau == "" {
		return t.drop(ScreenedCopies.bucket, []byte(c.ID))
	}
	return ScreenedCopies.put(t, c)
}

// UnsentReports lists the hit reports that wait here. One on a refused entry counts as withheld.
func (v *View) UnsentReports() ([]watchlist.UnsentReport, error) {
	reports, err := UnsentReports.List(v)
	for i, r := range reports {
		d, err := v.PartnerDecision(r.Report.Entry)
		if err != nil {
			return nil, err
		}
		reports[i].IsWithheld = r.IsWithheld || d.IsRefusal()
	}
	return reports, err
}

// UnsentReports is View.UnsentReports.
func (s *Store) UnsentReports() ([]watchlist.UnsentReport, error) {
	return read(s, (*View).UnsentReports)
}

// PartnerState returns what is noted of a country, which may be nothing.
func (v *View) PartnerState(c watchlist.Country) (watchlist.PartnerState, error) {
	return PartnerStates.GetOr(v, c, watchlist.PartnerState{Country: c})
}

// UpdatePartnerState changes what is noted of a country.
func (t *Tx) UpdatePartnerState(c watchlist.Country, change func(*watchlist.PartnerState)) error {
	state, err := t.PartnerState(c)
	if err != nil {
		return err
	}
	change(&state)
	return t.putAs(PartnerStates.bucket, []byte(c), state)
}

// PostTerms returns the terms of this cluster's policy, or of its home's.
func (s *Store) PostTerms() (watchlist.PostTerms, error) {
	return read(s, (*View).PostTerms)
}

// PostTerms is Store.PostTerms within a view.
func (v *View) PostTerms() (watchlist.PostTerms, error) {
	return getOr(v, bucketPostTerms, postTermsKey, watchlist.PostTerms{})
}

// PutPostTerms stores the terms, or deletes them if they say nothing.
func (t *Tx) PutPostTerms(terms watchlist.PostTerms) error {
	if len(terms.Paused) == 0 && terms.Limits == (watchlist.CustodyLimits{}) && terms.RestoredTo == 0 {
		return t.drop(bucketPostTerms, postTermsKey)
	}
	return t.putAs(bucketPostTerms, postTermsKey, terms)
}
