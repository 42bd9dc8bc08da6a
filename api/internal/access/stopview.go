package access

import (
	"cmp"
	"errors"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// ViewOnScreen returns the view of a refreshed stop with its entries as they are now.
func (rs *Records) ViewOnScreen(c *request.Call, v Visibility, stop lifecycle.Stop) *client.StopView {
	return wire.StopViewOut(rs.AssembleView(c, v, stop), rs.FindLogin)
}

// AssembleView is ViewOnScreen before its conversion.
func (rs *Records) AssembleView(c *request.Call, v Visibility, stop lifecycle.Stop) stopview.View {
	var leads []stopview.Lead
	for _, l := range rs.listVisibleLeads(c, v, stop) {
		lead, err := rs.makeLead(l, stop[0], findEntryOnScreen(c, l))
		if err != nil { // The reader must still get the order.
			rs.Logger.Warn("a stop is shown without its earlier arrests or disclosed photos", "error", err)
		}
		if lead.Entry != nil {
			lead.Surroundings = rs.readSurroundings(c, v, l.Record)
		}
		if e := lead.Entry; e != nil {
			groups := v.GroupsOf(e) | sharing.Core
			if !account.Allowed(c.Caller.Principal, account.EntriesRead) {
				groups &^= sharing.Case
			}
			if l.Alert.Entry == nil {
				groups &^= sharing.Photo // The API serves no photo of an entry that is gone.
			}
			lead.Entry = sharing.Part(e, groups)
		}
		leads = append(leads, lead)
	}
	return stopview.Assemble(leads)
}

// findEntryOnScreen returns a lead's entry, or nil if the reader has no business with it.
func findEntryOnScreen(c *request.Call, l *lifecycle.Lead) *watchlist.Entry {
	a, alert := l.Record, HideDiscreet(c, l.Alert)
	e := cmp.Or(alert.Entry, a.Compared)
	if c.Caller.Role != watchlist.RoleOfficer {
		if account.Allowed(c.Caller.Principal, account.VerdictsGive) || a.Document {
			return e
		}
		return &watchlist.Entry{ID: a.EntryID()} // An auditor reads nothing of the person, but sees what spoke against a confirmation.
	}
	isOver := lifecycle.StateOf(a) == lifecycle.Dismissed || (alert.Ended != "" && !lifecycle.KeepsTraveller(a))
	if isOver || a.IsConcealed() {
		return nil
	}
	return e
}

// ViewOnPaper returns the view of a refreshed stop with its entries as they were compared, and notes them in the audit event. It has
// the other leads that admits accepts.
func (rs *Records) ViewOnPaper(c *request.Call, stop lifecycle.Stop, admits func(*lifecycle.Lead) bool) (stopview.View, error) {
	v := rs.Access.VisibilityOf(c)
	var leads, evidenceOnly []stopview.Lead
	for i, l := range stop {
		a := l.Record
		mayBeNamed := a.Document || lifecycle.IsWarrantOfStop(a)
		isNamed := i == 0 || (mayBeNamed && admits(l))
		// That the traveller was dismissed on the person's other warrant, for another face perhaps, is no reason to leave that face out.
		isEvidence := lifecycle.StateOf(a) == lifecycle.Dismissed && !rs.hidesLead(c, v, l) && l.DescribesPersonOf(stop[0])
		isHidden := i > 0 && rs.Access.HidesRecord(v, a)
		if isHidden || (!isNamed && !isEvidence) {
			continue
		}
		lead, err := rs.makeLead(l, stop[0], lifecycle.DescribeCompared(a, l.Alert))
		if err != nil {
			return stopview.View{}, err
		}
		if e := lead.Entry; e != nil {
			lead.Entry, _ = limitToGroups(c, e, v.GroupsOf(e)|sharing.Core)
		}
		if i > 0 && !slices.Contains(c.Event.Entries, a.EntryID()) {
			c.RecordSubject(a.EntryID(), a.Document)
		}
		if !isNamed {
			evidenceOnly = append(evidenceOnly, lead)
			continue
		}
		lead.IsOnPaper, lead.Surroundings = true, rs.readSurroundings(c, v, a)
		lifecycle.NoteLastWord(&lead.Record, l.Alert, rs.Now().UnixMilli())
		leads = append(leads, lead)
	}
	view := stopview.Assemble(leads, evidenceOnly...)
	view.Check = stop.FindCheck()
	return view, nil
}

// readSurroundings returns what bears on a record, as far as the reader may know it. A failure must not cost him the view.
func (rs *Records) readSurroundings(c *request.Call, v Visibility, a *watchlist.Adjudication) stopview.Surroundings {
	store := stopview.Store{
		Records: rs.Node.Records, Clearances: rs.Node.Registry.Clearances,
		MaySee: func(other *watchlist.Adjudication) bool { return !rs.hidesLead(c, v, &lifecycle.Lead{Record: other}) },
	}
	found, err := store.ReadSurroundings(a)
	if err != nil {
		rs.Logger.Warn("a stop is shown without some of its marks", "error", err)
	}
	return found
}

// ListMarks returns the marks of a stop in a case.
func (rs *Records) ListMarks(c *request.Call, v Visibility, s *casefile.Stop) []client.StopWarning {
	if s.Record == nil {
		return watchlist.Map(stopview.ListReportedMarks(s.Marks, s.Freed, s.Alert.End.Kind), wire.StopWarningOut)
	}
	a := *s.Record
	lifecycle.NoteLastWord(&a, s.Alert, rs.Now().UnixMilli())
	return watchlist.Map(stopview.ListMarks(&a, rs.readSurroundings(c, v, &a)), wire.StopWarningOut)
}

// makeLead gathers what a view needs of a lead. e is the version of its entry to show, or nil. After an error the lead lacks a part.
func (rs *Records) makeLead(l, first *lifecycle.Lead, e *watchlist.Entry) (stopview.Lead, error) {
	a := l.Record
	lead := stopview.Lead{Record: *a, IsSamePerson: l.DescribesPersonOf(first), Person: l.FindPerson()}
	lead.IsOverdue = lifecycle.IsOverdue(a, rs.ReadLimits(), rs.Now().UnixMilli())
	lead.IsCorrected = l.IsCorrectedSinceSearch()
	if a.Document {
		if report, err := rs.Node.Registry.Report(watchlist.ReportID(a.EntryID())); err == nil && report.Counts(rs.Now().UnixMilli()) {
			lead.Report = report
		}
	}
	if e == nil {
		return lead, nil
	}
	lead.IsMinor, lead.MayBeAdult = e.Minor(a.Encounter.At), e.MayBeAdult(a.Encounter.At)
	var photosErr, arrestsErr error
	lead.Entry, photosErr = rs.addDisclosed(e)
	lead.Arrests, arrestsErr = rs.Access.listArrests(a.EntryID())
	return lead, errors.Join(photosErr, arrestsErr)
}

// addDisclosed returns an entry with the photos that its owner has disclosed of that very revision.
func (rs *Records) addDisclosed(e *watchlist.Entry) (*watchlist.Entry, error) {
	parts, err := rs.Node.Partners.Disclosed(e.ID)
	for _, p := range parts {
		if p.Group == sharing.Photo && p.Entry.Revision == e.Revision {
			e = e.Clone()
			e.Faces = p.Entry.Faces
		}
	}
	return e, err
}
