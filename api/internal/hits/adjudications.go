package hits

import (
	"cmp"
	"context"
	"crypto/rand"
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
)

// Handler serves verdicts and what follows them.
type Handler struct {
	*request.Env
	Access        *access.Filter
	Records       *access.Records
	Receipts      *access.Receipts
	Audit         *request.Recorder
	Adjudications backend.AdjudicationReader
	Referrals     backend.Referrals
	Webhooks      backend.Webhooks
	AuditReader   backend.AuditReader
	Cluster       backend.ClusterInfo
	Handovers     backend.Handovers
	StreamLife    time.Duration
	// ConvertToJPEG makes a photo that a browser can show.
	ConvertToJPEG func(ctx context.Context, photo []byte) ([]byte, error)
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
	v, err := h.Access.VisibilityOf(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	out := h.Records.Disclose(request.CallOf(ctx), v, a)
	if out.Clearance, err = h.findClearance(&a); err != nil {
		return nil, err
	}
	return gen.GetAdjudication200JSONResponse(out), nil
}

// ListAdjudications lists records, the newest change first. With since it lists the later changes, and can wait for some.
func (h *Handler) ListAdjudications(
	ctx context.Context, req gen.ListAdjudicationsRequestObject,
) (gen.ListAdjudicationsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	q := watchlist.AdjudicationQuery{
		Newest: p.Since == "", Status: watchlist.Verdict(p.Status),
		Entry: watchlist.EntryID(p.EntryId), Limit: cmp.Or(p.Limit, request.DefaultPage),
	}
	if p.Attention {
		q.AttentionAt = h.Now().UnixMilli()
		q.ChangedSince = q.AttentionAt - watchlist.WatchHit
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
	v, err := h.Access.BeginRead(ctx, false, p.MinIndex)
	if err != nil {
		return nil, err
	}
	found, err := h.awaitRecords(ctx, v, q, time.Duration(p.Wait)*time.Second)
	if err != nil {
		return nil, err
	}
	c.SetStamp(h.Consistency.Stamp())
	out := gen.AdjudicationList{Items: []gen.Adjudication{}, Next: p.Since}
	for _, a := range found {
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

// awaitRecords reads a list of records repeatedly, until it is not empty or the wait is over.
func (h *Handler) awaitRecords(
	ctx context.Context, v access.Visibility, q watchlist.AdjudicationQuery, wait time.Duration,
) ([]watchlist.Adjudication, error) {
	for until := time.Now().Add(wait); ; {
		seen := h.Consistency.Stamp().AppliedIndex
		found, err := h.readVisibleRecords(v, q)
		left := time.Until(until)
		if err != nil || len(found) > 0 || left <= 0 || h.Stopping.Load() || ctx.Err() != nil {
			return found, err
		}
		wctx, cancel := context.WithTimeout(ctx, min(left, pollInterval))
		_ = h.Consistency.WaitIndex(wctx, seen+1) // looking for nothing does no harm
		cancel()
		time.Sleep(min(left, pollPause))
	}
}

// readVisibleRecords reads the records that the reader may learn of. It reads on until the page is full, because a short page would
// reveal a discreet alert.
func (h *Handler) readVisibleRecords(v access.Visibility, q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, err error) {
	for {
		page, err := h.Adjudications.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range page {
			if h.Access.HidesRecord(v, &page[i]) {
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

// ClearTraveller remembers the traveller of a record as another person. The numbers of their documents end here: neither log, audit
// nor idempotency record gets them.
func (h *Handler) ClearTraveller(ctx context.Context, req gen.ClearTravellerRequestObject) (gen.ClearTravellerResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	a, err := h.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	salt := make([]byte, watchlist.ClearanceSalt)
	_, _ = rand.Read(salt) // never fails since Go 1.24
	x := watchlist.Clearance{
		Adjudication: a.ID, Entry: a.Encounter.Entry, Salt: salt, Misused: in.MisusedIdentity,
		Reason: strings.TrimSpace(in.Reason), Until: in.Until.UnixMilli(),
	}
	var errs watchlist.ValidationError
	for i, n := range in.Documents {
		n = wire.NumberIn(n)
		before := len(errs)
		watchlist.CheckDocument(watchlist.Document{Type: "other", Number: n}, "/documents/"+strconv.Itoa(i), &errs)
		if len(errs) == before && !docnum.Identifies(docnum.Normalise(n)) {
			errs = append(errs, watchlist.FieldError{
				Pointer: "/documents/" + strconv.Itoa(i), Code: "malformed",
				Detail: "too short or too common to be one document's alone: others would be taken for this traveller",
			})
		}
		x.Marks = append(x.Marks, watchlist.MarkDocument(salt, x.Entry, n))
	}
	if len(errs) > 0 {
		for i := range errs { // a number is the whole item
			errs[i].Pointer = strings.TrimSuffix(errs[i].Pointer, "/number")
		}
		return nil, errs
	}
	c.Event.Changes = []string{"until=" + in.Until.UTC().Format("2006-01-02"), "documents=" + strconv.Itoa(len(in.Documents))}
	if in.MisusedIdentity {
		c.Event.Changes = append(c.Event.Changes, "misused_identity")
	}
	same := *in
	same.Documents = nil
	out, err := h.putClearance(ctx, req.Adjudication, request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, same), x)
	return gen.ClearTraveller200JSONResponse(out), err
}

// WithdrawClearance forgets the traveller again.
func (h *Handler) WithdrawClearance(
	ctx context.Context, req gen.WithdrawClearanceRequestObject,
) (gen.WithdrawClearanceResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	a, err := h.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	c.Event.Changes = []string{"withdrawn"}
	i := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := h.putClearance(ctx, req.Adjudication, i, watchlist.Clearance{Adjudication: a.ID, Reason: strings.TrimSpace(in.Reason)})
	return gen.WithdrawClearance200JSONResponse(out), err
}

// beginClearance returns the record that a clearance is about, and refuses API keys and records on documents.
func (h *Handler) beginClearance(ctx context.Context, c *request.Call, id, reason string) (watchlist.Adjudication, error) {
	c.Event.Reason, c.Event.Subject = reason, "adjudication:"+id
	if c.Caller.Machine {
		return watchlist.Adjudication{}, request.FailWithAdvice("people_only")
	}
	a, err := h.Records.FindLatest(ctx, id)
	if err == nil && h.Records.IsAboutDocument(&a) {
		return a, request.FailDetail("bad_transition", access.AboutDocumentDetail)
	}
	if err == nil {
		c.Event.Entries = []watchlist.EntryID{a.Encounter.Entry}
	}
	return a, err
}

func (h *Handler) putClearance(ctx context.Context, id string, i request.Idempotency, x watchlist.Clearance) (gen.ClearanceWritten, error) {
	r, err := h.Propose(ctx, i, command.Clear{Clearance: x})
	if err != nil {
		if e := request.AsError(err); e.Code == "bad_transition" {
			e.Detail = "Only whoever was found not to be the same person is remembered so: decide first."
		}
		return gen.ClearanceWritten{}, err
	}
	return gen.ClearanceWritten{Id: id, Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// findClearance returns the clearance of a record, or the zero value.
func (h *Handler) findClearance(a *watchlist.Adjudication) (gen.Clearance, error) {
	all, err := h.Adjudications.Clearances(a.Encounter.Entry)
	for _, c := range all {
		if c.Adjudication == a.ID {
			return gen.Clearance{
				At: wire.TimeAt(c.At), Until: wire.TimeAt(c.Until), By: c.By,
				Reason: c.Reason, MisusedIdentity: c.Misused, Documents: len(c.Marks),
			}, nil
		}
	}
	return gen.Clearance{}, err
}
