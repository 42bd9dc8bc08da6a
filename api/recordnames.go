package api

import (
	"errors"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// An adjudication holds ids alone. This file adds the names that people need to tell one record from another.

// aboutDocumentDetail explains the refusal of an action that needs a record on an entry.
const aboutDocumentDetail = "The record is about a reported document, not a listed person: choose a record on an entry."

// disclose converts a record for a reader, with the names that the reader may see, and notes it in the audit event.
func (s *service) disclose(c *call, v visibility, a watchlist.Adjudication) gen.Adjudication {
	out, isDocument := adjudicationOut(a), s.isAboutDocument(&a)
	c.recordSubject(a.Encounter.Entry, isDocument)
	switch {
	case isDocument && auth.Allowed(c.caller.Principal, auth.DocumentsRead):
		out.Document = s.describeDocument(a.Encounter.Entry)
	case isDocument:
		out.Document.ReportId = out.EntryId
	case auth.Allowed(c.caller.Principal, auth.EntriesRead):
		e, _ := s.findEntry(a.Encounter.Entry) // A record is shown without its name rather than not at all.
		out.EntryName = visibleName(v, e)
	}
	out.SearchedByLogin = s.findLogin(a.Encounter.By)
	for i := range out.Steps {
		out.Steps[i].ByLogin = s.findLogin(out.Steps[i].By)
	}
	for _, f := range a.FollowUps {
		out.FollowUps = append(out.FollowUps, gen.FollowUp{
			Measure: gen.Measure(f.Measure), By: f.By, ByLogin: s.findLogin(f.By), At: timeAt(f.At),
		})
	}
	return out
}

// recordSubject adds an entry or a reported document to the audit event.
func (c *call) recordSubject(id watchlist.EntryID, isDocument bool) {
	if isDocument {
		c.event.Reports = append(c.event.Reports, watchlist.ReportID(id))
	} else {
		c.event.Entries = append(c.event.Entries, id)
	}
}

// isReport reports whether an id is that of a reported document.
func (s *service) isReport(id watchlist.EntryID) bool {
	_, err := s.deps.Reports.Report(watchlist.ReportID(id))
	return err == nil
}

// isAboutDocument reports whether a record is about a reported document. A record that was opened while some member ran
// an earlier release does not say so itself, and has no action.
func (s *service) isAboutDocument(a *watchlist.Adjudication) bool {
	return a.Document || a.Action == "" && s.isReport(a.Encounter.Entry)
}

// describeDocument gives what every lead shows of a reported document, or only the id once the report is gone.
func (s *service) describeDocument(id watchlist.EntryID) gen.ReferredDocument {
	r, err := s.deps.Reports.Report(watchlist.ReportID(id))
	if err != nil {
		return gen.ReferredDocument{ReportId: string(id), Withdrawn: true}
	}
	return gen.ReferredDocument{
		ReportId: string(id), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer), Status: gen.ReportStatus(r.Status),
		Withdrawn: !r.Counts(s.opt.Now().UnixMilli()),
	}
}

// findEntry returns an entry of the list or a provisional one. It fails with watchlist.ErrNotFound if there is neither.
func (s *service) findEntry(id watchlist.EntryID) (*watchlist.Entry, error) {
	e, err := s.deps.Entries.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return s.findProvisional(string(id))
	}
	return e, err
}

// visibleName returns the first name of an entry, or "" if e is nil or the reader's service may not see its names.
func visibleName(v visibility, e *watchlist.Entry) string {
	if e == nil || len(e.Names) == 0 || !v.groupsOf(e).Has(sharing.Identity) {
		return ""
	}
	return e.Names[0].Full
}

// findLogin returns the login of an account of this cluster, or "".
func (s *service) findLogin(account string) string {
	u, err := s.deps.Accounts.User(watchlist.UserID(account))
	if err != nil {
		return ""
	}
	return u.Login
}
