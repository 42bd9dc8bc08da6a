package access

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// Records reads adjudications as far as the caller may know of them. An adjudication holds only ids, so Records adds the names.
type Records struct {
	*request.Env
	Access *Filter
}

// ReadLimits returns the country's limits on waiting and custody. A failure must not cost the reader his order.
func (rs *Records) ReadLimits() watchlist.CustodyLimits {
	terms, err := rs.Node.Registry.PostTerms()
	if err != nil {
		rs.Logger.Warn("the limits on waiting and custody could not be read", "error", err)
	}
	return terms.Limits
}

// AboutDocumentDetail explains the refusal of an action that needs a record on an entry.
const AboutDocumentDetail = "The record is about a reported document, not a listed person: choose a record on an entry."

// GroupsToClear is what a service must see of an entry to clear a traveller of it.
const GroupsToClear = sharing.Identity | sharing.Documents

// Disclose converts a record for a reader, with the names that the reader may see, and notes it in the audit event.
func (rs *Records) Disclose(c *request.Call, v Visibility, a watchlist.Adjudication) client.Adjudication {
	stop := rs.Node.Records.ReadStop(&a)
	alert := stop[0].Alert
	out, isDocument := wire.AdjudicationOut(a), a.Document
	c.RecordSubject(a.EntryID(), isDocument)
	next := rs.instructSecondLine(c, v, &a, alert)
	out.Stop, out.View = rs.DescribeStop(c, v, stop), rs.ViewOnScreen(c, v, stop)
	if e := cmp.Or(alert.Entry, a.Compared); e != nil {
		out.Minor = a.Encounter.Discreet && isWithheldForAge(&a, e)
	}
	if c.Caller.Role.SecondLine() {
		out.CannotClear = rs.explainNoClearing(c, v, alert.Entry)
	}
	out.Instruction = wire.InstructionOut(next)
	out.EntryNow = rs.DescribeAlert(c, v, alert, next, a.Compared, a.Encounter.Revision)
	out.Attention = client.AdjudicationAttention(lifecycle.FindAttention(&a, rs.Now().UnixMilli()))
	out.Overdue, out.Block = lifecycle.IsOverdue(&a, rs.ReadLimits(), rs.Now().UnixMilli()), string(a.Block)
	if a.Local.IsBlockLifted {
		out.Block = ""
	}
	out.PredatesRestore, out.HistoryGap = rs.predatesRestore(&a), describeGap(a.Gap)
	switch {
	case isDocument && account.Allowed(c.Caller.Principal, account.DocumentsRead):
		out.Document = rs.DescribeDocument(a.Encounter.Entry)
		if was := a.ComparedDocument.Number; was != out.Document.Number && alert.Report != nil {
			out.Document.ComparedNumber = was
		}
	case isDocument:
		out.Document.ReportId = out.EntryId
	case account.Allowed(c.Caller.Principal, account.EntriesRead):
		out.EntryName = NameAlert(v, alert, a.Compared)
	}
	out.SearchedByLogin = rs.FindLogin(a.Encounter.By)
	for i := range out.Steps {
		out.Steps[i].ByLogin = rs.FindLogin(out.Steps[i].By)
	}
	for _, f := range a.FollowUps {
		out.FollowUps = append(out.FollowUps, wire.FollowUpOut(f, rs.FindLogin))
	}
	return out
}

// instructSecondLine returns the instruction for a refreshed record, with what this reader may do on this node.
func (rs *Records) instructSecondLine(
	c *request.Call, v Visibility, a *watchlist.Adjudication, alert lifecycle.Alert,
) lifecycle.Instruction {
	next := lifecycle.Instruct(a, alert)
	next.CanClear = next.CanClear && c.Caller.Role.SecondLine() && rs.explainNoClearing(c, v, alert.Entry) == client.Advice{}
	rs.NoteDelay(&next, alert.ID, rs.IsCutOff(a.Local.Unsent, a.ChangedAt))
	rs.offerUnordered(&next, a)
	next.CanSplit = lifecycle.IsJoined(a) && !rs.IsFirstLine(c)
	next.CanSayFreeAgain = next.CanSayFreeAgain && !rs.IsFirstLine(c) && rs.HasFacts()
	if a.OverruledBy != "" && watchlist.SameAccount(a.OverruledBy, c.Caller.ID) {
		next.Verdicts = slices.DeleteFunc(next.Verdicts, func(v watchlist.Verdict) bool { return v == a.Status })
	}
	if c.Caller.Role.SecondLine() && rs.RequireAppointed(c) != nil {
		asOfficer := next.ListFirstLineMeasures()
		next.NoteNotAppointed()
		next.Measures = asOfficer
	}
	return next
}

// DescribeDocument returns what every lead shows of a reported document, or only the id once the report is gone.
func (rs *Records) DescribeDocument(id watchlist.EntryID) client.ReferredDocument {
	r, err := rs.Node.Registry.Report(watchlist.ReportID(id))
	if err != nil {
		return client.ReferredDocument{ReportId: string(id), Withdrawn: true}
	}
	return client.ReferredDocument{
		ReportId: string(id), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer), Status: client.ReportStatus(r.Status),
		Withdrawn: !r.Counts(rs.Now().UnixMilli()),
	}
}

// NameAlert returns the name that a record shows. Once the alert has ended, that is the name under which the traveller was stopped.
func NameAlert(v Visibility, alert lifecycle.Alert, compared *watchlist.Entry) string {
	if compared != nil && (alert.Ended != "" || alert.Entry == nil) {
		return VisibleName(v, compared)
	}
	return VisibleName(v, alert.Entry)
}

// VisibleName returns the first name of an entry, or its first object while the owner is unknown. It is "" if e is nil or the reader's
// service may not see that.
func VisibleName(v Visibility, e *watchlist.Entry) string {
	if e != nil && e.IsOwnerUnknown() && v.GroupsOf(e).Has(sharing.Objects) {
		return e.Objects[0].Value
	}
	if e == nil || len(e.Names) == 0 || !v.GroupsOf(e).Has(sharing.Identity) {
		return ""
	}
	return e.Names[0].Full
}

// FindLogin returns the login of an account, or the label of a key, of this cluster, of its home or of one of its edge posts, or "".
func (rs *Records) FindLogin(account string) string {
	if key, err := rs.Node.Accounts.APIKey(watchlist.KeyID(account)); err == nil {
		return key.Label
	}
	u, err := rs.Node.Accounts.User(watchlist.UserID(account))
	if err != nil {
		return rs.Node.Records.FindLogin(account)
	}
	return u.Login
}

// FindLatest is like Find, but also finds a record that was written at another node a moment ago.
func (rs *Records) FindLatest(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := rs.Find(ctx, id)
	if !errors.Is(err, watchlist.ErrNotFound) {
		return a, err
	}
	if err := rs.CatchUp(ctx); err != nil {
		return a, err
	}
	return rs.Find(ctx, id)
}

// Find reads a record. One that HidesRecord keeps from the caller is not found.
func (rs *Records) Find(ctx context.Context, id string) (watchlist.Adjudication, error) {
	a, err := rs.Node.Records.Adjudication(watchlist.AdjudicationID(id))
	if err != nil {
		return a, rs.explainMissing(err)
	}
	if rs.Access.HidesRecord(rs.Access.VisibilityOf(request.CallOf(ctx)), &a) {
		return watchlist.Adjudication{}, rs.explainMissing(watchlist.ErrNotFound)
	}
	return a, err
}
