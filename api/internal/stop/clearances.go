package stop

import (
	"context"
	"crypto/rand"
	"errors"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
	"vigie/watchlist/stop/lifecycle"
)

// ClearTraveller remembers the traveller of a record as another person. The numbers of their documents end here: neither log, audit
// nor idempotency record gets them.
func (h *Handler) ClearTraveller(ctx context.Context, req gen.ClearTravellerRequestObject) (gen.ClearTravellerResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	a, err := h.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	if err := h.requireEntry(c, &a); err != nil {
		return nil, err
	}
	salt := make([]byte, watchlist.ClearanceSalt)
	_, _ = rand.Read(salt) // never fails since Go 1.24
	x := watchlist.Clearance{
		Adjudication: a.ID, Entry: a.EntryID(), Salt: salt, Misused: in.MisusedIdentity,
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
	c.Event.Changes = []string{"withdrawn"}
	i := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	a, err := h.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if errors.Is(err, watchlist.ErrNotFound) && h.isPartners(req.Adjudication) {
		r, err := h.Propose(ctx, i, command.Acknowledge{Report: watchlist.AdjudicationID(req.Adjudication), RevokesClearance: true})
		if err == nil {
			c.Event.Entries = []watchlist.EntryID{r.Entry}
		}
		return gen.WithdrawClearance200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, err
	}
	if errors.Is(err, watchlist.ErrNotFound) && h.Node.Records.IsEdgePost() {
		return nil, request.FailDetail("at_home", "This post has only its own records of the last 30 days: revoke other clearances at home.")
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		return h.withdrawWithoutRecord(ctx, i, req, err)
	}
	if err != nil {
		return nil, err
	}
	if err := h.requireClearance(c, &a); err != nil {
		return nil, err
	}
	out, err := h.putClearance(ctx, req.Adjudication, i, watchlist.Clearance{Adjudication: a.ID, Reason: strings.TrimSpace(in.Reason)})
	return gen.WithdrawClearance200JSONResponse(out), err
}

// withdrawWithoutRecord revokes a clearance that an edge post has returned, and whose record a restore has lost. If there is no such
// clearance that the caller may see, the error is notFound.
func (h *Handler) withdrawWithoutRecord(
	ctx context.Context, i request.Idempotency, req gen.WithdrawClearanceRequestObject, notFound error,
) (gen.WithdrawClearanceResponseObject, error) {
	c, id := request.CallOf(ctx), watchlist.AdjudicationID(req.Adjudication)
	if _, err := h.Node.Records.Adjudication(id); err == nil {
		return nil, notFound // The record is hidden from the caller.
	}
	for x, err := range h.Node.Registry.NewestClearances() {
		if err != nil {
			return nil, err
		}
		if x.Adjudication != id {
			continue
		}
		e, err := h.Access.FindEntry(x.Entry)
		if err != nil {
			return nil, err
		}
		if _, err := h.Access.RequireVisible(c, e, access.GroupsToClear); err != nil {
			return nil, err
		}
		c.Event.Entries = []watchlist.EntryID{x.Entry}
		revoked := watchlist.Clearance{Adjudication: id, Entry: x.Entry, Reason: strings.TrimSpace(req.Body.Reason)}
		out, err := h.putClearance(ctx, req.Adjudication, i, revoked)
		return gen.WithdrawClearance200JSONResponse(out), err
	}
	return nil, notFound
}

// requireClearance refuses a record's clearance to a service that has not stopped the traveller and could not have given it.
func (h *Handler) requireClearance(c *request.Call, a *watchlist.Adjudication) error {
	v, e := h.Access.VisibilityOf(c), h.Node.Records.FindAlert(a).Entry
	if e == nil || h.Access.HasStopped(v, a) {
		return nil
	}
	if !v.GroupsOf(e).Has(access.GroupsToClear) {
		return access.FailNotShared(e.Origin)
	}
	return nil
}

// isPartners reports whether a record was made in another country.
func (h *Handler) isPartners(record string) bool {
	return watchlist.AdjudicationID(record).Origin() != h.Node.Cluster.Origin().Country
}

// requireEntry refuses a clearance by somebody who can't read the entry.
func (h *Handler) requireEntry(c *request.Call, a *watchlist.Adjudication) error {
	e := h.Node.Records.FindAlert(a).Entry
	if e == nil {
		return request.FailDetail("bad_transition", "This node does not have the entry, so nobody can be cleared of it here.")
	}
	_, err := h.Access.RequireVisible(c, e, access.GroupsToClear)
	return err
}

// beginClearance returns the record that a clearance is about, and refuses API keys and records on documents.
func (h *Handler) beginClearance(ctx context.Context, c *request.Call, id, reason string) (watchlist.Adjudication, error) {
	c.Event.Reason, c.Event.Subject = reason, "adjudication:"+id
	if c.Caller.Machine {
		return watchlist.Adjudication{}, request.FailWithAdvice("people_only")
	}
	if h.Node.Records.IsEdgePost() {
		if err := h.Records.RequireClearingLink(c); err != nil {
			return watchlist.Adjudication{}, err
		}
	}
	a, err := h.Records.FindLatest(ctx, id)
	if err == nil && h.Node.Records.IsAboutDocument(&a) {
		return a, request.FailDetail("bad_transition", access.AboutDocumentDetail)
	}
	if err == nil {
		c.Event.Entries = []watchlist.EntryID{a.EntryID()}
	}
	return a, err
}

func (h *Handler) putClearance(
	ctx context.Context, id string, i request.Idempotency, x watchlist.Clearance,
) (client.ClearanceWritten, error) {
	if !h.awaitSent(ctx, x.Adjudication) {
		return client.ClearanceWritten{}, request.FailDetail(
			"no_leader", "The decision has not reached the centre yet: try again in a moment.",
		)
	}
	r, err := h.Propose(ctx, i, command.Clear{Clearance: x})
	if err != nil {
		if e := request.AsError(err); e.Code == "bad_transition" {
			e.Detail = "Only whoever was found not to be the same person is remembered so: decide first. " +
				"If the entry has changed since the decision, open the record again and compare anew."
		}
		return client.ClearanceWritten{}, err
	}
	return client.ClearanceWritten{Id: id, Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// findClearance returns the clearance of a record, or the zero value.
func (h *Handler) findClearance(a *watchlist.Adjudication) (client.Clearance, error) {
	all, err := h.Node.Registry.Clearances(a.EntryID())
	for _, c := range all {
		if c.Adjudication == a.ID {
			e := h.Node.Records.FindAlert(a).Entry
			return client.Clearance{
				At: wire.TimeAt(c.At), Until: wire.TimeAt(c.Until), By: c.By,
				Reason: c.Reason, MisusedIdentity: c.Misused, Documents: len(c.Marks), Unconfirmed: c.Unconfirmed,
				Barred: e != nil && lifecycle.IsBarred(&c, e, h.Now().UnixMilli()),
			}, nil
		}
	}
	return client.Clearance{}, err
}
