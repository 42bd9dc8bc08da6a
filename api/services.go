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

// owner is whose records whoever makes a request writes.
func (s *service) owner(c *call) (watchlist.Origin, error) {
	o, err := s.deps.Cluster.Origin()
	o.Authority = cmp.Or(c.who.Authority, o.Authority)
	return o, err
}

// serviceOf words the service that an account is created for: that which runs the cluster
// has no name in accounts.
func (s *service) serviceOf(name string) (string, error) {
	own, err := s.deps.Cluster.Origin()
	if sharing.SameService(name, own.Authority) {
		name = ""
	}
	return name, err
}

// sight is what whoever makes a request may see of the list. The zero value sees all.
type sight struct {
	rules *sharing.Policy
	to    sharing.Recipient
}

func (s *service) sight(c *call) (sight, error) {
	rules := s.deps.Services.Between()
	if rules == nil {
		return sight{}, nil
	}
	own, err := s.owner(c)
	return sight{rules, sharing.Recipient{Kind: sharing.Authority, Country: own.Country, Authority: own.Authority}}, err
}

// of gives the groups of an entry that are seen, 0 for nothing.
func (v sight) of(e *watchlist.Entry) sharing.Groups {
	if v.rules == nil {
		return sharing.All
	}
	return sharing.Decide(v.rules, v.to, e).Groups
}

// keeps narrows a filter down to entries of which so much is seen.
func (v sight) keeps(keep func(*watchlist.Entry) bool, least sharing.Groups) func(*watchlist.Entry) bool {
	if v.rules == nil {
		return keep
	}
	return func(e *watchlist.Entry) bool { return keep(e) && v.of(e).Has(least) }
}

// report tells whether a reported document is seen.
func (v sight) report(r *watchlist.ReportedDocument) bool {
	return v.rules == nil || sharing.DecideReport(v.rules, v.to, r).Shared()
}

// part gives what is seen of an entry, and says so in the audit event.
func (v sight) part(c *call, e *watchlist.Entry) (*watchlist.Entry, gen.Limited) {
	return limit(c, e, v.of(e))
}

// limit is part for groups that are known.
func limit(c *call, e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, gen.Limited) {
	if g.Has(sharing.All) {
		return e, gen.Limited{}
	}
	c.event.Limited = append(c.event.Limited, watchlist.Limited{Entry: e.ID, Groups: g.String()})
	return sharing.Part(e, g), gen.Limited{Groups: groupsOut(g), Notice: adviceOut(watchlist.CallOwner(e.Origin))}
}

// demand refuses to go on with an entry of which less is seen than g.
func (v sight) demand(c *call, e *watchlist.Entry, g sharing.Groups) error {
	if seen := v.of(e); !seen.Has(g) {
		c.event.Limited = append(c.event.Limited, watchlist.Limited{Entry: e.ID, Groups: "none"})
		return notShared(e.Origin)
	}
	return nil
}

func notShared(o watchlist.Origin) error {
	return &apiError{code: "not_shared", advice: adviceOut(watchlist.CallOwner(o)), detail: "It belongs to " + o.Authority + ", and the rules between the services show yours less than that: call them."}
}

// hides names the entries that a search must not show: those to be checked discreetly, of
// which the owner shows the reader's service nothing. The second line of others is told.
func (v sight) hides() func(*watchlist.Entry) bool {
	if v.rules == nil {
		return nil
	}
	return func(e *watchlist.Entry) bool { return e.Action == watchlist.ActionDiscreetCheck && v.of(e) == 0 }
}

// narrow takes out of a lead what the reader's service must not see, and says of each
// candidate what that is. None is left out: whom to call is in every one.
func (v sight) narrow(c *call, l []watchlist.Candidate) []gen.Limited {
	out := make([]gen.Limited, len(l))
	for i := range l {
		x := &l[i]
		g := v.of(x.Entry) | sharing.Core
		if x.Entry, out[i] = limit(c, x.Entry, g); g.Has(sharing.All) {
			continue
		}
		if !g.Has(sharing.Photo) {
			x.Entry.Faces = nil // who asks for one would be refused
		}
		for j := range x.Evidence {
			if ev := &x.Evidence[j]; !g.Has(groupOf(ev.Kind)) {
				ev.Params, ev.Pairs = nil, nil // words of the entry, or what kind they are of
			}
		}
	}
	return out
}

// putLimits says of candidates what narrow gave. Of an entry that is seen in part, figures
// would tell the rest, as they would tell the first line: see inWords.
func putLimits(l []gen.Candidate, limited []gen.Limited) {
	for i := range l {
		if l[i].Limited = limited[i]; len(limited[i].Groups) > 0 {
			withoutFigures(&l[i])
		}
	}
}

// narrowCues takes the figures out of cues about entries that are seen in part, or not found any
// more: such an entry need not be among the candidates.
func (s *service) narrowCues(v sight, l []watchlist.Cue) {
	for i := range l {
		if v.rules == nil || l[i].Entry == "" {
			continue
		}
		if e, err := s.deps.Entries.Entry(l[i].Entry); err != nil || !v.of(e).Has(sharing.All) {
			l[i].Score = 0
		}
	}
}

// narrowReports narrows what a lead says of documents: the case that one is reported in stays
// with its owner.
func (v sight) narrowReports(l []watchlist.DocumentFinding) {
	for i := range l {
		if r := l[i].Report; !v.report(r) {
			r = r.Clone()
			r.Reference, l[i].Report = "", r
		}
	}
}

// groupOf gives the group of fields that a line of evidence speaks of.
func groupOf(k watchlist.EvidenceKind) sharing.Groups {
	switch k {
	case watchlist.EvidenceFace:
		return sharing.Photo
	case watchlist.EvidenceDocument:
		return sharing.Documents
	}
	return sharing.Identity
}

// discreet tells whether a record is about an alert that the reader's service must not
// learn of. A minor whom the first line was not shown is no such alert: the second line of
// whatever service is there looks after them.
func (s *service) discreet(v sight, a *watchlist.Adjudication) bool {
	if v.rules == nil || !a.Encounter.Discreet && a.Action != watchlist.ActionDiscreetCheck {
		return false
	}
	e, err := s.findEntry(a.Encounter.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		return s.keptLeft(v)
	}
	return err != nil || v.of(e) == 0 && !withheldForAge(a, e)
}

// withheldForAge tells whether the first line was not shown a candidate because it is a minor,
// and neither then nor now for a discreet check.
func withheldForAge(a *watchlist.Adjudication, e *watchlist.Entry) bool {
	return a.Action != watchlist.ActionDiscreetCheck && e.Action != watchlist.ActionDiscreetCheck && e.Minor(a.Encounter.At)
}

// keptLeft tells whether the reader's service must not see what is left of an entry that was
// erased. Whose it was is erased with it: the service that erases sees it.
func (s *service) keptLeft(v sight) bool {
	own, err := s.deps.Cluster.Origin()
	return err != nil || !sharing.SameService(v.to.Authority, own.Authority)
}

// PreviewServiceEntry tells what a service of this country sees of an entry.
func (s *service) PreviewServiceEntry(ctx context.Context, req gen.PreviewServiceEntryRequestObject) (gen.PreviewServiceEntryResponseObject, error) {
	callOf(ctx).event.Subject = req.Entry
	if err := s.freshen(ctx, req.Params.Consistency != gen.PreviewServiceEntryParamsConsistencyLocal, req.Params.MinIndex); err != nil {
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
	mine, err := s.sight(callOf(ctx))
	if err != nil {
		return nil, err
	}
	out := previewOut(v, &p.Policy, whyBetween)
	if g := v.Groups & mine.of(e); g != 0 {
		out.Entry = entryOut(sharing.Part(e, g), s.opt.Now())
	}
	return gen.PreviewServiceEntry200JSONResponse(out), nil
}

// whyBetween is whyShared between services.
func whyBetween(c sharing.Code) string {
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
	return whyShared(c)
}

// requireVisible returns the caller's visibility, and refuses to go on if the caller sees less of an entry than the groups g.
func (s *service) requireVisible(c *call, e *watchlist.Entry, g sharing.Groups) (sight, error) {
	v, err := s.sight(c)
	if err != nil {
		return v, err
	}
	return v, v.demand(c, e, g)
}

// limitLead converts a lead without what the caller's service may not see.
func (s *service) limitLead(c *call, v sight, lead *watchlist.Lead, explain bool) gen.Lead {
	limited := v.narrow(c, lead.Candidates)
	s.narrowCues(v, lead.Cues)
	v.narrowReports(lead.Documents)
	out := leadOut(lead, explain, s.opt.Now())
	putLimits(out.Candidates, limited)
	return out
}

// hidesEntry reports whether the reader sees nothing of an entry, which may have been erased. own is this cluster's country.
func (s *service) hidesEntry(v sight, id watchlist.EntryID, own watchlist.Country) bool {
	if v.rules == nil {
		return false
	}
	e, err := s.deps.Entries.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return id.Origin() == own && s.keptLeft(v)
	}
	return err != nil || v.of(e) == 0
}

// seesAll reports whether no rules stand between the services.
func (v sight) seesAll() bool { return v.rules == nil }
