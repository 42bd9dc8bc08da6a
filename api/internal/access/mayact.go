package access

import (
	"errors"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// RequireWholeStop refuses an act that holds for the whole stop, unless the caller may read every record that keeps the traveller.
func (rs *Records) RequireWholeStop(c *request.Call, a *watchlist.Adjudication) error {
	return rs.requireSiblings(c, a, func(other *watchlist.Adjudication) bool {
		rs.Node.Records.Refresh(other)
		return lifecycle.KeepsTraveller(other)
	})
}

// RequireVerdict refuses a verdict on a record that the caller may not read. A verdict counts for all warrants of the listed person,
// so the caller must be allowed to read their records too. The record need not exist yet.
func (rs *Records) RequireVerdict(c *request.Call, v Visibility, id watchlist.AdjudicationID, e *watchlist.Encounter) error {
	a, err := rs.Node.Records.Adjudication(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		a = watchlist.Adjudication{Encounter: *e}
	} else if err != nil {
		return err
	}
	if rs.Access.HidesRecord(v, &a) {
		return watchlist.ErrNotFound
	}
	return rs.requireSiblings(c, &a, func(other *watchlist.Adjudication) bool {
		own, linked := rs.Node.Records.FindAlert(&a).Entry, rs.Node.Records.FindAlert(other).Entry
		return own != nil && linked != nil && own.PersonID() == linked.PersonID() && !rs.Access.HasStopped(v, other)
	})
}

// requireSiblings refuses an act if it concerns another referred record of the stop that the caller may not read.
func (rs *Records) requireSiblings(c *request.Call, a *watchlist.Adjudication, concerns func(*watchlist.Adjudication) bool) error {
	v := rs.Access.VisibilityOf(c)
	for _, id := range a.Siblings {
		other, err := rs.Node.Records.Adjudication(id)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
		isReferred := len(other.Steps) > 0 && other.Action != watchlist.ActionDiscreetCheck
		if isReferred && rs.Access.HidesRecord(v, &other) && concerns(&other) {
			return refuseWith("not_shared", texts.Get("access.other_service"))
		}
	}
	return nil
}

// IsFirstLine reports whether the caller acts as an officer, as an edge post's supervisor does until the home appoints him.
func (rs *Records) IsFirstLine(c *request.Call) bool {
	return !c.Caller.Role.SecondLine() || rs.RequireAppointed(c) != nil
}

// RequireOwnPost lets an officer act only on a refreshed record that the desk of his own post is shown.
func (rs *Records) RequireOwnPost(c *request.Call, a *watchlist.Adjudication, alert lifecycle.Alert) error {
	if c.Caller.Role.SecondLine() {
		return nil
	}
	desk := watchlist.ReferralQuery{By: c.Caller.ID, Post: rs.ColleaguesPost(c), IsPerson: !c.Caller.Machine}
	hasMoved := desk.Post != "" && a.Encounter.Post != "" && !watchlist.SameOffice(desk.Post, a.Encounter.Post)
	isDiscreetNow := alert.Entry != nil && alert.Entry.Action == watchlist.ActionDiscreetCheck
	isOld := rs.Now().UnixMilli() >= a.ChangedAt+watchlist.WatchHit
	if hasMoved || isDiscreetNow || isOld || !lifecycle.ConcernsDesk(a, &desk, rs.Node.Records.IsEdgePost()) {
		return watchlist.ErrNotFound
	}
	return nil
}

// RequireTravellerAtDesk lets an officer see the traveller of a record only while he is at the officer's own post.
func (rs *Records) RequireTravellerAtDesk(c *request.Call, a watchlist.Adjudication) error {
	if c.Caller.Role.SecondLine() {
		return nil
	}
	stop := rs.Node.Records.ReadStop(&a)
	if err := rs.RequireOwnPost(c, &a, stop[0].Alert); err != nil {
		return err
	}
	if !stop.IsAtPost(rs.Now().UnixMilli()) {
		return request.FailDetail("forbidden", "An officer sees a traveller only while he waits or is held at the post. Ask the second line.")
	}
	return nil
}

// RequireMeasure refuses a measure on a refreshed record if it is not the caller's to record. RequireOwnPost goes first.
func (rs *Records) RequireMeasure(c *request.Call, a *watchlist.Adjudication, f watchlist.FollowUp) error {
	if f.OrderedBy != "" && !rs.IsCutOff(a.Local.Unsent, a.ChangedAt) {
		return refuseWith("measure_not_allowed", texts.Get("access.linked"))
	}
	isUnordered := f.Measure == watchlist.MeasureReleased && !f.HasDetails() && (!lifecycle.IsFreeToGo(a) || lifecycle.AwaitsSearch(a))
	switch {
	case !rs.IsFirstLine(c), !isUnordered:
	case c.Caller.Role.SecondLine():
		return rs.RequireAppointed(c)
	default:
		return refuseWith("forbidden", texts.Get("access.unordered"))
	}
	if f.Measure == watchlist.MeasureArrested && !f.IsReview() {
		return nil // Every other measure ends the stop.
	}
	return rs.RequireWholeStop(c, a)
}

// offerMeasures adds to a referral's instruction what an officer may record and print.
func (rs *Records) offerMeasures(c *request.Call, next *lifecycle.Instruction, a *watchlist.Adjudication, alert lifecycle.Alert) {
	if a == nil || c.Caller.Machine || rs.RequireOwnPost(c, a, alert) != nil {
		return
	}
	full := lifecycle.Instruct(a, alert)
	next.CanPrint = full.CanPrint && !a.IsConcealed()
	rs.offerUnordered(next, a)
	next.Measures, next.NeedsOwner = full.ListFirstLineMeasures(), full.NeedsOwner
}

// offerUnordered adds the escape and the measures on somebody's word to an instruction.
func (rs *Records) offerUnordered(next *lifecycle.Instruction, a *watchlist.Adjudication) {
	if lifecycle.KeepsTraveller(a) {
		next.OfferUnordered(a, rs.IsCutOff(a.Local.Unsent, a.ChangedAt))
	}
}

// RequireClearingLink refuses a clearance, or its revocation, that could not reach the cluster from here.
func (rs *Records) RequireClearingLink(c *request.Call) error {
	if !rs.Node.Consensus.Stamp().Connected {
		return refuseWith("no_leader", texts.Get("access.clearing_cut_off"))
	}
	return rs.RequireAppointed(c)
}

// explainNoClearing returns why the caller could clear nobody of an entry here and now, whatever the verdict, or the zero value.
func (rs *Records) explainNoClearing(c *request.Call, v Visibility, e *watchlist.Entry) client.Advice {
	err := rs.RequireClearingLink(c)
	if err == nil && e != nil && !v.GroupsOf(e).Has(GroupsToClear) {
		err = FailNotShared(e.Origin)
	}
	if err == nil {
		return client.Advice{}
	}
	return request.AsError(err).Advice
}

// refuseWith returns a refusal whose detail is the English of its advice.
func refuseWith(code string, advice texts.Text) *request.Error {
	return &request.Error{Code: code, Detail: advice.English, Advice: wire.AdviceOut(advice)}
}
