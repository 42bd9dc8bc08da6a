package preview

import (
	"context"
	"encoding/json"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// Answers adds the cost to the answers of the operations that have a preview, and passes all others on.
type Answers struct {
	gen.StrictServerInterface
	Estimator *Estimator
}

// addCost estimates a plan, makes the change, and has set put the cost into an answer of the type Body.
func addCost[Request, Response, Body any](
	ctx context.Context, e *Estimator, count plan, change func(context.Context, Request) (Response, error), req Request,
	set func(*Body, *gen.Cost),
) (Response, error) {
	cost := e.estimate(ctx, changeTimeout, count)
	response, err := change(ctx, req)
	if body, ok := any(response).(Body); ok && err == nil && cost != nil {
		set(&body, cost)
		response, _ = any(body).(Response)
	}
	return response, err
}

// setHeader is for answers without a body. Proxies log headers, so it holds no names.
func setHeader(ctx context.Context, cost *gen.Cost) {
	cost.HiddenStops += len(cost.Stops)
	cost.Stops = nil
	if encoded, err := json.Marshal(cost); err == nil {
		request.CallOf(ctx).Headers["X-Vigie-Cost"] = string(encoded)
	}
}

// SetSharingPolicy adds the cost to the answer.
func (a Answers) SetSharingPolicy(ctx context.Context, req gen.SetSharingPolicyRequestObject) (gen.SetSharingPolicyResponseObject, error) {
	count := a.Estimator.Plans.planPolicy(req.Body)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.SetSharingPolicy, req,
		func(out *gen.SetSharingPolicy200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ProposeSearchRules adds the cost to the answer.
func (a Answers) ProposeSearchRules(
	ctx context.Context, req gen.ProposeSearchRulesRequestObject,
) (gen.ProposeSearchRulesResponseObject, error) {
	count := a.Estimator.Plans.planRules(0, watchlist.SearchRules{TargetFPIR: req.Body.TargetFpir, MinorsFPIR: req.Body.MinorsFpir})
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.ProposeSearchRules, req,
		func(out *gen.ProposeSearchRules200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ReviewSearchRules adds the cost to the answer.
func (a Answers) ReviewSearchRules(
	ctx context.Context, req gen.ReviewSearchRulesRequestObject,
) (gen.ReviewSearchRulesResponseObject, error) {
	if !req.Body.Accept {
		return a.StrictServerInterface.ReviewSearchRules(ctx, req)
	}
	count := a.Estimator.Plans.planRules(req.Change, watchlist.SearchRules{})
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.ReviewSearchRules, req,
		func(out *gen.ReviewSearchRules200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ChangeEntries adds the cost to the answer.
func (a Answers) ChangeEntries(ctx context.Context, req gen.ChangeEntriesRequestObject) (gen.ChangeEntriesResponseObject, error) {
	count := a.Estimator.Plans.planSetChange(*req.Body, false)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.ChangeEntries, req,
		func(out *gen.ChangeEntries200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// UndoImport adds the cost to the answer.
func (a Answers) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	count := a.Estimator.Plans.planUndo(req.Batch, false)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.UndoImport, req,
		func(out *gen.UndoImport200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// UndoReports adds the cost to the answer.
func (a Answers) UndoReports(ctx context.Context, req gen.UndoReportsRequestObject) (gen.UndoReportsResponseObject, error) {
	count := a.Estimator.Plans.planUndo(req.Batch, true)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.UndoReports, req,
		func(out *gen.UndoReports200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// EraseRecords adds the cost to the answer.
func (a Answers) EraseRecords(ctx context.Context, req gen.EraseRecordsRequestObject) (gen.EraseRecordsResponseObject, error) {
	count := a.Estimator.Plans.planErasure(req.Body.Records)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.EraseRecords, req,
		func(out *gen.EraseRecords200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ReportTheft adds the cost to the answer.
func (a Answers) ReportTheft(ctx context.Context, req gen.ReportTheftRequestObject) (gen.ReportTheftResponseObject, error) {
	if req.Body.Removed {
		return a.StrictServerInterface.ReportTheft(ctx, req)
	}
	count := a.Estimator.Plans.planLockout(req.Body.Machine, req.Body.Machine)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.ReportTheft, req,
		func(out *gen.ReportTheft200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// RemovePartner adds the cost to the answer.
func (a Answers) RemovePartner(ctx context.Context, req gen.RemovePartnerRequestObject) (gen.RemovePartnerResponseObject, error) {
	count := a.Estimator.Plans.planPartnerRemoval(req.Country, !req.Params.Forget)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.RemovePartner, req,
		func(out *gen.RemovePartner200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// RemoveEdgePost adds the cost to the answer.
func (a Answers) RemoveEdgePost(ctx context.Context, req gen.RemoveEdgePostRequestObject) (gen.RemoveEdgePostResponseObject, error) {
	count := a.Estimator.Plans.planLockout(req.Post, "")
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.RemoveEdgePost, req,
		func(_ *gen.RemoveEdgePost204Response, cost *gen.Cost) { setHeader(ctx, cost) })
}

// RemoveMember adds the cost to the answer.
func (a Answers) RemoveMember(ctx context.Context, req gen.RemoveMemberRequestObject) (gen.RemoveMemberResponseObject, error) {
	count := a.Estimator.Plans.planLockout("", req.Member)
	return addCost(ctx, a.Estimator, count, a.StrictServerInterface.RemoveMember, req,
		func(_ *gen.RemoveMember204Response, cost *gen.Cost) { setHeader(ctx, cost) })
}

// DecideOnPartnerItem adds the cost to the answer.
func (a Answers) DecideOnPartnerItem(
	ctx context.Context, req gen.DecideOnPartnerItemRequestObject,
) (gen.DecideOnPartnerItemResponseObject, error) {
	return addCost(ctx, a.Estimator, a.Estimator.planDecision(*req.Body), a.StrictServerInterface.DecideOnPartnerItem, req,
		func(out *gen.DecideOnPartnerItem200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ReplaceCountryKeys adds the cost to the answer.
func (a Answers) ReplaceCountryKeys(
	ctx context.Context, req gen.ReplaceCountryKeysRequestObject,
) (gen.ReplaceCountryKeysResponseObject, error) {
	return addCost(ctx, a.Estimator, a.Estimator.Upkeep.countKeyReplacement, a.StrictServerInterface.ReplaceCountryKeys, req,
		func(out *gen.ReplaceCountryKeys200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// OpenEpoch adds the cost to the answer.
func (a Answers) OpenEpoch(ctx context.Context, req gen.OpenEpochRequestObject) (gen.OpenEpochResponseObject, error) {
	return addCost(ctx, a.Estimator, countEpoch, a.StrictServerInterface.OpenEpoch, req,
		func(out *gen.OpenEpoch200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ResumeFeed adds the cost to the answer.
func (a Answers) ResumeFeed(ctx context.Context, req gen.ResumeFeedRequestObject) (gen.ResumeFeedResponseObject, error) {
	return addCost(ctx, a.Estimator, a.Estimator.Upkeep.planResumption(req.Body.Recipient), a.StrictServerInterface.ResumeFeed, req,
		func(out *gen.ResumeFeed200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ConfirmClock adds the cost to the answer.
func (a Answers) ConfirmClock(ctx context.Context, req gen.ConfirmClockRequestObject) (gen.ConfirmClockResponseObject, error) {
	return addCost(ctx, a.Estimator, a.Estimator.Upkeep.countClockConfirmation, a.StrictServerInterface.ConfirmClock, req,
		func(out *gen.ConfirmClock200JSONResponse, cost *gen.Cost) { out.Cost = cost })
}

// ClearWebhook adds the cost to the answer.
func (a Answers) ClearWebhook(ctx context.Context, req gen.ClearWebhookRequestObject) (gen.ClearWebhookResponseObject, error) {
	return addCost(ctx, a.Estimator, a.Estimator.Upkeep.planWebhookClearing(req.Webhook), a.StrictServerInterface.ClearWebhook, req,
		func(_ *gen.ClearWebhook204Response, cost *gen.Cost) { setHeader(ctx, cost) })
}
