package preview

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/node/account"
)

// reason stands in for the one that the real request will give.
const reason = "a preview, which is never stored"

// change calls the handler of an operation.
type change func(context.Context) error

// bind returns the change that sends one request to a handler.
func bind[Request, Response any](handle func(context.Context, Request) (Response, error), req Request) change {
	return func(ctx context.Context) error {
		_, err := handle(ctx, req)
		return err
	}
}

// plan counts the cost of one change in a tally.
type plan func(context.Context, *tally) error

// choice is one of the changes that a preview may name.
type choice struct {
	isGiven    bool
	permission account.Permission
	plan       plan
}

// findPlan returns the plan of the one change that a preview names, if the caller may make it.
func (e *Estimator) findPlan(c *request.Call, in *client.PlannedChange) (plan, error) {
	choices := slices.DeleteFunc(slices.Concat(e.listEdits(in), e.listUpkeep(in)), func(x choice) bool { return !x.isGiven })
	if len(choices) != 1 {
		return nil, request.FailField("invalid", "", "conflict", "give exactly one change")
	}
	if !account.Allowed(c.Caller.Principal, choices[0].permission) {
		c.RecordDenial()
		return nil, request.Fail("forbidden")
	}
	return choices[0].plan, nil
}

// listEdits has the changes to the list, and to the rules by which it is searched and shared.
func (e *Estimator) listEdits(in *client.PlannedChange) []choice {
	ops, why := e.Operations, &client.ReasonInput{Reason: reason}
	rules := gen.ProposeSearchRulesRequestObject{
		Body: &client.SearchRulesInput{TargetFpir: in.SearchRules.TargetFpir, MinorsFpir: in.SearchRules.MinorsFpir, Reason: reason},
	}
	review := gen.ReviewSearchRulesRequestObject{Change: in.AcceptRules, Body: &client.RuleReviewInput{Accept: true, Reason: reason}}
	erasure := gen.EraseRecordsRequestObject{Body: &client.ErasureInput{Records: in.Erase, Ended: in.EraseEnded, Reason: reason}}
	undoImport := gen.UndoImportRequestObject{Batch: in.UndoImport, Body: why}
	undoReports := gen.UndoReportsRequestObject{Batch: in.UndoReports, Body: why}
	decide := in.Decide
	decide.Reference = cmp.Or(decide.Reference, reason) // The cost is asked before the decision is written.
	decision := gen.DecideOnPartnerItemRequestObject{Body: &decide}
	return []choice{
		{in.Policy != nil, account.ClusterManage, e.draft(bind(ops.SetSharingPolicy, gen.SetSharingPolicyRequestObject{Body: in.Policy}))},
		{in.SearchRules.TargetFpir > 0, account.CalibrationDecide, e.draft(bind(ops.ProposeSearchRules, rules))},
		{in.AcceptRules > 0, account.CalibrationDecide, e.draft(bind(ops.ReviewSearchRules, review))},
		{in.ChangeEntries != nil, account.ImportsWrite, e.planSetChange(in.ChangeEntries)},
		{in.UndoImport != "", account.ImportsWrite, e.draft(bind(ops.UndoImport, undoImport))},
		{in.UndoReports != "", account.DocumentsWrite, e.draft(bind(ops.UndoReports, undoReports))},
		{len(in.Erase) > 0 || in.EraseEnded, account.EntriesDecide, e.draft(bind(ops.EraseRecords, erasure))},
		{in.Decide.Id != "", account.ClusterManage, e.draft(bind(ops.DecideOnPartnerItem, decision))},
	}
}

// listUpkeep has the changes to a cluster's settings, accounts, partners, machines, keys, feeds, clock and outboxes.
func (e *Estimator) listUpkeep(in *client.PlannedChange) []choice {
	ops := e.Operations
	partner := gen.RemovePartnerRequestObject{Country: in.RemovePartner}
	post := gen.RemoveEdgePostRequestObject{Post: in.RemovePost}
	member := gen.RemoveMemberRequestObject{Member: e.findMemberID(in.RemoveMember)}
	theft := gen.ReportTheftRequestObject{Body: &client.TheftReport{Machine: in.Stolen}}
	keys := gen.ReplaceCountryKeysRequestObject{Body: &client.CountryKeysInput{Reason: reason}}
	resumption := gen.ResumeFeedRequestObject{Body: &client.FeedResumption{Recipient: in.ResumeFeed, Reason: reason}}
	date := gen.ConfirmClockRequestObject{Body: &client.ClockConfirmation{Date: cmp.Or(in.ConfirmDate, e.readMachineDate())}}
	webhook := gen.ClearWebhookRequestObject{Webhook: in.ClearWebhook}
	return []choice{
		{in.ChangeUser.Id != "", account.AccountsManage, e.planUserChange(in.ChangeUser)},
		{in.RemovePartner != "", account.ClusterManage, e.draft(bind(ops.RemovePartner, partner))},
		{in.RemovePost != "", account.ClusterManage, e.draft(bind(ops.RemoveEdgePost, post))},
		{in.RemoveMember != "", account.ClusterManage, e.draft(bind(ops.RemoveMember, member))},
		{in.Stolen != "", account.ClusterManage, e.draft(bind(ops.ReportTheft, theft))},
		{in.ReplaceKeys, account.ClusterManage, e.draft(bind(ops.ReplaceCountryKeys, keys))},
		{in.OpenEpoch, account.ClusterManage, e.draft(e.openNextEpoch)},
		{in.ResumeFeed != "", account.ClusterManage, e.draft(bind(ops.ResumeFeed, resumption))},
		{in.ConfirmClock || in.ConfirmDate != "", account.ClusterManage, e.planClockConfirmation(date)},
		{len(in.Settings) > 0, account.ClusterManage, e.planSettings(in.Settings)},
		{in.ClearWebhook != "", account.WebhooksManage, e.draft(bind(ops.ClearWebhook, webhook))},
	}
}

// planUserChange tries those parts of a change of an account that can take rights away.
func (e *Estimator) planUserChange(in client.PlannedUserChange) plan {
	patch := client.UserPatch{Role: in.Role}
	if in.Disabled {
		patch.Disabled = &in.Disabled
	}
	if in.Authority != "" {
		patch.Authority, _ = json.Marshal(in.Authority) // A string always encodes.
	}
	return e.draft(bind(e.Operations.UpdateUser, gen.UpdateUserRequestObject{User: in.Id, Body: &patch}))
}

// takesNothingAway reports whether a change of many entries only adds countries or moves the review. It has no cost, and the draft of
// its first page shows whether it is refused.
func takesNothingAway(in *client.SetChange) bool {
	return in.Act == "" && !in.ClearReleasableTo && len(in.RemoveReleasableTo) == 0
}

// planSetChange goes through all pages of a change of many entries. No page depends on another, so each has a draft of its own.
func (e *Estimator) planSetChange(in *client.SetChange) plan {
	return func(ctx context.Context, t *tally) error {
		batch := e.NewID()
		page := *in
		changePage := func(ctx context.Context) error {
			answer, err := e.Operations.ChangeEntries(ctx, gen.ChangeEntriesRequestObject{Batch: batch, Body: &page})
			report, _ := answer.(gen.ChangeEntries200JSONResponse)
			page.After = report.Next
			return err
		}
		for {
			if err := e.draft(changePage)(ctx, t); err != nil || page.After == "" || takesNothingAway(in) {
				return err
			}
		}
	}
}

// planClockConfirmation needs no draft: the clock is this node's own, and the handler counts what ends before it confirms.
func (e *Estimator) planClockConfirmation(req gen.ConfirmClockRequestObject) plan {
	return func(ctx context.Context, t *tally) error {
		answer, err := e.Operations.ConfirmClock(enterPreview(ctx), req)
		if err != nil {
			return refusal{err}
		}
		clock, _ := answer.(gen.ConfirmClock200JSONResponse)
		t.countFinal(unlisted, "", clock.EntriesEnding)
		return nil
	}
}

// openNextEpoch learns the present epoch, which a preview does not give, from the refusal of a wrong one.
func (e *Estimator) openNextEpoch(ctx context.Context) error {
	open := func(epoch uint64) error {
		return bind(e.Operations.OpenEpoch, gen.OpenEpochRequestObject{Body: &client.EpochInput{Epoch: int64(epoch), Reason: reason}})(ctx)
	}
	err := open(0)
	if err != nil && request.AsError(err).Revision > 0 {
		return open(request.AsError(err).Revision)
	}
	return err
}

// findMemberID returns the id of the member with a name, and any other text as it is.
func (e *Estimator) findMemberID(name string) string {
	if name == "" {
		return ""
	}
	for _, m := range e.Node.Cluster.Status().Members {
		if m.Name == name {
			return string(m.ID)
		}
	}
	return name
}

// readMachineDate returns the date that this node's clock shows, also while that is in doubt.
func (e *Estimator) readMachineDate() string {
	now := e.Now()
	if doubt := e.Node.Consensus.Stamp().Clock; doubt.Machine != 0 {
		now = time.UnixMilli(doubt.Machine)
	}
	return now.UTC().Format(time.DateOnly)
}
