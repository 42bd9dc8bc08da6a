package api

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListHitReports lists the hits reported to and by partners. Those that have waited longest for an answer come first.
func (s *service) ListHitReports(ctx context.Context, req gen.ListHitReportsRequestObject) (gen.ListHitReportsResponseObject, error) {
	if err := s.prepareRead(ctx, false, req.Params.MinIndex); err != nil {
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
	v, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(hit watchlist.HitReport) bool {
		if req.Params.EntryId != "" && req.Params.EntryId != string(hit.Entry) {
			return true
		}
		return s.hidesEntry(v, hit.Entry, own.Country) || hit.Acknowledges != "" || req.Params.Waiting && hit.AnsweredAt > 0
	})
	slices.SortStableFunc(all, func(a, b watchlist.HitReport) int {
		if waits := a.AnsweredAt == 0; waits != (b.AnsweredAt == 0) {
			return map[bool]int{true: -1, false: 1}[waits]
		} else if waits {
			return cmp.Compare(a.CreatedAt, b.CreatedAt)
		}
		return cmp.Compare(b.CreatedAt, a.CreatedAt)
	})
	limit := cmp.Or(req.Params.Limit, defaultPage)
	out := gen.HitReportList{Items: []gen.HitReport{}, Truncated: len(all) > limit}
	c, now := callOf(ctx), s.opt.Now().UnixMilli()
	for _, hit := range all[:min(len(all), limit)] {
		c.event.Entries = append(c.event.Entries, hit.Entry)
		out.Items = append(out.Items, hitReportOut(hit, own.Country, now))
	}
	return gen.ListHitReports200JSONResponse(out), nil
}

func hitReportOut(hit watchlist.HitReport, own watchlist.Country, now int64) gen.HitReport {
	out := gen.HitReport{
		Id: string(hit.ID), Direction: gen.HitReportDirectionReceived, Partner: string(hit.ID.Origin()), EntryId: string(hit.Entry), Verdict: gen.Verdict(hit.Verdict),
		Post: hit.Post, At: timeAt(hit.At), Officer: hit.Officer, CreatedAt: timeAt(hit.CreatedAt), Due: timeAt(hit.Due()), Late: hit.AnsweredAt == 0 && now > hit.Due(), AnsweredBy: hit.AnsweredBy,
	}
	if hit.ID.Origin() == own {
		out.Direction, out.Partner = gen.HitReportDirectionSent, string(hit.To)
	}
	out.AnsweredAt = optionalTime(hit.AnsweredAt)
	return out
}

// AcknowledgeHitReport tells the partner that its report was read.
func (s *service) AcknowledgeHitReport(ctx context.Context, req gen.AcknowledgeHitReportRequestObject) (gen.AcknowledgeHitReportResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject = "hit-report:" + req.Adjudication
	if c.caller.Machine {
		return nil, failWithAdvice("people_only")
	}
	i := newIdempotency(req.Params.IdempotencyKey, req.Adjudication, nil)
	r, err := s.propose(ctx, i, command.Acknowledge{Report: watchlist.AdjudicationID(req.Adjudication)})
	if err != nil {
		return nil, err
	}
	c.event.Entries = []watchlist.EntryID{r.Entry}
	return gen.AcknowledgeHitReport200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, nil
}
