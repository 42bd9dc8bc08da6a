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
	// verdictPatience is how long an officer waits for the cluster to take a verdict,
	// before it is kept here.
	verdictPatience = 3 * time.Second
	// newsEvery bounds how often, and how seldom, a list that is waited for is read.
	newsEvery = 500 * time.Millisecond
	newsPause = 50 * time.Millisecond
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
	e, err := s.openReceipt(in.Receipt, watchlist.EntryID(in.EntryId))
	if err != nil {
		return nil, err
	}
	idem := idempotentFor(req.Params.IdempotencyKey, "", in)
	out, err := s.verdict(ctx, e, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.GiveVerdict200JSONResponse(out), err
}

// DecideAdjudication records the verdict of somebody of the second line.
func (s *service) DecideAdjudication(ctx context.Context, req gen.DecideAdjudicationRequestObject) (gen.DecideAdjudicationResponseObject, error) {
	in := req.Body
	a, err := s.adjudication(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	idem := idempotentFor(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := s.verdict(ctx, a.Encounter, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.DecideAdjudication200JSONResponse(out), err
}

// adjudication gives a record to decide on, also one that was written elsewhere a moment
// ago.
func (s *service) adjudication(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := s.judged(ctx, id)
	if !errors.Is(err, watchlist.ErrNotFound) {
		return a, err
	}
	if err := s.catchUp(ctx); err != nil {
		return a, err
	}
	return s.judged(ctx, id)
}

// judged reads a record; a discreet alert of another service is as if there were none.
func (s *service) judged(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := s.deps.Adjudications.Adjudication(watchlist.AdjudicationID(id))
	if err != nil {
		return a, err
	}
	v, err := s.sight(callOf(ctx))
	if err == nil && s.discreet(v, &a) {
		return watchlist.Adjudication{}, watchlist.ErrNotFound
	}
	return a, err
}

// verdict replicates a verdict. When the cluster can't take it, the audit event of the
// request carries it: that is on this disk before the answer leaves, and is sent on as
// soon as there is a leader.
func (s *service) verdict(ctx context.Context, e watchlist.Encounter, in verdictInput, i idempotent) (out gen.VerdictTaken, err error) {
	c := callOf(ctx)
	own, err := s.deps.Cluster.Origin()
	if err != nil {
		return out, err
	}
	id := watchlist.NewAdjudicationID(own.Country, e.Query, e.Entry)
	isDocument := s.isReport(e.Entry)
	c.event.Query, c.event.Subject = e.Query, "adjudication:"+string(id)
	c.auditSubject(e.Entry, isDocument)
	c.event.Changes = []string{"verdict=" + string(in.verdict)}
	if c.who.Machine {
		return out, verdictFail("people_only")
	}
	step := watchlist.VerdictStep{
		Verdict: watchlist.Verdict(in.verdict), Grounds: castAll[watchlist.Ground](in.grounds), Note: strings.TrimSpace(in.note),
		By: c.who.ID, Role: c.who.Role, Post: s.postOf(c), At: s.opt.Now().UnixMilli(),
	}
	if step.ID, err = s.id(c, i, "verdict"); err != nil {
		return out, err
	}
	f := watchlist.Finding{Encounter: e, Step: &step}
	if v := f.Validate(); len(v) > 0 {
		return out, v
	}
	out.Id = string(id)
	r, err := s.proposeWithin(ctx, verdictPatience, i, command.Adjudicate{Findings: []watchlist.Finding{f}})
	switch {
	case err == nil:
		out.Status, out.Awaits, out.Index, out.Replayed = gen.Verdict(r.Status), r.Awaits, int64(r.Index), r.Replayed
		out.Advice = nextStepOut(watchlist.Referral{Document: isDocument, Status: r.Status, Awaits: r.Awaits, Single: r.Single})
		if r.Status == watchlist.VerdictPossible {
			out.AttachToken = s.issueAttachToken(c, id, &e)
		}
		return out, nil
	case !keepable(err):
		return out, verdictRefused(err)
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

// keepable reports whether a write may succeed later from this very node, or at the home of
// this edge post.
func keepable(err error) bool {
	code := asAPIError(err).code
	if code == "at_home" {
		return true
	}
	status := problemKinds[code].status
	return (status == http.StatusServiceUnavailable || status == http.StatusInsufficientStorage) && code != "node_diverged"
}

// verdictFail is a refusal with what to do in three languages.
func verdictFail(code string) *apiError {
	e := fail(code)
	if a, ok := watchlist.VerdictAdvice(code); ok {
		e.advice = adviceOut(a)
	}
	if code == "people_only" {
		e.detail = "A verdict is a person's: sign in with an account."
	}
	return e
}

func verdictRefused(err error) error {
	var refused *apiError
	if errors.As(err, &refused) && (refused.code == "people_only" || refused.code == "same_person" || refused.code == "bad_transition") {
		return verdictFail(refused.code)
	}
	return err
}

// GetAdjudication reads one record.
func (s *service) GetAdjudication(ctx context.Context, req gen.GetAdjudicationRequestObject) (gen.GetAdjudicationResponseObject, error) {
	if err := s.freshen(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	a, err := s.judged(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	v, err := s.sight(callOf(ctx))
	if err != nil {
		return nil, err
	}
	out := s.discloseRecord(callOf(ctx), v, a)
	if out.Clearance, err = s.clearanceOf(&a); err != nil {
		return nil, err
	}
	return gen.GetAdjudication200JSONResponse(out), nil
}

// ListAdjudications lists records, the newest change first; with since, those that have
// changed from there on, and waits for some.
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
	if err := s.freshen(ctx, false, p.MinIndex); err != nil {
		return nil, err
	}
	v, err := s.sight(c)
	if err != nil {
		return nil, err
	}
	found, err := s.news(ctx, v, q, time.Duration(p.Wait)*time.Second)
	if err != nil {
		return nil, err
	}
	c.stamp(s.deps.Consistency.Stamp())
	out := gen.AdjudicationList{Items: []gen.Adjudication{}, Next: p.Since}
	for _, a := range found {
		out.Items = append(out.Items, s.discloseRecord(c, v, a))
	}
	if n := len(found); n > 0 && (!q.Newest || n == q.Limit) {
		out.Next = placeOut(found[n-1].Index, found[n-1].Place)
	}
	if len(found) == 0 && p.Wait > 0 {
		c.event.Kind = "" // nothing was disclosed, and the next request waits again
	}
	return gen.ListAdjudications200JSONResponse(out), nil
}

// news reads a list, again and again until there is something on it or the time is up.
func (s *service) news(ctx context.Context, v sight, q watchlist.AdjudicationQuery, wait time.Duration) ([]watchlist.Adjudication, error) {
	for until := time.Now().Add(wait); ; {
		seen := s.deps.Consistency.Stamp().AppliedIndex
		found, err := s.shown(v, q)
		left := time.Until(until)
		if err != nil || len(found) > 0 || left <= 0 || s.stopping.Load() || ctx.Err() != nil {
			return found, err
		}
		wctx, cancel := context.WithTimeout(ctx, min(left, newsEvery))
		_ = s.deps.Consistency.WaitIndex(wctx, seen+1) // looking for nothing does no harm
		cancel()
		time.Sleep(min(left, newsPause))
	}
}

// shown reads the records that the reader may learn of. It looks on for those that fill a
// page: a short one, or a place that others have moved, would tell of a discreet alert.
func (s *service) shown(v sight, q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, err error) {
	for {
		page, err := s.deps.Adjudications.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range page {
			if s.discreet(v, &page[i]) {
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

// placeOut and placeIn write and read a place in the order of changes.
func placeOut(index uint64, place uint32) string {
	return strconv.FormatUint(index, 10) + "." + strconv.FormatUint(uint64(place), 10)
}

func placeIn(text string) (p watchlist.AdjudicationPlace, ok bool) {
	index, place, found := strings.Cut(text, ".")
	i, ierr := strconv.ParseUint(index, 10, 64)
	n, nerr := strconv.ParseUint(place, 10, 32)
	return watchlist.AdjudicationPlace{Index: i, Place: uint32(n)}, found && ierr == nil && nerr == nil
}

func adjudicationOut(a watchlist.Adjudication) gen.Adjudication {
	e := &a.Encounter
	return gen.Adjudication{
		Id: string(a.ID), EntryId: string(e.Entry), Revision: int64(e.Revision), Action: gen.Action(a.Action), Status: gen.Verdict(a.Status), Awaits: a.Awaits,
		Discreet: e.Discreet, QueryId: string(e.Query), Band: gen.CandidateBand(e.Band), CarriedBy: list(e.CarriedBy, kindOut),
		SearchedAt: millis(e.At), SearchedBy: e.By, Node: string(e.Node), Post: e.Post, OpenedAt: millis(a.OpenedAt), ChangedAt: millis(a.ChangedAt),
		KeepUntil: millis(a.KeepUntil()), Steps: list(a.Steps, stepOut), Place: placeOut(a.Index, a.Place),
		DecidedAt: timeOut(a.DecidedAt),
	}
}

func stepOut(v watchlist.VerdictStep) gen.VerdictStep {
	return gen.VerdictStep{
		Verdict: gen.Verdict(v.Verdict), Grounds: castAll[gen.Ground](v.Grounds), Note: v.Note, By: v.By, Role: gen.Role(v.Role), Post: v.Post,
		At: millis(v.At), Kept: v.Kept, Late: v.Late,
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
