package stop

import (
	"context"
	"errors"

	"vigie/watchlist"
)

var errNotListed = errors.New("the record's entry has not arrived yet")

// fetchInherited brings a post's new machine the travellers of the referrals that its former machine made.
func (r *correctionRelay) fetchInherited(ctx context.Context) error {
	var errs []error
	for _, id := range r.Copies.ListInherited(r.Stamp().Node) {
		if r.hasInherited[id] {
			continue
		}
		err := r.fetchTraveller(ctx, id)
		r.hasInherited[id] = err == nil
		if !errors.Is(err, errNotListed) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func (r *correctionRelay) fetchTraveller(ctx context.Context, id watchlist.AdjudicationID) error {
	if !r.Stamp().Connected {
		return watchlist.ErrNoLeader
	}
	record, err := r.Records.Adjudication(id)
	if err != nil {
		return err
	}
	st, err := r.readStop(&record)
	if err != nil || st.isOverAtPost(r.Now().UnixMilli()) {
		return err
	}
	held, state, err := r.Attachment(ctx, &record)
	hasTraveller := held != nil && !held.Traveller.IsZero()
	if err != nil || hasTraveller {
		return err
	}
	if state == watchlist.AttachmentErased && r.Now().UnixMilli() >= record.AttachmentUntil() {
		return nil
	} else if state == watchlist.AttachmentErased {
		return errNotListed
	}
	answer, err := r.Home.AskTraveller(ctx, id)
	if err != nil || answer.Inherited == nil {
		return err
	}
	a := answer.Inherited
	a.Record, a.By = id, record.Encounter.By
	if c := a.Correction; c != nil {
		_, c.By = watchlist.SplitAccount(c.By)
	}
	return r.Store.putFromHome(a)
}
