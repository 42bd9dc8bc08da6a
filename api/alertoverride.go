package api

import (
	"context"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

var overrideSteps = map[gen.AlertOverrideInputStep]watchlist.OverrideStep{
	gen.AlertOverrideInputStepPropose:  watchlist.OverridePropose,
	gen.AlertOverrideInputStepApprove:  watchlist.OverrideApprove,
	gen.AlertOverrideInputStepWithdraw: watchlist.OverrideWithdraw,
}

// DecideAlertOverride proposes, approves or withdraws that an entry alerts on its name anyway.
func (s *service) DecideAlertOverride(
	ctx context.Context, req gen.DecideAlertOverrideRequestObject,
) (gen.DecideAlertOverrideResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Reason, c.event.Changes = in.Reason, []string{"alert_override=" + string(in.Step)}
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Entry, IfMatch: req.Params.IfMatch, Body: in}}
	withdraws := in.Step == gen.AlertOverrideInputStepWithdraw
	e, err := s.loadEntry(ctx, req.Entry, req.Params.IfMatch, !withdraws, idem.key != "")
	if err != nil {
		return nil, err
	}
	put := command.AlertOverridePut{Entry: e.ID, IfRevision: e.Revision, Step: overrideSteps[in.Step], Reason: in.Reason}
	if !withdraws {
		if put.NameAlerts, err = s.estimateNameAlerts(ctx, e.ID, in.Reason); err != nil {
			return nil, err
		}
		c.event.Changes = append(c.event.Changes, "name_alerts_per_day="+strconv.FormatFloat(put.NameAlerts, 'g', 3, 64))
	}
	r, err := s.propose(ctx, idem, put)
	if err != nil {
		return nil, explainOverrideRefusal(err)
	}
	c.headers["ETag"] = formatETag(r.Revision)
	out := gen.EntryWrittenJSONResponse{Id: req.Entry, Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	return gen.DecideAlertOverride200JSONResponse{EntryWrittenJSONResponse: out}, nil
}

// estimateNameAlerts gives the false alerts a day that an override of the entry is expected to
// raise, at the traffic that the node is configured with.
func (s *service) estimateNameAlerts(ctx context.Context, id watchlist.EntryID, reason string) (float64, error) {
	var impact *watchlist.Impact
	q := watchlist.ImpactQuery{Entry: id, Purpose: watchlist.PurposeInvestigation, Reason: reason}
	if err := s.runInSlot(ctx, func() (err error) { impact, err = s.deps.Matcher.Impact(ctx, q); return err }); err != nil {
		return 0, err
	}
	return finite(impact.NameAlerts), nil
}

// explainOverrideRefusal words a refusal of the state machine.
func explainOverrideRefusal(err error) error {
	e := asAPIError(err)
	switch e.code {
	case "exists":
		e.detail = "The entry alerts anyway already, or a proposal waits: approve or withdraw that first."
	case "people_only":
		e.detail = "Administrators decide in person that an entry alerts anyway: sign in with an account."
	case "same_person":
		e.detail = "Whoever proposed that the entry alerts anyway can't approve it: ask another administrator."
	case "bad_transition":
		e.detail = "The entry is withdrawn, or nothing is proposed for it. A change of its names ends a proposal: propose it again."
	}
	return e
}

// overrideOut converts an entry's alert override. It returns the zero value, which answers leave out, if there is none.
func overrideOut(e *watchlist.Entry) gen.AlertOverride {
	o := e.AlertOverride
	if o == nil {
		return gen.AlertOverride{}
	}
	out := gen.AlertOverride{
		State: gen.AlertOverrideStateProposed, Reason: o.Reason, ProposedBy: o.ProposedBy, ProposedAt: optionalTime(o.ProposedAt),
		ApprovedBy: o.ApprovedBy, ApprovedAt: optionalTime(o.ApprovedAt), NameAlertsPerDay: o.NameAlerts,
	}
	if e.AlertsAnyway() {
		out.State = gen.AlertOverrideStateApproved
	}
	return out
}

// warnOfEndedOverride tells whoever changes an entry that the change ends its override.
func warnOfEndedOverride(e, before *watchlist.Entry) []gen.Warning {
	if before.AlertOverride == nil || e.AlertOverride != nil {
		return nil
	}
	return []gen.Warning{{
		Pointer: "/names", Code: "alert_override_ended",
		Detail: "the names changed, which ends the decision or proposal that the entry alerts anyway: " +
			"propose it again if it is still needed",
	}}
}
