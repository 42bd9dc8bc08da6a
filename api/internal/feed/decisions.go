package feed

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// DecideOnPartnerItem records a decision, and returns once the partner's whole list follows it.
func (h *Handler) DecideOnPartnerItem(
	ctx context.Context, req gen.DecideOnPartnerItemRequestObject,
) (gen.DecideOnPartnerItemResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	decide := command.PartnerDecide{
		Item: watchlist.EntryID(in.Id), Decision: watchlist.DecisionKind(in.Decision), Reference: strings.TrimSpace(in.Reference),
		Version: uint64(in.Version),
	}
	c.Event.Subject, c.Event.Reason, c.Event.Changes = in.Id, decide.Reference, []string{"decision=" + string(in.Decision)}
	records, err := h.Node.Records.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Entry: decide.Item, Limit: request.DefaultPage,
	})
	if err != nil {
		return nil, err
	}
	decide.Record = watchlist.FindOrZero(records, func(a watchlist.Adjudication) bool { return a.Compared != nil }).ID
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), decide)
	if err != nil {
		return nil, err
	}
	c.Event.Entries = []watchlist.EntryID{r.Entry}
	return gen.DecideOnPartnerItem200JSONResponse(wire.WrittenOut(finishScreening(ctx, h.Env, r))), nil
}

// finishScreening has the rest of a long list screened, and returns r with the index at which that is done. If that fails, the leader
// goes on by itself, and so does a draft.
func finishScreening(ctx context.Context, env *request.Env, r command.Result) command.Result {
	for r.More && !request.CallOf(ctx).IsPreview {
		next, err := env.Propose(ctx, request.Idempotency{}, command.FeedTick{})
		if err != nil {
			env.Logger.Warn("a partner's list is not screened to its end yet; the leader goes on", "error", err)
			break
		}
		r.Index, r.More = next.Index, next.More
	}
	return r
}

// ListPartnerDecisions lists what waits for a decision or a review, and then what is decided.
func (h *Handler) ListPartnerDecisions(
	ctx context.Context, req gen.ListPartnerDecisionsRequestObject,
) (gen.ListPartnerDecisionsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	if err := h.PrepareRead(ctx, false, p.MinIndex); err != nil {
		return nil, err
	}
	end := p.Offset + cmp.Or(p.Limit, request.DefaultPage)
	maxPending := end + 1
	if !account.Allowed(c.Caller.Principal, account.ClusterManage) {
		maxPending = 0 // An auditor's refusals must not lie behind a long list that waits.
	}
	items, err := h.listItems(maxPending)
	if err != nil {
		return nil, err
	}
	out := gen.ListPartnerDecisions200JSONResponse{Items: []client.PartnerItem{}, Truncated: len(items) > end}
	for _, item := range items[min(p.Offset, len(items)):min(end, len(items))] {
		if err := h.describeItem(c, &item); err != nil {
			return nil, err
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// listItems returns the unsent reports, the decisions, and up to maxPending waiting items of each partner, the most urgent first.
func (h *Handler) listItems(maxPending int) (items []client.PartnerItem, _ error) {
	decisions, err := registry.PartnerDecisions.List(h.Node.Registry)
	if err != nil {
		return nil, err
	}
	decisions = slices.DeleteFunc(decisions, func(d watchlist.PartnerDecision) bool { return d.IsVoid }) // They were about somebody else.
	slices.SortStableFunc(decisions, func(a, b watchlist.PartnerDecision) int { return cmp.Compare(b.Last().At, a.Last().At) })
	reports, err := h.Node.Registry.UnsentReports()
	if err != nil {
		return nil, err
	}
	items = append(wire.Map(reports, h.convertReport), wire.Map(decisions, h.convertDecision)...)
	states, err := registry.PartnerStates.List(h.Node.Registry)
	for _, state := range states {
		pending, err := h.Node.Registry.PendingCopies(state.Country, min(maxPending, state.Pending))
		if err != nil {
			return nil, err
		}
		for _, x := range pending {
			items = append(items, client.PartnerItem{Id: string(x.ID), State: client.PartnerItemState(x.Block)})
		}
	}
	rank := func(x client.PartnerItem) int {
		order := []client.PartnerItemState{"unsent", "unreviewed", "same_person", "action", "refused", "withheld", "accepted"}
		return slices.Index(order, x.State)
	}
	slices.SortStableFunc(items, func(a, b client.PartnerItem) int { return rank(a) - rank(b) })
	return items, err
}

func (h *Handler) convertReport(r watchlist.UnsentReport) client.PartnerItem {
	r.Report.CreatedAt = r.Since
	item := client.PartnerItem{
		Id: string(r.Report.ID), State: "unsent", Version: int64(r.Version),
		Report: hitReportOut(r.Report, r.Report.ID.Origin(), h.Now().UnixMilli()),
	}
	if r.IsWithheld {
		item.State = "withheld"
	}
	return item
}

func (h *Handler) convertDecision(d watchlist.PartnerDecision) client.PartnerItem {
	states := map[watchlist.DecisionKind]client.PartnerItemState{
		watchlist.DecisionRefuse: "unreviewed", watchlist.DecisionReview: "refused", watchlist.DecisionAccept: "accepted",
	}
	convertStep := func(s watchlist.DecisionStep) client.PartnerDecisionStep {
		return client.PartnerDecisionStep{
			Decision: client.PartnerDecisionKind(s.Kind), Reference: s.Reference, By: cmp.Or(h.Records.FindLogin(s.By), s.By),
			At: wire.TimeAt(s.At),
		}
	}
	return client.PartnerItem{Id: string(d.Item), State: states[d.Last().Kind], Steps: wire.Map(d.Steps, convertStep)}
}

// describeItem adds what the reader may see of an item's entry or document, which no other operation shows while it is blocked.
func (h *Handler) describeItem(c *request.Call, item *client.PartnerItem) error {
	id := watchlist.EntryID(cmp.Or(item.Report.EntryId, item.Id))
	item.Partner = string(id.Origin())
	sent, err := h.Node.Registry.SentCopy(id)
	if err != nil || !account.Allowed(c.Caller.Principal, account.EntriesRead) {
		return err
	}
	v := h.Access.VisibilityOf(c)
	c.RecordSubject(id, sent.Report != nil)
	if sent.Report != nil && v.SeesAll() {
		item.Action, item.Documents = client.Action(watchlist.ActionSeizeDocument), []string{sent.Report.Number}
	}
	if sent.Entry != nil && v.GroupsOf(sent.Entry) != 0 {
		e := sharing.Part(sent.Entry, v.GroupsOf(sent.Entry))
		item.Action, item.Offence, item.Contact = client.Action(e.Action), e.Offence, e.Contact
		item.Names = watchlist.Map(e.Names, func(n watchlist.Name) string { return n.Full })
		item.Births = watchlist.Map(e.Births, wire.BirthOut)
		item.Documents = watchlist.Map(e.Documents, func(d watchlist.Document) string { return d.Number })
	}
	return nil
}
