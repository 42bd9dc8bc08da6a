package access

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// DescribeStop converts a refreshed stop for a reader of its first record. It returns nil if nobody was stopped.
func (rs *Records) DescribeStop(c *request.Call, v Visibility, stop lifecycle.Stop) *client.TravellerStop {
	a, now := stop[0].Record, rs.Now().UnixMilli()
	visible := rs.listVisibleLeads(c, v, stop)
	if lifecycle.IsDiscreet(a) || !visible.Has(lifecycle.WasPassedOn) {
		return nil
	}
	instruct := func(l *lifecycle.Lead) lifecycle.Instruction { return rs.instructReader(c, v, l) }
	from, order := lifecycle.ChooseOrder(visible, instruct)
	visible = visible.SortByAge()
	out := &client.TravellerStop{
		Id: string(a.StopID()), Ticket: a.Ticket(), RecordId: string(from.Record.ID), Instruction: *wire.InstructionOut(order),
		Since: wire.TimeAt(visible[0].Record.ReferredAt()), AtPost: stop.IsAtPost(now), Measure: client.Measure(lifecycle.FindMeasure(a)),
	}
	out.Held = out.AtPost && stop.Has(lifecycle.IsHeld)
	for _, l := range visible {
		out.Leads = append(out.Leads, describeLead(c, v, l, instruct(l)))
		if l != stop[0] && c.Caller.Role != watchlist.RoleOfficer && !slices.Contains(c.Event.Entries, l.Record.EntryID()) {
			c.RecordSubject(l.Record.EntryID(), l.Record.Document)
		}
	}
	return out
}

func (rs *Records) listVisibleLeads(c *request.Call, v Visibility, stop lifecycle.Stop) lifecycle.Stop {
	return slices.DeleteFunc(slices.Clone(stop), func(l *lifecycle.Lead) bool { return l != stop[0] && rs.hidesLead(c, v, l) })
}

// hidesLead reports whether a reader must not learn of another lead of a stop.
func (rs *Records) hidesLead(c *request.Call, v Visibility, l *lifecycle.Lead) bool {
	a := l.Record
	isOfSecondLine := a.Encounter.Discreet || a.Encounter.Restricted || a.Skipped() || (a.IsConcealed() && a.Steps[0].Role.SecondLine())
	return rs.Access.HidesRecord(v, a) || (c.Caller.Role == watchlist.RoleOfficer && isOfSecondLine)
}

func (rs *Records) instructReader(c *request.Call, v Visibility, l *lifecycle.Lead) lifecycle.Instruction {
	if c.Caller.Role != watchlist.RoleOfficer {
		return rs.instructSecondLine(c, v, l.Record, l.Alert)
	}
	r, _ := lifecycle.MakeReferral(l.Record)
	return rs.InstructFirstLine(c, &r, l.Record, l.Alert)
}

// InstructFirstLine returns the instruction for a referral. record is its refreshed record, or nil if this node has none.
func (rs *Records) InstructFirstLine(
	c *request.Call, r *watchlist.Referral, record *watchlist.Adjudication, alert lifecycle.Alert,
) lifecycle.Instruction {
	next := lifecycle.InstructReferral(r, record, HideDiscreet(c, alert), rs.Now().UnixMilli())
	rs.offerMeasures(c, &next, record, alert)
	rs.NoteDelay(&next, alert.ID, rs.IsCutOff(r.State.Unsent, r.ChangedAt))
	return next
}

func describeLead(c *request.Call, v Visibility, l *lifecycle.Lead, next lifecycle.Instruction) client.StopLead {
	a := l.Record
	out := client.StopLead{
		Id: string(a.ID), EntryId: string(a.EntryID()), Status: client.Verdict(a.Status), Order: client.Order(next.Order),
		Title: wire.AdviceOut(next.Title),
	}
	isConcealed := c.Caller.Role == watchlist.RoleOfficer && a.IsConcealed()
	if isConcealed || !account.Allowed(c.Caller.Principal, account.VerdictsGive) {
		return out
	}
	alert := HideDiscreet(c, l.Alert)
	if next.State != lifecycle.Dismissed || alert.Ended == "" {
		out.EntryName = NameAlert(v, alert, a.Compared)
	}
	if e := cmp.Or(alert.Entry, a.Compared); e != nil && lifecycle.KeepsTraveller(a) {
		out.Warnings = wire.CastAll[client.SafetyWarning](e.Warnings)
	}
	return out
}
