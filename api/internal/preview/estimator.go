package preview

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/internal/backend"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// A long list is counted for so long before a dry run, and before the change itself. The cost then says that it is incomplete.
const (
	dryRunTimeout = 20 * time.Second
	changeTimeout = 3 * time.Second
)

// Estimator turns plans into costs.
type Estimator struct {
	*request.Env
	Plans     *Planner
	Upkeep    *UpkeepPlanner
	FindStops func(access.Visibility, func(access.StopPlace) bool) (gen.StopList, error)
	Partners  backend.Partners
}

// PreviewChange returns the cost of a change, and changes nothing.
func (e *Estimator) PreviewChange(ctx context.Context, req gen.PreviewChangeRequestObject) (gen.PreviewChangeResponseObject, error) {
	c := request.CallOf(ctx)
	choices := slices.DeleteFunc(e.listChoices(req.Body), func(x choice) bool { return !x.isGiven })
	if len(choices) != 1 {
		return nil, request.FailField("invalid", "", "conflict", "give exactly one change")
	}
	if !auth.Allowed(c.Caller.Principal, choices[0].permission) {
		c.RecordDenial()
		return nil, request.Fail("forbidden")
	}
	if err := e.PrepareRead(ctx, e.Consistency.Stamp().Connected, 0); err != nil {
		return nil, err
	}
	if cost := e.estimate(ctx, dryRunTimeout, choices[0].plan); cost != nil {
		return gen.PreviewChange200JSONResponse(*cost), nil
	}
	return gen.PreviewChange200JSONResponse{}, nil
}

// choice is one of the changes that a request may name.
type choice struct {
	isGiven    bool
	permission auth.Permission
	plan       plan
}

func (e *Estimator) listChoices(in *gen.PlannedChange) []choice {
	p := e.Plans
	rules := watchlist.SearchRules{TargetFPIR: in.SearchRules.TargetFpir, MinorsFPIR: in.SearchRules.MinorsFpir}
	set := cmp.Or(in.ChangeEntries, &gen.SetChange{})
	return []choice{
		{in.Policy != nil, auth.ClusterManage, p.planPolicy(in.Policy)},
		{rules.TargetFPIR > 0, auth.CalibrationDecide, p.planRules(0, rules)},
		{in.AcceptRules > 0, auth.CalibrationDecide, p.planRules(in.AcceptRules, rules)},
		{in.ChangeEntries != nil, auth.ImportsWrite, p.planSetChange(*set, true)},
		{in.UndoImport != "", auth.ImportsWrite, p.planUndo(in.UndoImport, false)},
		{in.UndoReports != "", auth.DocumentsWrite, p.planUndo(in.UndoReports, true)},
		{len(in.Erase) > 0, auth.EntriesDecide, p.planErasure(in.Erase)},
		{in.EraseEnded, auth.EntriesDecide, p.planErasure(nil)},
		{in.RemovePartner != "", auth.ClusterManage, p.planPartnerRemoval(in.RemovePartner, true)},
		{in.RemovePost != "", auth.ClusterManage, p.planLockout(in.RemovePost, "")},
		{in.RemoveMember != "", auth.ClusterManage, p.planLockout("", in.RemoveMember)},
		{in.Stolen != "", auth.ClusterManage, p.planLockout(in.Stolen, in.Stolen)},
		{in.Decide.Id != "", auth.ClusterManage, e.planDecision(in.Decide)},
		{in.ReplaceKeys, auth.ClusterManage, e.Upkeep.countKeyReplacement},
		{in.OpenEpoch, auth.ClusterManage, countEpoch},
		{in.ResumeFeed != "", auth.ClusterManage, e.Upkeep.planResumption(in.ResumeFeed)},
		{in.ConfirmClock, auth.ClusterManage, e.Upkeep.countClockConfirmation},
		{in.ClearWebhook != "", auth.WebhooksManage, e.Upkeep.planWebhookClearing(in.ClearWebhook)},
	}
}

func (e *Estimator) planDecision(in gen.PartnerDecisionInput) plan {
	if watchlist.DecisionKind(in.Decision) == watchlist.DecisionRefuse {
		return e.Plans.planRefusal(watchlist.EntryID(in.Id))
	}
	return e.Upkeep.planReports(in)
}

// estimate returns a plan's cost, or nil if it has none. It never fails, so that it never stands in the way of an urgent change.
func (e *Estimator) estimate(ctx context.Context, timeout time.Duration, count plan) *gen.Cost {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	t, err := e.beginTally()
	if err == nil {
		err = count(ctx, t)
	}
	cost := &gen.Cost{Effects: t.listEffects(), Irreversible: t.isIrreversible}
	if len(t.isGone) > 0 || t.cutsOff != nil {
		err = errors.Join(err, e.addStops(request.CallOf(ctx), cost, t))
	}
	if err != nil {
		cost.Incomplete = true
		e.Logger.WarnContext(ctx, "the cost of a change was not counted to its end", "code", request.AsError(err).Code)
	}
	if len(cost.Effects) == 0 && !cost.Irreversible && !cost.Incomplete {
		return nil
	}
	return cost
}

func (e *Estimator) beginTally() (*tally, error) {
	own, errOwn := e.Plans.Access.Cluster.Origin()
	decision, errPolicy := e.Partners.Sharing(0)
	partners, errPartners := e.Partners.Partners()
	t := newTally(e.Now().UnixMilli(), own.Country, &decision.Policy)
	for _, partner := range partners {
		t.recipients = append(t.recipients, sharing.Recipient{Kind: sharing.Partner, Country: partner.Card.Country})
	}
	return t, errors.Join(errOwn, dropNotFound(errPolicy), errPartners)
}

func (e *Estimator) addStops(c *request.Call, cost *gen.Cost, t *tally) error {
	v, err := e.Plans.Access.VisibilityOf(c)
	if err != nil {
		return err
	}
	list, err := e.FindStops(v, t.affects)
	for _, stop := range list.Items {
		c.RecordDisclosed(watchlist.EntryID(stop.EntryId))
		cost.Stops = append(cost.Stops, stop)
	}
	cost.HiddenStops = list.Hidden
	return err
}
