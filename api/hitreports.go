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

// ListHitReports lists what partners were told of encounters with their entries, and
// what they told of encounters with ours; those that wait longest for an answer first.
func (s *service) ListHitReports(ctx context.Context, req gen.ListHitReportsRequestObject) (gen.ListHitReportsResponseObject, error) {
	if err := s.freshen(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	own, err := s.deps.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	all, err := s.deps.Adjudications.HitReports()
	if err != nil {
		return nil, err
	}
	v, err := s.sight(callOf(ctx))
	if err != nil {
		return nil, err
	}
	unseen := func(id watchlist.EntryID) bool {
		if v.rules == nil {
			return false
		}
		e, err := s.deps.Entries.Entry(id)
		if errors.Is(err, watchlist.ErrNotFound) {
			return id.Origin() == own.Country && s.keptLeft(v)
		}
		return err != nil || v.of(e) == 0
	}
	all = slices.DeleteFunc(all, func(h watchlist.HitReport) bool {
		if req.Params.EntryId != "" && req.Params.EntryId != string(h.Entry) {
			return true
		}
		return unseen(h.Entry) || h.Acknowledges != "" || req.Params.Waiting && h.AnsweredAt > 0
	})
	slices.SortStableFunc(all, func(a, b watchlist.HitReport) int {
		if waits := a.AnsweredAt == 0; waits != (b.AnsweredAt == 0) {
			return map[bool]int{true: -1, false: 1}[waits]
		} else if waits {
			return cmp.Compare(a.CreatedAt, b.CreatedAt)
		}
		return cmp.Compare(b.CreatedAt, a.CreatedAt)
	})
	limit := req.Params.Limit
	def(&limit, defaultPage)
	out := gen.HitReportList{Items: []gen.HitReport{}, Truncated: len(all) > limit}
	c, now := callOf(ctx), s.opt.Now().UnixMilli()
	for _, h := range all[:min(len(all), limit)] {
		c.event.Entries = append(c.event.Entries, h.Entry)
		out.Items = append(out.Items, hitReportOut(h, own.Country, now))
	}
	return gen.ListHitReports200JSONResponse(out), nil
}

func hitReportOut(h watchlist.HitReport, own watchlist.Country, now int64) gen.HitReport {
	out := gen.HitReport{
		Id: string(h.ID), Direction: gen.HitReportDirectionReceived, Partner: string(h.ID.Origin()), EntryId: string(h.Entry), Verdict: gen.Verdict(h.Verdict),
		Post: h.Post, At: millis(h.At), Officer: h.Officer, CreatedAt: millis(h.CreatedAt), Due: millis(h.Due()), Late: h.AnsweredAt == 0 && now > h.Due(), AnsweredBy: h.AnsweredBy,
	}
	if h.ID.Origin() == own {
		out.Direction, out.Partner = gen.HitReportDirectionSent, string(h.To)
	}
	if h.AnsweredAt > 0 {
		out.AnsweredAt = millis(h.AnsweredAt)
	}
	return out
}

// AcknowledgeHitReport tells the partner that its report was read.
func (s *service) AcknowledgeHitReport(ctx context.Context, req gen.AcknowledgeHitReportRequestObject) (gen.AcknowledgeHitReportResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject = "hit-report:" + req.Adjudication
	if c.who.Machine {
		return nil, verdictFail("people_only")
	}
	i := idempotent{key: req.Params.IdempotencyKey, request: target{Entry: req.Adjudication}}
	r, err := s.propose(ctx, i, command.Acknowledge{Report: watchlist.AdjudicationID(req.Adjudication)})
	if err != nil {
		return nil, err
	}
	c.event.Entries = []watchlist.EntryID{r.Entry}
	return gen.AcknowledgeHitReport200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, nil
}
