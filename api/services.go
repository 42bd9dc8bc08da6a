package api

import (
	"cmp"
	"context"
	"errors"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Services tells what stands between the services of this country, which share one list.
type Services interface {
	// Between gives the rules, nil for none. It reads memory; the caller changes nothing.
	Between() *sharing.Policy
}

// owner returns the country and service that own the records which the caller writes.
func (s *service) owner(c *call) (watchlist.Origin, error) {
	o, err := s.deps.Cluster.Origin()
	o.Authority = cmp.Or(c.caller.Authority, o.Authority)
	return o, err
}

// normaliseService returns a service's name as accounts store it, which is "" for the service that runs the cluster.
func (s *service) normaliseService(name string) (string, error) {
	own, err := s.deps.Cluster.Origin()
	if sharing.SameService(name, own.Authority) {
		name = ""
	}
	return name, err
}

// visibility is what one caller may see of the list. The zero value sees everything.
type visibility struct {
	rules *sharing.Policy
	to    sharing.Recipient
}

// visibilityOf returns what the caller's service may see.
func (s *service) visibilityOf(c *call) (visibility, error) {
	rules := s.deps.Services.Between()
	if rules == nil {
		return visibility{}, nil
	}
	own, err := s.owner(c)
	return visibility{rules, sharing.Recipient{Kind: sharing.Authority, Country: own.Country, Authority: own.Authority}}, err
}

// groupsOf returns the field groups of an entry that are visible, or 0 for none.
func (v visibility) groupsOf(e *watchlist.Entry) sharing.Groups {
	if v.rules == nil {
		return sharing.All
	}
	return sharing.Decide(v.rules, v.to, e).Groups
}

// narrowFilter narrows a filter to the entries of which at least the given groups are visible.
func (v visibility) narrowFilter(keep func(*watchlist.Entry) bool, least sharing.Groups) func(*watchlist.Entry) bool {
	if v.rules == nil {
		return keep
	}
	return func(e *watchlist.Entry) bool { return keep(e) && v.groupsOf(e).Has(least) }
}

// seesReport reports whether a reported document is visible.
func (v visibility) seesReport(r *watchlist.ReportedDocument) bool {
	return v.rules == nil || sharing.DecideReport(v.rules, v.to, r).Shared()
}

// limitEntry returns the visible part of an entry, and notes in the audit event if that is not all.
func (v visibility) limitEntry(c *call, e *watchlist.Entry) (*watchlist.Entry, gen.Limited) {
	return limitToGroups(c, e, v.groupsOf(e))
}

// limitToGroups removes the fields that the caller's service may not see.
func limitToGroups(c *call, e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, gen.Limited) {
	if g.Has(sharing.All) {
		return e, gen.Limited{}
	}
	c.event.Limited = append(c.event.Limited, watchlist.Limited{Entry: e.ID, Groups: g.String()})
	return sharing.Part(e, g), gen.Limited{Groups: groupsOut(g), Notice: adviceOut(watchlist.CallOwner(e.Origin))}
}

// require refuses an entry unless the groups g are visible.
func (v visibility) require(c *call, e *watchlist.Entry, g sharing.Groups) error {
	if seen := v.groupsOf(e); !seen.Has(g) {
		c.event.Limited = append(c.event.Limited, watchlist.Limited{Entry: e.ID, Groups: "none"})
		return failNotShared(e.Origin)
	}
	return nil
}

// failNotShared returns the refusal to show a record of another service.
func failNotShared(o watchlist.Origin) error {
	return &apiError{code: "not_shared", advice: adviceOut(watchlist.CallOwner(o)), detail: "It belongs to " + o.Authority + ", and the rules between the services show yours less than that: call them."}
}

// hiddenEntries returns the test for entries that a search must not show: those that ask for a discreet check and of which the
// caller's service sees nothing. It returns nil if there are no rules.
func (v visibility) hiddenEntries() func(*watchlist.Entry) bool {
	if v.rules == nil {
		return nil
	}
	return func(e *watchlist.Entry) bool { return e.Action == watchlist.ActionDiscreetCheck && v.groupsOf(e) == 0 }
}

// limitCandidates removes from candidates what is not visible, and returns the limits of each. No candidate is left out, because
// each says whom to call.
func (v visibility) limitCandidates(c *call, l []watchlist.Candidate) []gen.Limited {
	out := make([]gen.Limited, len(l))
	for i := range l {
		x := &l[i]
		g := v.groupsOf(x.Entry) | sharing.Core
		if x.Entry, out[i] = limitToGroups(c, x.Entry, g); g.Has(sharing.All) {
			continue
		}
		if !g.Has(sharing.Photo) {
			x.Entry.Faces = nil // who asks for one would be refused
		}
		for j := range x.Evidence {
			if ev := &x.Evidence[j]; !g.Has(groupOfEvidence(ev.Kind)) {
				ev.Params, ev.Pairs = nil, nil // words of the entry, or what kind they are of
			}
		}
	}
	return out
}

// applyLimits adds the result of LimitCandidates to converted candidates. It removes the figures of an entry that is visible in
// part, because they would reveal the rest.
func applyLimits(l []gen.Candidate, limited []gen.Limited) {
	for i := range l {
		if l[i].Limited = limited[i]; len(limited[i].Groups) > 0 {
			removeCandidateFigures(&l[i])
		}
	}
}

// limitCues removes the score from cues about entries that are visible in part or are gone. Such an entry need not be among the
// candidates.
func (s *service) limitCues(v visibility, l []watchlist.Cue) {
	for i := range l {
		if v.rules == nil || l[i].Entry == "" {
			continue
		}
		if e, err := s.deps.Entries.Entry(l[i].Entry); err != nil || !v.groupsOf(e).Has(sharing.All) {
			l[i].Score = 0
		}
	}
}

// limitReports removes the case reference from reported documents that are not visible.
func (v visibility) limitReports(l []watchlist.DocumentFinding) {
	for i := range l {
		if r := l[i].Report; !v.seesReport(r) {
			r = r.Clone()
			r.Reference, l[i].Report = "", r
		}
	}
}

// groupOfEvidence returns the field group that a kind of evidence is about.
func groupOfEvidence(k watchlist.EvidenceKind) sharing.Groups {
	switch k {
	case watchlist.EvidenceFace:
		return sharing.Photo
	case watchlist.EvidenceDocument:
		return sharing.Documents
	}
	return sharing.Identity
}

// hidesRecord reports whether a record is about a discreet alert that the reader's service must not learn of. A minor who was
// withheld from the first line is no such alert, because the second line of any service looks after minors.
func (s *service) hidesRecord(v visibility, a *watchlist.Adjudication) bool {
	if v.rules == nil || !a.Encounter.Discreet && a.Action != watchlist.ActionDiscreetCheck {
		return false
	}
	e, err := s.findEntry(a.Encounter.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		return s.hidesErased(v)
	}
	return err != nil || v.groupsOf(e) == 0 && !isWithheldForAge(a, e)
}

// isWithheldForAge reports whether a candidate was withheld from the first line only for being a minor.
func isWithheldForAge(a *watchlist.Adjudication, e *watchlist.Entry) bool {
	return a.Action != watchlist.ActionDiscreetCheck && e.Action != watchlist.ActionDiscreetCheck && e.Minor(a.Encounter.At)
}

// hidesErased reports whether the reader's service must not see what remains of an erased entry. The owner is erased with the
// entry, so only the service that runs the cluster sees the remains.
func (s *service) hidesErased(v visibility) bool {
	own, err := s.deps.Cluster.Origin()
	return err != nil || !sharing.SameService(v.to.Authority, own.Authority)
}

// PreviewServiceEntry tells what a service of this country sees of an entry.
func (s *service) PreviewServiceEntry(ctx context.Context, req gen.PreviewServiceEntryRequestObject) (gen.PreviewServiceEntryResponseObject, error) {
	callOf(ctx).event.Subject = req.Entry
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.PreviewServiceEntryParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := s.deps.Entries.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	p, err := s.deps.Partners.Sharing(0)
	if err != nil {
		return nil, err
	}
	v := sharing.Decide(&p.Policy, sharing.Recipient{Kind: sharing.Authority, Country: p.Owner, Authority: req.Service}, e)
	mine, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	out := previewOut(v, &p.Policy, explainServiceRule)
	if g := v.Groups & mine.groupsOf(e); g != 0 {
		out.Entry = entryOut(sharing.Part(e, g), s.opt.Now())
	}
	return gen.PreviewServiceEntry200JSONResponse(out), nil
}

// explainServiceRule explains a code of the inter-service policy.
func explainServiceRule(c sharing.Code) string {
	switch c {
	case sharing.CodeOwner:
		return "it is the service's own"
	case sharing.CodeNoRule:
		return "no rule stands between the two services"
	case sharing.CodeGranted:
		return "a rule shows it"
	case sharing.CodeNotGranted:
		return "no rule between the two services shows it"
	case sharing.CodeDraft:
		return "a rule stands between the two services, and the entry is not active"
	case sharing.CodeNothingLeft:
		return "the rules between the two services show nothing of it; in a lead the core is seen all the same"
	}
	return explainSharing(c)
}

// requireVisible returns the caller's visibility, and refuses to go on if the caller sees less of an entry than the groups g.
func (s *service) requireVisible(c *call, e *watchlist.Entry, g sharing.Groups) (visibility, error) {
	v, err := s.visibilityOf(c)
	if err != nil {
		return v, err
	}
	return v, v.require(c, e, g)
}

// limitLead converts a lead without what the caller's service may not see.
func (s *service) limitLead(c *call, v visibility, lead *watchlist.Lead, explain bool) gen.Lead {
	limited := v.limitCandidates(c, lead.Candidates)
	s.limitCues(v, lead.Cues)
	v.limitReports(lead.Documents)
	out := leadOut(lead, explain, s.opt.Now())
	applyLimits(out.Candidates, limited)
	return out
}

// hidesEntry reports whether the reader sees nothing of an entry, which may have been erased. own is this cluster's country.
func (s *service) hidesEntry(v visibility, id watchlist.EntryID, own watchlist.Country) bool {
	if v.rules == nil {
		return false
	}
	e, err := s.deps.Entries.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return id.Origin() == own && s.hidesErased(v)
	}
	return err != nil || v.groupsOf(e) == 0
}

// seesAll reports whether no rules stand between the services.
func (v visibility) seesAll() bool { return v.rules == nil }
