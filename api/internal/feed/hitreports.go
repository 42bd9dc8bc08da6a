package feed

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// ListHitReports lists the hits reported to and by partners. Those that have waited longest for an answer come first.
func (h *Handler) ListHitReports(ctx context.Context, req gen.ListHitReportsRequestObject) (gen.ListHitReportsResponseObject, error) {
	if err := h.PrepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	own := h.Node.Cluster.Origin()
	all, err := h.Node.Registry.HitReports()
	if err != nil {
		return nil, err
	}
	v := h.Access.VisibilityOf(request.CallOf(ctx))
	all = slices.DeleteFunc(all, func(hit watchlist.HitReport) bool {
		isRecalled := hit.Verdict == ""
		if isRecalled || (req.Params.EntryId != "" && req.Params.EntryId != string(hit.Entry)) {
			return true
		}
		if !v.SeesAll() {
			if a, err := h.Node.Registry.Adjudication(hit.ID); err == nil && h.Access.HidesRecord(v, &a) {
				return true
			}
		}
		if document, err := h.Node.Registry.Report(watchlist.ReportID(hit.Entry)); err == nil {
			return hit.Acknowledges != "" || !v.SeesReport(document)
		}
		return h.Access.HidesEntry(v, hit.Entry, own.Country) || hit.Acknowledges != ""
	})
	all = slices.DeleteFunc(joinTwinReports(all), func(hit watchlist.HitReport) bool { return req.Params.Waiting && hit.AnsweredAt > 0 })
	slices.SortStableFunc(all, func(a, b watchlist.HitReport) int {
		if waits := a.AnsweredAt == 0; waits != (b.AnsweredAt == 0) {
			return map[bool]int{true: -1, false: 1}[waits]
		} else if waits {
			return cmp.Compare(a.CreatedAt, b.CreatedAt)
		}
		return cmp.Compare(b.CreatedAt, a.CreatedAt)
	})
	all = all[min(req.Params.Offset, len(all)):]
	limit := cmp.Or(req.Params.Limit, request.DefaultPage)
	out := client.HitReportList{Items: []client.HitReport{}, Truncated: len(all) > limit}
	c, now := request.CallOf(ctx), h.Now().UnixMilli()
	for _, hit := range all[:min(len(all), limit)] {
		c.RecordSubject(hit.Entry, hit.Stop.OnDocument)
		out.Items = append(out.Items, hitReportOut(hit, own.Country, now))
	}
	return gen.ListHitReports200JSONResponse(out), nil
}

// joinTwinReports keeps one report of each stop and entry. It waits for an answer while any of its twins does.
func joinTwinReports(reports []watchlist.HitReport) (joined []watchlist.HitReport) {
	byID := map[watchlist.AdjudicationID]watchlist.HitReport{}
	var stops []*casefile.Stop
	for _, r := range reports {
		byID[r.ID] = r
		stops = append(stops, casefile.DescribeReport(&r, lifecycle.Alert{ID: r.Entry}, nil, 0))
	}
	for _, stop := range casefile.JoinTwins(stops) {
		r := byID[stop.ID]
		if slices.ContainsFunc(stop.Twins, func(id watchlist.AdjudicationID) bool { return byID[id].AnsweredAt == 0 }) {
			r.AnsweredAt, r.AnsweredBy = 0, ""
		}
		joined = append(joined, r)
	}
	return joined
}

func hitReportOut(hit watchlist.HitReport, own watchlist.Country, now int64) client.HitReport {
	out := client.HitReport{
		Id: string(hit.ID), Direction: client.HitReportDirectionReceived,
		Partner: string(hit.ID.Origin()), EntryId: string(hit.Entry), Verdict: client.Verdict(hit.Verdict),
		Post: hit.Post, At: wire.TimeAt(hit.At), Officer: hit.Officer, CreatedAt: wire.TimeAt(hit.CreatedAt),
		Due: wire.TimeAt(hit.Due()), Late: hit.AnsweredAt == 0 && now > hit.Due(), AnsweredBy: hit.AnsweredBy,
	}
	if hit.ID.Origin() == own {
		out.Direction, out.Partner = client.HitReportDirectionSent, string(hit.To)
	}
	out.Measure, out.ClearedUntil = client.Measure(hit.Measure), wire.OptionalTime(hit.ClearedUntil)
	out.Escaped, out.Ticket, out.Action = hit.Stop.Escaped, hit.Stop.Ticket, client.Action(hit.Stop.Action)
	out.DidNotCome, out.OnDocument, out.InFavour = hit.Stop.DidNotCome, hit.Stop.OnDocument, wire.InFavourOut(hit.Stop.Results)
	out.OtherFindings, out.StoppedAt = wire.OtherFindingsOut(hit.Stop.Results), wire.OptionalTime(hit.Stop.Since)
	out.CallsOwner, out.HadCustody = hit.Stop.CallsOwner, hit.Stop.HadCustody
	stop := casefile.DescribeReport(&hit, lifecycle.Alert{}, nil, now)
	out.Object = client.ObjectKind(stop.Object)
	out.Warnings = watchlist.Map(stopview.ListReportedMarks(stop.Marks, stop.Freed, ""), wire.StopWarningOut)
	out.AnsweredAt = wire.OptionalTime(hit.AnsweredAt)
	return out
}

// AcknowledgeHitReport tells the partner that its report was read.
func (h *Handler) AcknowledgeHitReport(
	ctx context.Context, req gen.AcknowledgeHitReportRequestObject,
) (gen.AcknowledgeHitReportResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "hit-report:" + req.Adjudication
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	unanswered, err := h.listUnanswered(watchlist.AdjudicationID(req.Adjudication))
	if err != nil {
		return nil, err
	}
	i := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, nil)
	var r command.Result
	for _, id := range unanswered {
		if r, err = h.Propose(ctx, i, command.Acknowledge{Report: id}); err != nil {
			return nil, err
		}
		i = request.Idempotency{} // The key stands for the first command.
	}
	c.Event.Entries = []watchlist.EntryID{r.Entry}
	return gen.AcknowledgeHitReport200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// listUnanswered returns those of a report and its twins that wait for an answer, or the report alone if none does.
func (h *Handler) listUnanswered(id watchlist.AdjudicationID) (ids []watchlist.AdjudicationID, _ error) {
	all, err := h.Node.Registry.HitReports()
	at := slices.IndexFunc(all, func(r watchlist.HitReport) bool { return r.ID == id })
	for i := range all {
		if at >= 0 && all[i].AnsweredAt == 0 && (i == at || casefile.AreTwins(&all[at], &all[i])) {
			ids = append(ids, all[i].ID)
		}
	}
	if len(ids) == 0 {
		ids = append(ids, id)
	}
	return ids, err
}
