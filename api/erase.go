package api

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// EraseRecords deletes records that have ended.
func (s *service) EraseRecords(ctx context.Context, req gen.EraseRecordsRequestObject) (gen.EraseRecordsResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason = in.Reason
	if in.Ended == (len(in.Records) > 0) {
		return nil, failField("invalid", "/records", "conflict", "give records, or ended, and not both")
	}
	if in.Ended {
		if s.deps.Cluster.Status().Settings.Ended == 0 {
			// Nothing ended long ago where all is kept; taken as a time, 0 would be everything.
			return nil, failField("invalid", "/ended", "conflict", "this node keeps what has ended for ever (retention.ended: 0s): name the records")
		}
		n, err := s.deps.Eraser.EraseEnded(ctx, c.caller.ID, in.Reason)
		return gen.EraseRecords200JSONResponse{Erased: n, Refused: []gen.ErasureRefusal{}}, err
	}
	body := command.Erase{Reason: in.Reason}
	for _, id := range in.Records {
		switch _, err := s.deps.Reports.Report(watchlist.ReportID(id)); {
		case err == nil:
			body.Reports = append(body.Reports, watchlist.ReportID(id))
			c.event.Reports = append(c.event.Reports, watchlist.ReportID(id))
		case errors.Is(err, watchlist.ErrNotFound):
			body.Entries = append(body.Entries, watchlist.EntryID(id))
			c.event.Entries = append(c.event.Entries, watchlist.EntryID(id))
		default:
			return nil, err
		}
	}
	r, err := s.propose(ctx, idempotency{}, body)
	if err != nil {
		return nil, err
	}
	out := gen.EraseRecords200JSONResponse{Refused: []gen.ErasureRefusal{}}
	for _, it := range r.Items {
		if it.Code == command.OK {
			out.Erased++
			continue
		}
		why := asAPIError(convertRefusal(it))
		detail := why.title()
		if it.Code == command.BadTransition {
			detail = "It still counts: withdraw it first."
		}
		out.Refused = append(out.Refused, gen.ErasureRefusal{Record: string(it.Entry) + string(it.Report), Code: why.code, Detail: detail})
	}
	return out, nil
}

// ListErasures lists what was erased, and which nodes may still hold traces.
func (s *service) ListErasures(ctx context.Context, req gen.ListErasuresRequestObject) (gen.ListErasuresResponseObject, error) {
	cur, err := parseCursor(req.Params.Cursor, "erasures")
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(req.Params.Limit, defaultPage)
	list, next, err := s.deps.Eraser.Erasures(cur.After, limit)
	if err != nil {
		return nil, err
	}
	callOf(ctx).setStamp(s.deps.Consistency.Stamp())
	members := s.deps.Cluster.Status().Members
	out := gen.ListErasures200JSONResponse{Items: []gen.Erasure{}}
	for _, e := range list {
		x := gen.Erasure{Record: e.Record, Kind: gen.ErasureKindEntry, ErasedAt: timeAt(e.At), ErasedBy: e.By, Reason: e.Reason, Index: int64(e.Index), Revision: int64(e.Revision), TracesOn: []string{}}
		if e.Report {
			x.Kind = gen.ErasureKindReport
		}
		for _, m := range members {
			if m.Horizon < e.Index {
				x.TracesOn = append(x.TracesOn, m.Name)
			}
		}
		slices.Sort(x.TracesOn)
		out.Items = append(out.Items, x)
	}
	out.Next = cur.next(next)
	return out, nil
}

// Eraser deletes records for good.
type Eraser interface {
	// EraseEnded erases all records whose end lies back as far as they are kept.
	EraseEnded(ctx context.Context, actor, reason string) (int, error)
	// Erasures gives the notes of what was erased, page by page.
	Erasures(after string, limit int) (list []watchlist.Erasure, next string, err error)
}
