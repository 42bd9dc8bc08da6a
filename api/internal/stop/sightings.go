package stop

import (
	"context"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// NoteSighting records that a listed object was at the post. The audit event gets nothing of whoever had it.
func (h *Handler) NoteSighting(ctx context.Context, req gen.NoteSightingRequestObject) (gen.NoteSightingResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	e, search, err := h.Receipts.OpenSighting(c, in.Receipt)
	if err != nil {
		return nil, err
	}
	id := watchlist.NewAdjudicationID(h.Node.Cluster.Origin().Country, e.Query, e.Entry)
	c.Event.Query, c.Event.Subject = search, "adjudication:"+string(id)
	c.RecordSubject(e.Entry, false)
	if err := h.Records.RequireFacts(); err != nil {
		return nil, err
	}
	traveller := attachedTravellerIn(&in.Traveller)
	if err := checkSightedPerson(&traveller); err != nil {
		return nil, err
	}
	f := watchlist.Finding{Encounter: e, Step: &watchlist.VerdictStep{
		ID: "sighting", Verdict: watchlist.VerdictInconclusive, Note: strings.TrimSpace(in.Note),
		By: c.Caller.ID, Role: watchlist.RoleOfficer, Post: h.PostOf(c), At: h.Now().UnixMilli(),
	}}
	if faults := f.Validate(); len(faults) > 0 {
		return nil, faults
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	taken, _, err := h.replicateVerdict(ctx, id, []watchlist.Finding{f}, idem)
	if err == nil && !traveller.IsZero() {
		err = h.Node.Referrals.Attach(&watchlist.Attachment{Record: id, By: c.Caller.ID, At: f.Step.At, Traveller: traveller})
	}
	out := client.ClearanceWritten{Id: string(id), Index: taken.Index, Replayed: taken.Replayed, Kept: taken.Kept}
	return gen.NoteSighting200JSONResponse(out), explainAttachmentError(err)
}

// checkSightedPerson takes only a few words about somebody who is not wanted, and whom nobody compares.
func checkSightedPerson(t *watchlist.Traveller) error {
	if len(t.Photos) > 0 {
		return request.FailField("invalid", "/traveller/photos", "not_allowed", "a sighting keeps no photo: search the person instead")
	}
	if faults := t.Validate(); !t.IsZero() && len(faults) > 0 {
		return faults
	}
	return nil
}
