package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// verdictTimeout is how long an officer waits for the cluster to take a verdict,
	// before it is kept here.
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

// GiveVerdict records what whoever saw a lead found out about one of its candidates.
func (s *service) GiveVerdict(ctx context.Context, req gen.GiveVerdictRequestObject) (gen.GiveVerdictResponseObject, error) {
	in := req.Body
	e, err := s.open(in.Receipt, watchlist.EntryID(in.EntryId))
	if err != nil {
		return nil, err
	}
	idem := newIdempotency(req.Params.IdempotencyKey, "", in)
	out, err := s.recordVerdict(ctx, e, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.GiveVerdict200JSONResponse(out), err
}

// DecideAdjudication records the verdict of somebody of the second line.
func (s *service) DecideAdjudication(ctx context.Context, req gen.DecideAdjudicationRequestObject) (gen.DecideAdjudicationResponseObject, error) {
	in := req.Body
	a, err := s.findLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	idem := newIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := s.recordVerdict(ctx, a.Encounter, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.DecideAdjudication200JSONResponse(out), err
}

// findLatest is like Find, but also finds a record that was written at another node a moment ago.
func (s *service) findLatest(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := s.find(ctx, id)
	if !errors.Is(err, watchlist.ErrNotFound) {
		return a, err
	}
	if err := s.catchUp(ctx); err != nil {
		return a, err
	}
	return s.find(ctx, id)
}

// find reads a record. A discreet alert of another service is not found.
func (s *service) find(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := s.deps.Adjudications.Adjudication(watchlist.AdjudicationID(id))
	if err != nil {
		return a, err
	}
	v, err := s.visibilityOf(callOf(ctx))
	if err == nil && s.hidesRecord(v, &a) {
		return watchlist.Adjudication{}, watchlist.ErrNotFound
	}
	return a, err
}

// recordVerdict replicates a verdict. A verdict that can't be replicated is stored in the audit event, and the outbox retries it
// from there.
func (s *service) recordVerdict(ctx context.Context, e watchlist.Encounter, in verdictInput, i idempotency) (out gen.VerdictTaken, err error) {
	c := callOf(ctx)
	own, err := s.deps.Cluster.Origin()
	if err != nil {
		return out, err
	}
	id := watchlist.NewAdjudicationID(own.Country, e.Query, e.Entry)
	isDocument := s.isReport(e.Entry)
	c.event.Query, c.event.Subject = e.Query, "adjudication:"+string(id)
	c.recordSubject(e.Entry, isDocument)
	c.event.Changes = []string{"verdict=" + string(in.verdict)}
	if c.caller.Machine {
		return out, failWithAdvice("people_only")
	}
	step := watchlist.VerdictStep{
		Verdict: watchlist.Verdict(in.verdict), Grounds: castAll[watchlist.Ground](in.grounds), Note: strings.TrimSpace(in.note),
		By: c.caller.ID, Role: c.caller.Role, Post: s.postOf(c), At: s.opt.Now().UnixMilli(),
	}
	if step.ID, err = s.deriveID(c, i, "verdict"); err != nil {
		return out, err
	}
	f := watchlist.Finding{Encounter: e, Step: &step}
	if v := f.Validate(); len(v) > 0 {
		return out, v
	}
	out.Id = string(id)
	r, err := s.proposeWithin(ctx, verdictTimeout, i, command.Adjudicate{Findings: []watchlist.Finding{f}})
	switch {
	case err == nil:
		out.Status, out.Awaits, out.Index, out.Replayed = gen.Verdict(r.Status), r.Awaits, int64(r.Index), r.Replayed
		out.Advice = nextStepOut(watchlist.Referral{Document: isDocument, Status: r.Status, Awaits: r.Awaits, Single: r.Single})
		if r.Status == watchlist.VerdictPossible {
			out.AttachToken = s.issueAttachToken(c, id, &e)
		}
		return out, nil
	case !isRetryable(err):
		return out, explainVerdictRefusal(err)
	}
	step.Kept = true
	c.event.Findings = []watchlist.Finding{f}
	out.Kept, out.Status = true, gen.Verdict(watchlist.VerdictPossible)
	out.Advice = adviceOut(watchlist.KeptAdvice(step.Verdict, asAPIError(err).code == "at_home"))
	if step.Verdict == watchlist.VerdictPossible || step.Verdict == watchlist.VerdictConfirmed {
		out.AttachToken = s.issueAttachToken(c, id, &e)
	}
	return out, nil
}

// isRetryable reports whether a failed write may succeed later, from this node or at the home of this edge post.
func isRetryable(err error) bool {
	code := asAPIError(err).code
	if code == "at_home" {
		return true
	}
	status := problemKinds[code].status
	return (status == http.StatusServiceUnavailable || status == http.StatusInsufficientStorage) && code != "node_diverged"
}

// failWithAdvice returns the refusal of a verdict or a similar decision, with advice in three languages.
func failWithAdvice(code string) *apiError {
	e := fail(code)
	if a, ok := watchlist.VerdictAdvice(code); ok {
		e.advice = adviceOut(a)
	}
	if code == "people_only" {
		e.detail = "A verdict is a person's: sign in with an account."
	}
	return e
}

func explainVerdictRefusal(err error) error {
	var refused *apiError
	if errors.As(err, &refused) && (refused.code == "people_only" || refused.code == "same_person" || refused.code == "bad_transition") {
		return failWithAdvice(refused.code)
	}
	return err
}

// GetAdjudication reads one record.
func (s *service) GetAdjudication(ctx context.Context, req gen.GetAdjudicationRequestObject) (gen.GetAdjudicationResponseObject, error) {
	if err := s.prepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	a, err := s.find(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	out := s.disclose(callOf(ctx), v, a)
	if out.Clearance, err = s.findClearance(&a); err != nil {
		return nil, err
	}
	return gen.GetAdjudication200JSONResponse(out), nil
}

// ListAdjudications lists records, the newest change first. With since it lists the later changes, and can wait for some.
func (s *service) ListAdjudications(ctx context.Context, req gen.ListAdjudicationsRequestObject) (gen.ListAdjudicationsResponseObject, error) {
	c, p := callOf(ctx), req.Params
	q := watchlist.AdjudicationQuery{
		Newest: p.Since == "", Status: watchlist.Verdict(p.Status), Entry: watchlist.EntryID(p.EntryId), Limit: cmp.Or(p.Limit, defaultPage),
	}
	from := p.Since
	if q.Newest {
		q.From, from = watchlist.AdjudicationPlace{Index: ^uint64(0)}, p.Before
	}
	if from != "" {
		var ok bool
		if q.From, ok = placeIn(from); !ok {
			return nil, fail("cursor_invalid")
		}
	}
	if err := s.prepareRead(ctx, false, p.MinIndex); err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	found, err := s.awaitRecords(ctx, v, q, time.Duration(p.Wait)*time.Second)
	if err != nil {
		return nil, err
	}
	c.setStamp(s.deps.Consistency.Stamp())
	out := gen.AdjudicationList{Items: []gen.Adjudication{}, Next: p.Since}
	for _, a := range found {
		out.Items = append(out.Items, s.disclose(c, v, a))
	}
	if n := len(found); n > 0 && (!q.Newest || n == q.Limit) {
		out.Next = placeOut(found[n-1].Index, found[n-1].Place)
	}
	if len(found) == 0 && p.Wait > 0 {
		c.event.Kind = "" // nothing was disclosed, and the next request waits again
	}
	return gen.ListAdjudications200JSONResponse(out), nil
}

// awaitRecords reads a list of records repeatedly, until it is not empty or the wait is over.
func (s *service) awaitRecords(ctx context.Context, v visibility, q watchlist.AdjudicationQuery, wait time.Duration) ([]watchlist.Adjudication, error) {
	for until := time.Now().Add(wait); ; {
		seen := s.deps.Consistency.Stamp().AppliedIndex
		found, err := s.readVisibleRecords(v, q)
		left := time.Until(until)
		if err != nil || len(found) > 0 || left <= 0 || s.stopping.Load() || ctx.Err() != nil {
			return found, err
		}
		wctx, cancel := context.WithTimeout(ctx, min(left, pollInterval))
		_ = s.deps.Consistency.WaitIndex(wctx, seen+1) // looking for nothing does no harm
		cancel()
		time.Sleep(min(left, pollPause))
	}
}

// readVisibleRecords reads the records that the reader may learn of. It reads on until the page is full, because a short page would
// reveal a discreet alert.
func (s *service) readVisibleRecords(v visibility, q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, err error) {
	for {
		page, err := s.deps.Adjudications.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range page {
			if s.hidesRecord(v, &page[i]) {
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

// placeOut writes a position in the order in which adjudications changed.
func placeOut(index uint64, place uint32) string {
	return strconv.FormatUint(index, 10) + "." + strconv.FormatUint(uint64(place), 10)
}

// placeIn reads a position that PlaceOut wrote.
func placeIn(text string) (p watchlist.AdjudicationPlace, ok bool) {
	index, place, found := strings.Cut(text, ".")
	i, ierr := strconv.ParseUint(index, 10, 64)
	n, nerr := strconv.ParseUint(place, 10, 32)
	return watchlist.AdjudicationPlace{Index: i, Place: uint32(n)}, found && ierr == nil && nerr == nil
}

// adjudicationOut converts the record of a lead's verdicts, without names.
func adjudicationOut(a watchlist.Adjudication) gen.Adjudication {
	e := &a.Encounter
	return gen.Adjudication{
		Id: string(a.ID), EntryId: string(e.Entry), Revision: int64(e.Revision), Action: gen.Action(a.Action), Status: gen.Verdict(a.Status), Awaits: a.Awaits,
		Discreet: e.Discreet, QueryId: string(e.Query), Band: gen.CandidateBand(e.Band), CarriedBy: mapAll(e.CarriedBy, kindOut),
		SearchedAt: timeAt(e.At), SearchedBy: e.By, Node: string(e.Node), Post: e.Post, OpenedAt: timeAt(a.OpenedAt), ChangedAt: timeAt(a.ChangedAt),
		KeepUntil: timeAt(a.KeepUntil()), Steps: mapAll(a.Steps, stepOut), Place: placeOut(a.Index, a.Place),
		DecidedAt: optionalTime(a.DecidedAt),
	}
}

func stepOut(v watchlist.VerdictStep) gen.VerdictStep {
	return gen.VerdictStep{
		Verdict: gen.Verdict(v.Verdict), Grounds: castAll[gen.Ground](v.Grounds), Note: v.Note, By: v.By, Role: gen.Role(v.Role), Post: v.Post,
		At: timeAt(v.At), Kept: v.Kept, Late: v.Late,
	}
}

// AdjudicationReader reads this node's copy of what people made of candidates.
type AdjudicationReader interface {
	// Adjudication returns watchlist.ErrNotFound for an unknown id.
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
	// Clearances lists the travellers known to be others than the person of an entry.
	Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error)
	// HitReports lists those to partners and from them, with acknowledgments.
	HitReports() ([]watchlist.HitReport, error)
}
