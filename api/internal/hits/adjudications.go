package hits

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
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
	StreamLife    time.Duration
	// ConvertToJPEG makes a photo that a browser can show.
	ConvertToJPEG func(ctx context.Context, photo []byte) ([]byte, error)
}

const (
	// verdictTimeout is how long an officer waits for the cluster to take a verdict, before it is kept here.
	verdictTimeout = 3 * time.Second
	// pollInterval bounds how often, and how seldom, a list that is waited for is read.
	pollInterval = 500 * time.Millisecond
	pollPause    = 50 * time.Millisecond
)

// verdictInput is what both operations that take a verdict have in common.
type verdictInput struct {
	verdict gen.Verdict
	grounds []gen.Ground
	note    string
}

// GiveVerdict records the verdict of a lead's reader on one of its candidates.
func (h *Handler) GiveVerdict(ctx context.Context, req gen.GiveVerdictRequestObject) (gen.GiveVerdictResponseObject, error) {
	in := req.Body
	e, err := h.Receipts.Open(in.Receipt, watchlist.EntryID(in.EntryId))
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	out, err := h.recordVerdict(ctx, e, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.GiveVerdict200JSONResponse(out), err
}

// DecideAdjudication records the verdict of somebody of the second line.
func (h *Handler) DecideAdjudication(
	ctx context.Context, req gen.DecideAdjudicationRequestObject,
) (gen.DecideAdjudicationResponseObject, error) {
	in := req.Body
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := h.recordVerdict(ctx, a.Encounter, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.DecideAdjudication200JSONResponse(out), err
}

// recordVerdict replicates a verdict. A verdict that can't be replicated is stored in the audit event, and the outbox retries it
// from there.
func (h *Handler) recordVerdict(
	ctx context.Context, e watchlist.Encounter, in verdictInput, i request.Idempotency,
) (out gen.VerdictTaken, err error) {
	c := request.CallOf(ctx)
	own, err := h.Cluster.Origin()
	if err != nil {
		return out, err
	}
	id := watchlist.NewAdjudicationID(own.Country, e.Query, e.Entry)
	isDocument := h.Records.IsReport(e.Entry)
	c.Event.Query, c.Event.Subject = e.Query, "adjudication:"+string(id)
	c.RecordSubject(e.Entry, isDocument)
	c.Event.Changes = []string{"verdict=" + string(in.verdict)}
	if c.Caller.Machine {
		return out, request.FailWithAdvice("people_only")
	}
	step := watchlist.VerdictStep{
		Verdict: watchlist.Verdict(in.verdict), Grounds: wire.CastAll[watchlist.Ground](in.grounds), Note: strings.TrimSpace(in.note),
		By: c.Caller.ID, Role: c.Caller.Role, Post: h.PostOf(c), At: h.Now().UnixMilli(),
	}
	if step.ID, err = h.DeriveID(c, i, "verdict"); err != nil {
		return out, err
	}
	f := watchlist.Finding{Encounter: e, Step: &step}
	if v := f.Validate(); len(v) > 0 {
		return out, v
	}
	out.Id = string(id)
	r, err := h.ProposeWithin(ctx, verdictTimeout, i, command.Adjudicate{Findings: []watchlist.Finding{f}})
	switch {
	case err == nil:
		out.Status, out.Awaits, out.Index, out.Replayed = gen.Verdict(r.Status), r.Awaits, int64(r.Index), r.Replayed
		out.Advice = nextStepOut(watchlist.Referral{Document: isDocument, Status: r.Status, Awaits: r.Awaits, Single: r.Single})
		if r.Status == watchlist.VerdictPossible {
			out.AttachToken = h.issueAttachToken(c, id, &e)
		}
		return out, nil
	case !request.IsRetryable(err):
		return out, explainVerdictRefusal(err)
	}
	step.Kept = true
	c.Event.Findings = []watchlist.Finding{f}
	out.Kept, out.Status = true, gen.Verdict(watchlist.VerdictPossible)
	out.Advice = wire.AdviceOut(watchlist.KeptAdvice(step.Verdict, request.AsError(err).Code == "at_home"))
	if step.Verdict == watchlist.VerdictPossible || step.Verdict == watchlist.VerdictConfirmed {
		out.AttachToken = h.issueAttachToken(c, id, &e)
	}
	return out, nil
}

func explainVerdictRefusal(err error) error {
	var refused *request.Error
	if errors.As(err, &refused) && (refused.Code == "people_only" || refused.Code == "same_person" || refused.Code == "bad_transition") {
		return request.FailWithAdvice(refused.Code)
	}
	return err
}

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

// AddFollowUp records what was done after a hit.
func (h *Handler) AddFollowUp(ctx context.Context, req gen.AddFollowUpRequestObject) (gen.AddFollowUpResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "adjudication:"+req.Adjudication, []string{"measure=" + string(req.Body.Measure)}
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.Event.Query = a.Encounter.Query
	c.RecordSubject(a.Encounter.Entry, h.Records.IsAboutDocument(&a))
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, req.Body)
	r, err := h.Propose(ctx, idem, command.FollowUpAdd{Adjudication: a.ID, Measure: watchlist.Measure(req.Body.Measure)})
	if request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("not_confirmed", "Only a confirmed hit records what followed: decide first.")
	}
	return gen.AddFollowUp200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, err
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
