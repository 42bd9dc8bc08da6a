package stop

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// Handler serves verdicts and what follows them.
type Handler struct {
	*request.Env
	Access     *access.Filter
	Records    *access.Records
	Receipts   *access.Receipts
	Audit      *request.Recorder
	StreamLife time.Duration
}

const (
	// verdictTimeout is how long an officer waits for the cluster to take a verdict, before it is kept here.
	verdictTimeout = 3 * time.Second
	// catchUpTimeout is how long a node waits for the leader before it checks an entry.
	catchUpTimeout = 2 * time.Second
	// pollInterval bounds how often, and how seldom, a list that is waited for is read.
	pollInterval = 500 * time.Millisecond
	pollPause    = 50 * time.Millisecond
)

// GetAdjudication reads one record.
func (h *Handler) GetAdjudication(ctx context.Context, req gen.GetAdjudicationRequestObject) (gen.GetAdjudicationResponseObject, error) {
	if err := h.PrepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	a, err := h.Records.Find(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	v := h.Access.VisibilityOf(request.CallOf(ctx))
	h.Node.Releases.SearchIfDue(ctx, &a)
	out := h.Records.Disclose(request.CallOf(ctx), v, a)
	if h.requireClearance(request.CallOf(ctx), &a) != nil {
		return gen.GetAdjudication200JSONResponse(out), nil
	}
	out.Clearance, err = h.findClearance(&a)
	return gen.GetAdjudication200JSONResponse(out), err
}

// ListAdjudications lists records, the newest change first. With since it lists the later changes, and can wait for some.
func (h *Handler) ListAdjudications(
	ctx context.Context, req gen.ListAdjudicationsRequestObject,
) (gen.ListAdjudicationsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	q := watchlist.AdjudicationQuery{
		Newest: p.Since == "", Status: watchlist.Verdict(p.Status), Post: p.Post, Ticket: p.Ticket,
		Entry: watchlist.EntryID(p.EntryId), Limit: cmp.Or(p.Limit, request.DefaultPage), Unfinished: p.AtPost,
	}
	if p.Sort != "" || p.Offset > 0 || p.XVigieSearch != "" || p.ChangedWithin > 0 {
		page, err := h.listStopTable(ctx, &p, q)
		return gen.ListAdjudications200JSONResponse(page), err
	}
	if p.Attention {
		q.AttentionAt, q.Limits = h.Now().UnixMilli(), h.Records.ReadLimits()
	}
	if p.Attention || p.AtPost || p.Ticket != "" {
		q.ChangedSince = h.Now().UnixMilli() - watchlist.WatchHit
	}
	from := p.Since
	if q.Newest {
		q.From, from = watchlist.AdjudicationPlace{Index: ^uint64(0)}, p.Before
	}
	if from != "" {
		var ok bool
		if q.From, ok = wire.PlaceIn(from); !ok {
			return nil, request.Fail("cursor_invalid")
		}
	}
	if err := h.PrepareRead(ctx, false, p.MinIndex); err != nil {
		return nil, err
	}
	var filter recordFilter
	switch {
	case asksAgainstFace(p.AgainstFace) && p.AtPost:
		filter = func(a watchlist.Adjudication) bool { return isAgainstFace(a) && h.isPresent(a) }
	case asksAgainstFace(p.AgainstFace):
		filter = isAgainstFace
	case p.AtPost:
		filter = h.isPresent
	}
	found, v, err := h.awaitRecords(ctx, q, filter, time.Duration(p.Wait)*time.Second)
	if err != nil {
		return nil, err
	}
	c.SetStamp(h.Node.Consensus.Stamp())
	out := client.AdjudicationList{Items: []client.Adjudication{}, Next: p.Since}
	out.Losses = wire.DeskLossesOut(h.Node.Records.Losses(), c.Caller.Role)
	for _, a := range found {
		if q.Newest { // A reader who follows the changes gets the result of the search as the next one.
			h.Node.Releases.SearchIfDue(ctx, &a)
		}
		out.Items = append(out.Items, h.Records.Disclose(c, v, a))
	}
	if n := len(found); n > 0 && (!q.Newest || n == q.Limit) {
		out.Next = wire.PlaceOut(found[n-1].Index, found[n-1].Place)
	}
	if len(found) == 0 && p.Wait > 0 {
		c.Event.Kind = "" // nothing was disclosed, and the next request waits again
	}
	return gen.ListAdjudications200JSONResponse(out), nil
}

// recordFilter narrows a list by what the stored records do not say. The nil filter admits all.
type recordFilter func(watchlist.Adjudication) bool

// isPresent reports whether a record still counts and its traveller is at the post, by this node's list as it is now.
func (h *Handler) isPresent(a watchlist.Adjudication) bool {
	now := h.Now().UnixMilli()
	return lifecycle.IsWatched(&a, now) && h.Node.Records.ReadStop(&a).IsAtPost(now)
}

func asksAgainstFace(parameter *bool) bool { return parameter != nil && *parameter }

// isAgainstFace reports whether somebody has confirmed a traveller whose face differs from the entry, even if that no longer counts.
func isAgainstFace(a watchlist.Adjudication) bool {
	confirms := func(v watchlist.VerdictStep) bool { return v.Verdict == watchlist.VerdictConfirmed }
	return lifecycle.FindResults(&a)[0] == watchlist.ResultDifferent && slices.ContainsFunc(a.Steps, confirms)
}

// awaitRecords reads a list of records repeatedly, until it is not empty or the wait is over. It also returns what the caller may
// see by then, and fails as soon as the caller may not read any more.
func (h *Handler) awaitRecords(
	ctx context.Context, q watchlist.AdjudicationQuery, filter recordFilter, wait time.Duration,
) ([]watchlist.Adjudication, access.Visibility, error) {
	c := request.CallOf(ctx)
	for until := time.Now().Add(wait); ; {
		seen := h.Node.Consensus.Stamp().AppliedIndex
		v := h.Access.VisibilityOf(c)
		found, err := h.readVisibleRecords(v, q, filter)
		if err != nil {
			return nil, v, err
		}
		if err := c.RecheckCaller(ctx); err != nil {
			return nil, v, err
		}
		left := time.Until(until)
		if len(found) > 0 || left <= 0 || h.Stopping.Load() || ctx.Err() != nil {
			return found, v, nil
		}
		wctx, cancel := context.WithTimeout(ctx, min(left, pollInterval))
		_ = h.Node.Consensus.WaitIndex(wctx, seen+1) // looking for nothing does no harm
		cancel()
		time.Sleep(min(left, pollPause))
	}
}

// readVisibleRecords reads the records that the reader may learn of. It reads on until the page is full, because a short page would
// reveal a discreet alert.
func (h *Handler) readVisibleRecords(
	v access.Visibility, q watchlist.AdjudicationQuery, filter recordFilter,
) (out []watchlist.Adjudication, err error) {
	for {
		page, err := h.Node.Records.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range page {
			if h.Access.HidesRecord(v, &page[i]) || (filter != nil && !filter(page[i])) {
				continue
			}
			if out = append(out, page[i]); len(out) == q.Limit {
				return out, nil
			}
		}
		if len(page) < q.Limit {
			return out, nil
		}
		last := &page[len(page)-1]
		q.From = watchlist.AdjudicationPlace{Index: last.Index, Place: last.Place}
	}
}
