package stop

import (
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

const (
	// maxClearances is as in the contract.
	maxClearances = 100
	// The identities of the newest maxIdentities hits are read, within identityTimeout in all. Each may have to come from another node.
	maxIdentities   = 10
	identityTimeout = 3 * time.Second
)

// CaseHandler serves the case of one person.
type CaseHandler struct {
	*request.Env
	Access     *access.Filter
	Source     *CaseSource
	Clearances *ClearanceLister
	Audit      *request.Recorder
}

// GetCase returns what has become of a listed person or a reported document, as far as the caller's role and service may know.
func (h *CaseHandler) GetCase(ctx context.Context, req gen.GetCaseRequestObject) (gen.GetCaseResponseObject, error) {
	c := request.CallOf(ctx)
	v, err := h.Access.BeginRead(ctx, false, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	found, err := h.Source.readPerson(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	if err := h.cutCase(c, v, &found); err != nil {
		return nil, err
	}

	out := gen.GetCase200JSONResponse{
		PersonId: string(found.Person), More: found.isCut, Partial: h.Node.Records.IsEdgePost() || !h.Node.Consensus.Stamp().Connected,
		Stops: []client.CaseStop{}, Tasks: []client.CaseTask{}, Clearances: []client.ListedClearance{},
	}
	for _, w := range found.warrants {
		c.RecordSubject(w.ID, w.Report != nil)
		warrant := h.convertWarrant(c, v, w)
		if warrant.Listings, err = h.listListings(w.Entry); err != nil {
			return nil, err
		}
		out.Warrants = append(out.Warrants, warrant)
		clearances, err := h.Clearances.list(c, v, &client.ListClearancesParams{EntryId: string(w.ID), Limit: maxClearances})
		if err != nil {
			return nil, err
		}
		out.Clearances = append(out.Clearances, clearances[:min(len(clearances), maxClearances)]...)
	}
	out.Name = out.Warrants[0].Name
	travellers := found.ListTravellers()
	for _, t := range travellers {
		out.Stops = append(out.Stops, h.convertTraveller(c, v, t))
	}
	out.Tasks = append(out.Tasks, convertTasks(found.Tasks, travellers)...)
	return out, h.addIdentities(ctx, v, travellers, out.Stops)
}

// cutCase removes the warrants and stops that the caller may not see, and the tasks of other services. It fails with
// watchlist.ErrNotFound if nothing is left of the warrant that was asked for.
func (h *CaseHandler) cutCase(c *request.Call, v access.Visibility, found *personCase) error {
	service := h.Access.Owner(c)
	found.Stops = slices.DeleteFunc(found.Stops, func(s *casefile.Stop) bool { return hidesStop(h.Access, v, s, service.Country) })
	isHidden := func(w lifecycle.Alert) bool {
		switch {
		case w.Report != nil:
			return !v.SeesReport(w.Report)
		case w.Entry != nil:
			return v.GroupsOf(w.Entry) == 0
		}
		return !slices.ContainsFunc(found.Stops, func(s *casefile.Stop) bool { return s.Alert.ID == w.ID })
	}
	if isHidden(found.warrants[0]) {
		return watchlist.ErrNotFound
	}
	found.warrants = slices.DeleteFunc(found.warrants, isHidden)
	if !slices.ContainsFunc(found.warrants, func(w lifecycle.Alert) bool { return w.ID == found.Person }) && !v.SeesAll() {
		found.Person = found.warrants[0].ID // The link would name a hidden entry.
	}
	found.Stops = slices.DeleteFunc(found.Stops, func(s *casefile.Stop) bool {
		return !slices.ContainsFunc(found.warrants, func(w lifecycle.Alert) bool { return w.ID == s.Alert.ID })
	})
	var err error
	found.Tasks = slices.DeleteFunc(found.Tasks, func(task casefile.Task) bool {
		isOwn := false
		if err == nil {
			isOwn, err = h.Source.isOwnedBy(&task.Stop.Alert, service)
		}
		return !isOwn
	})
	return err
}

func (h *CaseHandler) convertWarrant(c *request.Call, v access.Visibility, w lifecycle.Alert) client.CaseWarrant {
	out := client.CaseWarrant{EntryId: string(w.ID), Ended: string(w.Ended), EndKind: client.EndKind(w.End.Kind)}
	if w.Report != nil {
		out.Owner, out.Action = describeOwner(w.Report.Origin), client.Action(watchlist.ActionSeizeDocument)
		out.Document.ReportId = out.EntryId
		if account.Allowed(c.Caller.Principal, account.DocumentsRead) {
			out.Document = h.Source.Records.DescribeDocument(w.ID)
		}
	}
	if e := w.Entry; e != nil {
		out.Owner, out.Action, out.ExpiresAt = describeOwner(e.Origin), client.Action(e.Action), wire.TimeAt(e.ExpiresAt)
		if !account.Allowed(c.Caller.Principal, account.EntriesRead) {
			return out
		}
		out.Name = access.VisibleName(v, e)
		if v.GroupsOf(e).Has(sharing.Case) {
			out.CaseReference, out.Offence = e.CaseReference, e.Offence
		}
	}
	return out
}

// listListings returns the times for which an entry, which may be nil, was on the list. An undone withdrawal begins another.
func (h *CaseHandler) listListings(e *watchlist.Entry) ([]client.Listing, error) {
	if e == nil {
		return nil, nil
	}
	changes, err := h.Node.Registry.EntryChanges(e.ID)
	var versions []*watchlist.Entry
	for _, c := range changes {
		if c.Before != nil && c.Revision <= e.Revision {
			versions = append(versions, c.Before)
		}
	}
	listings := []client.Listing{{From: wire.TimeAt(e.CreatedAt)}}
	for _, version := range append(versions, e) {
		last := &listings[len(listings)-1]
		switch isOpen := last.Withdrawn.IsZero(); {
		case version.Status == watchlist.StatusWithdrawn && isOpen:
			last.Withdrawn, last.EndKind = wire.TimeAt(version.UpdatedAt), client.EndKind(version.End.Kind)
		case version.Status == watchlist.StatusWithdrawn:
			last.EndKind = client.EndKind(version.End.Kind) // The ending was corrected.
		case !isOpen:
			listings = append(listings, client.Listing{From: wire.TimeAt(version.UpdatedAt)})
		}
	}
	return listings, err
}

func describeOwner(o watchlist.Origin) string { return o.Authority + " (" + string(o.Country) + ")" }

func (h *CaseHandler) convertTraveller(c *request.Call, v access.Visibility, t casefile.Traveller) client.CaseStop {
	s := t[0]
	out := client.CaseStop{
		Id: string(s.ID), Country: string(s.ID.Origin()), Post: s.Post, Ticket: s.Ticket,
		Since: wire.TimeAt(s.Since), At: wire.TimeAt(s.At),
		Outcome: client.StopOutcome(s.Outcome), Title: wire.AdviceOut(s.Describe()), Verdict: client.Verdict(s.Verdict),
		Grounds: wire.CastAll[client.Ground](s.Grounds), Action: client.Action(s.Action), InFavour: wire.InFavourOut(t.FindResults()),
	}
	out.HandedOverAt = wire.OptionalTime(s.HandedOverAt)
	if s.Outcome == casefile.ObjectSeen && s.Record != nil {
		out.Note = s.Record.Steps[0].Note
	}
	mayWrite := account.Allowed(c.Caller.Principal, account.EntriesWrite) && !h.Node.Records.IsEdgePost()
	if results := t.FindResults(); !results.IsZero() && !s.IsOnDocument {
		out.Evidence = wire.PersonEvidenceOut(stopview.WeighResults(results)).Lines
	}
	for _, line := range t {
		out.EntryIds = append(out.EntryIds, string(line.Alert.ID))
		out.CallsOwner, out.HeldTwice = out.CallsOwner || line.CallsOwner, out.HeldTwice || line.IsHeldTwice
		isOwn := line.Alert.Entry != nil && h.Access.CheckOwner(c, line.Alert.Entry.Origin) == nil
		out.CanBeFreed = out.CanBeFreed || (line == s && mayWrite && isOwn && s.CanBeFreed())
		out.Warnings = watchlist.AppendMissing(out.Warnings, h.Source.Records.ListMarks(c, v, line)...)
	}
	return out
}

// convertTasks returns one task of each kind, with all the stops and warrants that it is about.
func convertTasks(tasks []casefile.Task, travellers []casefile.Traveller) (out []client.CaseTask) {
	for _, task := range tasks {
		at := slices.IndexFunc(out, func(x client.CaseTask) bool { return x.Kind == string(task.Kind) })
		if at < 0 {
			at = len(out)
			kind := task.Kind
			out = append(out, client.CaseTask{Kind: string(kind), Urgent: kind.IsUrgent(), Text: wire.AdviceOut(kind.Describe())})
		}
		stop := task.Stop.ID
		if i := slices.IndexFunc(travellers, func(t casefile.Traveller) bool { return t[0].IsSameTraveller(task.Stop) }); i >= 0 {
			stop = travellers[i][0].ID
		}
		out[at].StopIds = watchlist.AppendMissing(out[at].StopIds, string(stop))
		out[at].EntryIds = watchlist.AppendMissing(out[at].EntryIds, string(task.Stop.Alert.ID))
	}
	return out
}

// addIdentities adds the identity under which a confirmed traveller came, or that was noted with an object, for a person who may read
// the listed one. Nobody else has a name in a case. Each look is audited on its record, as a look at the attachment is.
func (h *CaseHandler) addIdentities(
	ctx context.Context, v access.Visibility, travellers []casefile.Traveller, out []client.CaseStop,
) error {
	c := request.CallOf(ctx)
	if c.Caller.Machine || !account.Allowed(c.Caller.Principal, account.EntriesRead) {
		return nil
	}
	reading, cancel := context.WithTimeout(ctx, identityTimeout)
	defer cancel()
	left := maxIdentities
	for i, t := range travellers {
		s := t[0]
		maySee := s.Alert.Entry == nil || v.GroupsOf(s.Alert.Entry).Has(sharing.Identity)
		// The bearer of a reported document is not wanted, and may be its victim.
		isNamed := (s.Verdict == watchlist.VerdictConfirmed && !s.IsOnDocument) || s.Outcome == casefile.ObjectSeen
		if s.Record == nil || !isNamed || !maySee || left == 0 {
			continue
		}
		left--
		attachment, state, err := h.Node.Referrals.Attachment(reading, s.Record)
		out[i].ShownUnreachable = err != nil || state == watchlist.AttachmentUnreachable
		if attachment == nil {
			continue
		}
		look := c.Fork(c.Event)
		look.Event.Subject, look.Event.Query = "adjudication:"+string(s.ID), s.Record.Encounter.Query
		look.Event.Entries, look.Event.Changes = []watchlist.EntryID{s.Alert.ID}, []string{"attachment=identity"}
		if err := h.Audit.Record(ctx, look, "ok"); err != nil {
			return err
		}
		out[i].Shown = convertIdentity(attachment.Current())
	}
	return nil
}

func convertIdentity(t watchlist.Traveller) client.ShownIdentity {
	out := client.ShownIdentity{Names: t.Names, Birth: t.Birth, Nationality: string(t.Nationality)}
	for _, d := range t.Documents {
		out.Documents = append(out.Documents, client.TravellerDocument{Number: d.Number, Issuer: string(d.Issuer)})
	}
	return out
}
