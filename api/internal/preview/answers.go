package preview

import (
	"context"
	"encoding/json"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// Answers adds the cost to the answers of the operations that have a preview, and passes all others on.
type Answers struct {
	gen.StrictServerInterface
	Estimator *Estimator
}

// addCost makes a change in a draft and then for good, and has set put the draft's cost into an answer of the type Body.
func addCost[Request, Response, Body any](
	ctx context.Context, e *Estimator, handle func(context.Context, Request) (Response, error), req Request, set func(*Body, *client.Cost),
) (Response, error) {
	return addPlannedCost(ctx, e, e.draft(bind(handle, req)), handle, req, set)
}

// addPlannedCost is addCost with a plan of its own. The plan never stands in the way: the change is refused only by itself.
func addPlannedCost[Request, Response, Body any](
	ctx context.Context, e *Estimator, count plan, handle func(context.Context, Request) (Response, error), req Request,
	set func(*Body, *client.Cost),
) (Response, error) {
	cost, _ := e.estimate(ctx, changeTimeout, count)
	response, err := handle(ctx, req)
	if body, ok := any(response).(Body); ok && err == nil && cost != nil {
		set(&body, cost)
		response, _ = any(body).(Response)
	}
	return response, err
}

// setHeader is for answers without a body. Proxies log headers, so it holds no names.
func setHeader(ctx context.Context, cost *client.Cost) {
	cost.HiddenStops += len(cost.Stops)
	cost.Stops = nil
	if encoded, err := json.Marshal(cost); err == nil {
		request.CallOf(ctx).Headers["X-Vigie-Cost"] = string(encoded)
	}
}

// SetSharingPolicy adds the cost to the answer.
func (a Answers) SetSharingPolicy(ctx context.Context, req gen.SetSharingPolicyRequestObject) (gen.SetSharingPolicyResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.SetSharingPolicy, req,
		func(out *gen.SetSharingPolicy200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ProposeSearchRules adds the cost to the answer.
func (a Answers) ProposeSearchRules(
	ctx context.Context, req gen.ProposeSearchRulesRequestObject,
) (gen.ProposeSearchRulesResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ProposeSearchRules, req,
		func(out *gen.ProposeSearchRules200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ReviewSearchRules adds the cost to the answer.
func (a Answers) ReviewSearchRules(
	ctx context.Context, req gen.ReviewSearchRulesRequestObject,
) (gen.ReviewSearchRulesResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ReviewSearchRules, req,
		func(out *gen.ReviewSearchRules200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ChangeEntries adds the cost to the answer.
func (a Answers) ChangeEntries(ctx context.Context, req gen.ChangeEntriesRequestObject) (gen.ChangeEntriesResponseObject, error) {
	if takesNothingAway(req.Body) {
		return a.StrictServerInterface.ChangeEntries(ctx, req)
	}
	write := req
	write.Params.DryRun = false // A dry run has the cost of the write.
	count := a.Estimator.draft(bind(a.StrictServerInterface.ChangeEntries, write))
	return addPlannedCost(ctx, a.Estimator, count, a.StrictServerInterface.ChangeEntries, req,
		func(out *gen.ChangeEntries200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// WithdrawGone adds to the answer who is held on the entries that it has ended.
func (a Answers) WithdrawGone(ctx context.Context, req gen.WithdrawGoneRequestObject) (gen.WithdrawGoneResponseObject, error) {
	response, err := a.StrictServerInterface.WithdrawGone(ctx, req)
	if out, ok := response.(gen.WithdrawGone200JSONResponse); ok && err == nil {
		// A request that is sent again finds its entries unchanged, and its first answer may be lost.
		out.Cost = a.Estimator.findStopsOn(ctx, out.Results, func(client.ImportResult) bool { return true })
		return out, nil
	}
	return response, err
}

// ImportEntries adds to the answer who is held on the entries whose status or action it changes.
func (a Answers) ImportEntries(ctx context.Context, req gen.ImportEntriesRequestObject) (gen.ImportEntriesResponseObject, error) {
	response, err := a.StrictServerInterface.ImportEntries(ctx, req)
	if out, ok := response.(gen.ImportEntries200JSONResponse); ok && err == nil {
		out.Cost = a.Estimator.findStopsOn(ctx, out.Results, func(r client.ImportResult) bool {
			return slices.ContainsFunc(r.Changes, func(c client.FieldChange) bool { return c.Field == "status" || c.Field == "action" })
		})
		return out, nil
	}
	return response, err
}

// findStopsOn returns the stops on the entries of some results, or nil. It needs no draft, so it is whole for a batch of any size.
func (e *Estimator) findStopsOn(ctx context.Context, results []client.ImportResult, isTurned func(client.ImportResult) bool) *client.Cost {
	cost, _ := e.estimate(ctx, changeTimeout, func(_ context.Context, t *tally) error {
		for _, r := range results {
			if r.Outcome != client.ImportResultOutcomeRejected && isTurned(r) {
				t.items[access.StopPlace{Entry: watchlist.EntryID(r.Id)}] = true
			}
		}
		return nil
	})
	return cost
}

// UndoImport adds the cost to the answer.
func (a Answers) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.UndoImport, req,
		func(out *gen.UndoImport200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// UndoReports adds the cost to the answer.
func (a Answers) UndoReports(ctx context.Context, req gen.UndoReportsRequestObject) (gen.UndoReportsResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.UndoReports, req,
		func(out *gen.UndoReports200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// EraseRecords adds the cost to the answer.
func (a Answers) EraseRecords(ctx context.Context, req gen.EraseRecordsRequestObject) (gen.EraseRecordsResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.EraseRecords, req,
		func(out *gen.EraseRecords200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ReportTheft adds the cost to the answer.
func (a Answers) ReportTheft(ctx context.Context, req gen.ReportTheftRequestObject) (gen.ReportTheftResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ReportTheft, req,
		func(out *gen.ReportTheft200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// RemovePartner adds the cost to the answer.
func (a Answers) RemovePartner(ctx context.Context, req gen.RemovePartnerRequestObject) (gen.RemovePartnerResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.RemovePartner, req,
		func(out *gen.RemovePartner200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// RemoveEdgePost adds the cost to the answer.
func (a Answers) RemoveEdgePost(ctx context.Context, req gen.RemoveEdgePostRequestObject) (gen.RemoveEdgePostResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.RemoveEdgePost, req,
		func(_ *gen.RemoveEdgePost204Response, cost *client.Cost) { setHeader(ctx, cost) })
}

// RemoveMember adds the cost to the answer.
func (a Answers) RemoveMember(ctx context.Context, req gen.RemoveMemberRequestObject) (gen.RemoveMemberResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.RemoveMember, req,
		func(_ *gen.RemoveMember204Response, cost *client.Cost) { setHeader(ctx, cost) })
}

// DecideOnPartnerItem adds the cost to the answer.
func (a Answers) DecideOnPartnerItem(
	ctx context.Context, req gen.DecideOnPartnerItemRequestObject,
) (gen.DecideOnPartnerItemResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.DecideOnPartnerItem, req,
		func(out *gen.DecideOnPartnerItem200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ReplaceCountryKeys adds the cost to the answer.
func (a Answers) ReplaceCountryKeys(
	ctx context.Context, req gen.ReplaceCountryKeysRequestObject,
) (gen.ReplaceCountryKeysResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ReplaceCountryKeys, req,
		func(out *gen.ReplaceCountryKeys200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// OpenEpoch adds the cost to the answer.
func (a Answers) OpenEpoch(ctx context.Context, req gen.OpenEpochRequestObject) (gen.OpenEpochResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.OpenEpoch, req,
		func(out *gen.OpenEpoch200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ResumeFeed adds the cost to the answer.
func (a Answers) ResumeFeed(ctx context.Context, req gen.ResumeFeedRequestObject) (gen.ResumeFeedResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ResumeFeed, req,
		func(out *gen.ResumeFeed200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ConfirmClock adds the cost to the answer.
func (a Answers) ConfirmClock(ctx context.Context, req gen.ConfirmClockRequestObject) (gen.ConfirmClockResponseObject, error) {
	return addPlannedCost(ctx, a.Estimator, a.Estimator.planClockConfirmation(req), a.StrictServerInterface.ConfirmClock, req,
		func(out *gen.ConfirmClock200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ChangeSettings adds the cost to the answer.
func (a Answers) ChangeSettings(ctx context.Context, req gen.ChangeSettingsRequestObject) (gen.ChangeSettingsResponseObject, error) {
	return addPlannedCost(ctx, a.Estimator, a.Estimator.planSettings(req.Body.Values), a.StrictServerInterface.ChangeSettings, req,
		func(out *gen.ChangeSettings200JSONResponse, cost *client.Cost) { out.Cost = cost })
}

// ClearWebhook adds the cost to the answer.
func (a Answers) ClearWebhook(ctx context.Context, req gen.ClearWebhookRequestObject) (gen.ClearWebhookResponseObject, error) {
	return addCost(ctx, a.Estimator, a.StrictServerInterface.ClearWebhook, req,
		func(_ *gen.ClearWebhook204Response, cost *client.Cost) { setHeader(ctx, cost) })
}

// UpdateUser adds the cost to the answer. Only an administrator leaves keys behind, so the change of another account needs no draft.
func (a Answers) UpdateUser(ctx context.Context, req gen.UpdateUserRequestObject) (gen.UpdateUserResponseObject, error) {
	if u, err := a.Estimator.Node.Accounts.User(watchlist.UserID(req.User)); err != nil || !u.Administers() {
		return a.StrictServerInterface.UpdateUser(ctx, req)
	}
	planned, patch := req, *req.Body
	patch.Password = "" // It costs nothing, and takes long to hash.
	planned.Body, planned.Params = &patch, client.UpdateUserParams{}
	count := a.Estimator.draft(bind(a.StrictServerInterface.UpdateUser, planned))
	return addPlannedCost(ctx, a.Estimator, count, a.StrictServerInterface.UpdateUser, req,
		func(out *gen.UpdateUser200JSONResponse, cost *client.Cost) { out.Cost = cost })
}
