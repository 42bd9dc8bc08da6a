package stop

import (
	"context"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// proposeInOrder proposes a verdict or a measure on a record. It fails with watchlist.ErrNoLeader if the command must go through the
// outbox instead: the node is cut off, or earlier findings on the record are still there.
func (h *Handler) proposeInOrder(
	ctx context.Context, id watchlist.AdjudicationID, i request.Idempotency, body command.Body,
) (command.Result, error) {
	stamp := h.Node.Consensus.Stamp()
	if h.Node.Records.DecidesAlone() && !stamp.Diverged && (h.Node.Records.IsEdgePost() || !stamp.Connected || !h.awaitSent(ctx, id)) {
		return command.Result{}, watchlist.ErrNoLeader
	}
	return h.ProposeWithin(ctx, verdictTimeout, i, body)
}

// awaitSent gives the outbox of a connected node a moment to send the findings on a record, and reports whether it has.
func (h *Handler) awaitSent(ctx context.Context, id watchlist.AdjudicationID) bool {
	for deadline := time.Now().Add(verdictTimeout); ; time.Sleep(pollPause) {
		if a, err := h.Node.Records.Adjudication(id); err != nil || !a.Local.Unsent {
			return true
		}
		if !h.Node.Consensus.Stamp().Connected || ctx.Err() != nil || time.Now().After(deadline) {
			return false
		}
	}
}

// keepVerdict lets a verdict and the other leads that follow it take effect on this node, and puts them into the audit event, from
// which the outbox sends them on.
func (h *Handler) keepVerdict(c *request.Call, findings []watchlist.Finding) (out client.VerdictTaken, stop lifecycle.Stop, err error) {
	f := &findings[0]
	a, err := h.Node.Records.FindOrOpen(&f.Encounter)
	if err != nil {
		return out, nil, err
	}
	a.Local.Unsent = true
	out = client.VerdictTaken{Id: string(a.ID), Kept: true, Replayed: lifecycle.Knows(&a, f)}
	stop = h.Node.Records.GatherStop(&a, f.SameAs)
	if out.Replayed {
		return out, stop, nil
	}
	if err := h.refuseSecondAccount(c, &a, f.Step.Verdict); err != nil {
		return out, nil, err
	}
	stop.UseCurrentRules()
	f.Step.At = stop.DateNext(f.Step.At)
	f.Step.Sequence = h.numberNext(stop)
	switch lifecycle.PrepareKeptVerdict(a, stop[0].Alert, f) {
	case watchlist.VerdictSamePerson:
		return out, nil, request.FailWithAdvice("same_person")
	case watchlist.VerdictDecided:
		return out, nil, request.FailWithAdvice("bad_transition")
	case watchlist.VerdictTooMany:
		return out, nil, request.FailField("invalid", "/verdict", "too_many", "the record is full")
	}
	stop.Take(f, f.Step.At)
	for i := 1; i < len(findings); i++ {
		other := &findings[i]
		record, err := h.Node.Records.FindOrOpen(&other.Encounter)
		if err != nil {
			return out, nil, err
		}
		lead := &lifecycle.Lead{Record: &record, Alert: h.Node.Records.FindAlert(&record)}
		other.Step.At, other.Step.Sequence = f.Step.At, f.Step.Sequence
		other.Step.Kept, other.Basis = true, lifecycle.NewBasis(&record, lead.Alert)
		stop = stop.AddLead(lead, other, f.Step.At)
	}
	c.Event.Findings = findings
	return out, stop.DropSplit(), nil
}

// numberNext returns the sequence of the next verdict or measure that this node keeps on a stop.
func (h *Handler) numberNext(stop lifecycle.Stop) watchlist.Sequence {
	return stop.NumberNext(h.Node.Consensus.Stamp().Node, h.Now().UnixMilli())
}

// keepMeasure is like keepVerdict, for a measure that a refreshed record allows.
func (h *Handler) keepMeasure(
	c *request.Call, a watchlist.Adjudication, alert lifecycle.Alert, add command.FollowUpAdd, i request.Idempotency,
) (out gen.AddFollowUp200JSONResponse, err error) {
	stop := h.Node.Records.GatherStop(&a)
	m := watchlist.FollowUp{
		Measure: add.Measure, OwnerAgreed: add.OwnerAgreed, By: c.Caller.ID, At: stop.DateNext(h.Now().UnixMilli()),
		AfterSteps: len(a.Steps), ByFirstLine: h.Records.IsFirstLine(c), MeasureDetails: add.Details, Sequence: h.numberNext(stop),
		OthersHeld: len(a.OthersHeld),
	}
	m.ID = h.DeriveID(c, i, "measure")
	f := watchlist.Finding{Encounter: a.Encounter, Measure: &m, Basis: lifecycle.NewBasis(&a, alert)}
	out = gen.AddFollowUp200JSONResponse{Id: string(a.ID), Kept: true}
	switch {
	case lifecycle.Knows(&a, &f) || !stop.TakeMeasure(m):
		out.Replayed = true
	case len(a.FollowUps) > watchlist.MaxFollowUps:
		return out, request.FailField("invalid", "/measure", "too_many", "a hit takes at most 10 measures")
	default:
		c.Event.Findings = []watchlist.Finding{f}
	}
	return out, nil
}
