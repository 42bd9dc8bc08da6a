package api

import (
	"cmp"
	"context"

	"vigie/api/gen"
	"vigie/watchlist/sharing"
)

// Losses tells which records came back after a loss.
type Losses interface {
	// Returned gives at most limit records that nobody has changed since, after the given
	// id, and the id to go on after, "" at the end.
	Returned(after string, limit int) (list []ReturnedRecord, next string, err error)
}

// ReturnedRecord is an entry or a reported document that partners or posts gave back.
type ReturnedRecord struct {
	ID       string
	Report   bool
	Revision uint64
	// Groups are those that came back; none: it is off the list.
	Groups sharing.Groups
	// LostPhotos counts the photos that nobody had to give back.
	LostPhotos int
	From       []string
	At         int64
}

// ListReturned lists the records that partners and edge posts backfilled after a loss.
func (s *service) ListReturned(ctx context.Context, req gen.ListReturnedRequestObject) (gen.ListReturnedResponseObject, error) {
	cur, err := parseCursor(req.Params.Cursor, "returned")
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(req.Params.Limit, defaultPage)
	all, next, err := s.deps.Losses.Returned(cur.After, limit)
	if err != nil {
		return nil, err
	}
	callOf(ctx).setStamp(s.deps.Consistency.Stamp())
	out := gen.ListReturned200JSONResponse{Items: mapAll(all, func(r ReturnedRecord) gen.ReturnedRecord {
		x := gen.ReturnedRecord{Record: r.ID, Kind: gen.ReturnedRecordKindEntry, Revision: int64(r.Revision), OffList: r.Groups == 0, Missing: []gen.FieldGroup{}, LostPhotos: r.LostPhotos, From: r.From, At: timeAt(r.At)}
		if r.Report {
			x.Kind = gen.ReturnedRecordKindReport
		} else if !x.OffList {
			x.Missing = append(x.Missing, groupsOut(sharing.All&^r.Groups)...)
		}
		return x
	})}
	out.Next = cur.next(next)
	return out, nil
}
