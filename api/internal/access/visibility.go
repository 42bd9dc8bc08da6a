package access

import (
	"cmp"
	"context"
	"errors"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/stopview"
)

// Filter applies the inter-service policy: it knows who owns a record and which service may see what of it.
type Filter struct {
	*request.Env
}

// Owner returns the country and service that own the records which the caller writes.
func (fl *Filter) Owner(c *request.Call) watchlist.Origin {
	o := fl.Node.Cluster.Origin()
	o.Authority = cmp.Or(c.Caller.Authority, o.Authority)
	return o
}

// Visibility is what one caller may see of the list. The zero value sees everything.
type Visibility struct {
	rules *sharing.Policy
	to    sharing.Recipient
	// officer is the caller's account, if the caller is of the first line.
	officer string
}

// VisibilityOf returns what the caller's service may see.
func (fl *Filter) VisibilityOf(c *request.Call) Visibility {
	v := Visibility{rules: fl.Node.Cluster.Replica.FSM.Between()}
	if c.Caller.Role == watchlist.RoleOfficer {
		v.officer = c.Caller.ID
	}
	if v.rules != nil {
		v.to = fl.RecipientOf(c.Caller.Authority)
	}
	return v
}

// RecipientOf returns a service of this country as the sharing rules take it. The empty name is the service that runs the cluster.
func (fl *Filter) RecipientOf(service string) sharing.Recipient {
	host := fl.Node.Cluster.Origin()
	service = cmp.Or(service, host.Authority)
	return sharing.Recipient{Kind: sharing.Authority, Country: host.Country, Authority: service, Host: host.Authority}
}

// SameOwner reports whether two origins are one service, however each is spelled; see sharing.Policy.SameOwner.
func (fl *Filter) SameOwner(a, b watchlist.Origin) bool {
	return list.SameOwner(fl.Node.Cluster, a, b)
}

// GroupsOf returns the field groups of an entry that are visible, or 0 for none.
func (v Visibility) GroupsOf(e *watchlist.Entry) sharing.Groups {
	if v.rules == nil {
		return sharing.Whole
	}
	g := sharing.Decide(v.rules, v.to, e).Groups
	if g == sharing.All && len(e.Objects) == 0 {
		return sharing.Whole // Nothing is kept back.
	}
	return g
}

// SeesReport reports whether a reported document is visible.
func (v Visibility) SeesReport(r *watchlist.ReportedDocument) bool {
	return v.rules == nil || sharing.DecideReport(v.rules, v.to, r).Shared()
}

// LimitEntry returns the visible part of an entry, and notes in the audit event if that is not all.
func (v Visibility) LimitEntry(c *request.Call, e *watchlist.Entry) (*watchlist.Entry, client.Limited) {
	return limitToGroups(c, e, v.GroupsOf(e))
}

// limitToGroups removes the fields that the caller's service may not see.
func limitToGroups(c *request.Call, e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, client.Limited) {
	if g.Has(sharing.Whole) {
		return e, client.Limited{}
	}
	c.Event.Limited = append(c.Event.Limited, watchlist.Limited{Entry: e.ID, Groups: g.String()})
	return sharing.Part(e, g), client.Limited{Groups: wire.GroupsOut(g), Notice: wire.AdviceOut(watchlist.CallOwner(e.Origin))}
}

// Require refuses an entry unless the groups g are visible.
func (v Visibility) Require(c *request.Call, e *watchlist.Entry, g sharing.Groups) error {
	if seen := v.GroupsOf(e); !seen.Has(g) {
		c.Event.Limited = append(c.Event.Limited, watchlist.Limited{Entry: e.ID, Groups: "none"})
		return FailNotShared(e.Origin)
	}
	return nil
}

// FailNotShared returns the refusal to show a record of another service.
func FailNotShared(o watchlist.Origin) error {
	return &request.Error{
		Code: "not_shared", Advice: wire.AdviceOut(watchlist.CallOwner(o)),
		Detail: "It belongs to " + o.Authority + ", and the rules between the services show yours less than that: call them.",
	}
}

// HiddenEntries returns the test for entries that a search must not show: those that ask for a discreet check and of which the
// caller's service sees nothing. It returns nil if there are no rules.
func (v Visibility) HiddenEntries() func(*watchlist.Entry) bool {
	if v.rules == nil {
		return nil
	}
	return func(e *watchlist.Entry) bool { return e.Action == watchlist.ActionDiscreetCheck && v.GroupsOf(e) == 0 }
}

// LimitCandidates removes from candidates what is not visible, and returns the limits of each. No candidate is left out, because
// each says whom to call.
func (v Visibility) LimitCandidates(c *request.Call, l []watchlist.Candidate) []client.Limited {
	out := make([]client.Limited, len(l))
	for i := range l {
		x := &l[i]
		g := v.GroupsOf(x.Entry) | sharing.Core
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

// ApplyLimits adds the result of LimitCandidates to converted candidates. It removes the figures of an entry that is visible in
// part, because they would reveal the rest.
func ApplyLimits(l []client.Candidate, limited []client.Limited) {
	for i := range l {
		if l[i].Limited = limited[i]; len(limited[i].Groups) > 0 {
			removeCandidateFigures(&l[i])
		}
	}
}

// limitCues removes the score from cues about entries that are visible in part or are gone. Such an entry need not be among the
// candidates.
func (fl *Filter) limitCues(v Visibility, l []watchlist.Cue) {
	for i := range l {
		if v.rules == nil || l[i].Entry == "" {
			continue
		}
		if e, err := fl.Node.Registry.Entry(l[i].Entry); err != nil || !v.GroupsOf(e).Has(sharing.All) {
			l[i].Score = 0
		}
	}
}

// limitReports removes the case reference from reported documents that are not visible.
func (v Visibility) limitReports(l []watchlist.DocumentFinding) {
	for i := range l {
		if r := l[i].Report; !v.SeesReport(r) {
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

// hidesErased reports whether the reader's service must not see what remains of an erased entry. The owner is erased with the
// entry, so only the service that runs the cluster sees the remains.
func (fl *Filter) hidesErased(v Visibility) bool {
	own := fl.Node.Cluster.Origin()
	return !sharing.SameService(v.to.Authority, own.Authority)
}

// BeginRead calls PrepareRead, and then returns what the caller's service may see.
func (fl *Filter) BeginRead(ctx context.Context, leader bool, minIndex int64) (Visibility, error) {
	if err := fl.PrepareRead(ctx, leader, minIndex); err != nil {
		return Visibility{}, err
	}
	return fl.VisibilityOf(request.CallOf(ctx)), nil
}

// RequireVisible returns the caller's visibility, and refuses to go on if the caller sees less of an entry than the groups g.
func (fl *Filter) RequireVisible(c *request.Call, e *watchlist.Entry, g sharing.Groups) (Visibility, error) {
	v := fl.VisibilityOf(c)
	return v, v.Require(c, e, g)
}

// LimitLead converts a lead without what the caller's service may not see.
func (fl *Filter) LimitLead(c *request.Call, v Visibility, lead *watchlist.Lead, explain bool) client.Lead {
	persons := stopview.WeighCandidates(lead.Candidates, func(e *watchlist.Entry, kind watchlist.EvidenceKind) bool {
		return v.GroupsOf(e).Has(groupOfEvidence(kind))
	})
	limited := v.LimitCandidates(c, lead.Candidates)
	fl.limitCues(v, lead.Cues)
	v.limitReports(lead.Documents)
	out := wire.LeadOut(lead, explain, fl.Now())
	ApplyLimits(out.Candidates, limited)
	for i, person := range persons {
		out.Candidates[i].Person = wire.PersonEvidenceOut(person)
	}
	for _, f := range lead.Objects {
		g, shown := v.GroupsOf(f.Entry)|sharing.Core, f.Searched
		if g.Has(sharing.Objects) {
			shown = f.Listed
		}
		e, limits := limitToGroups(c, f.Entry, g)
		out.Objects = append(out.Objects, wire.ObjectFindingOut(shown, e, limits))
	}
	fl.markMayHaveExpired(&out, lead)
	fl.markArrests(out.Candidates)
	fl.markRestored(&out, lead)
	return out
}

// markMayHaveExpired marks the findings of a converted lead that have ended by a clock in doubt.
func (fl *Filter) markMayHaveExpired(out *client.Lead, lead *watchlist.Lead) {
	doubt := lead.Stamp.Clock
	if doubt.IsZero() {
		return
	}
	provisionalEnds := map[watchlist.EntryID]int64{}
	for _, p := range fl.Node.Provisional.All() {
		provisionalEnds[p.Entry.ID] = p.EndsAt
	}
	mayHaveEnded := func(e *watchlist.Entry) bool {
		return doubt.MayHaveEnded(e.ExpiresAt) || doubt.MayHaveEnded(provisionalEnds[e.ID])
	}
	for i, c := range lead.Candidates {
		out.Candidates[i].MayHaveExpired = mayHaveEnded(c.Entry)
	}
	for i, f := range lead.Documents {
		if shown := &out.Documents[i]; doubt.MayHaveEnded(f.Report.KeepUntil) {
			shown.MayHaveExpired, shown.Notice = true, wire.PrefixMayHaveExpired(shown.Notice)
		}
	}
	for i, f := range lead.Objects {
		if shown := &out.Objects[i]; mayHaveEnded(f.Entry) {
			shown.MayHaveExpired, shown.Notice = true, wire.PrefixMayHaveExpired(shown.Notice)
		}
	}
}

// HidesEntry reports whether the reader sees nothing of an entry, which may have been erased. own is this cluster's country.
func (fl *Filter) HidesEntry(v Visibility, id watchlist.EntryID, own watchlist.Country) bool {
	if v.rules == nil {
		return false
	}
	e, err := fl.Node.Registry.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return id.Origin() == own && fl.hidesErased(v)
	}
	return err != nil || v.GroupsOf(e) == 0
}

// SeesAll reports whether no rules stand between the services.
func (v Visibility) SeesAll() bool { return v.rules == nil }

// FindEntry returns an entry of the list or a provisional one. It fails with watchlist.ErrNotFound if there is neither.
func (fl *Filter) FindEntry(id watchlist.EntryID) (*watchlist.Entry, error) {
	e, err := fl.Node.Registry.Entry(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return fl.FindProvisional(string(id))
	}
	return e, err
}

// RemoveFigures removes every figure from a lead that reveals more than its words. A face's score is linear in the listed person's
// template, so enough scores for chosen probes give the template away. So do the ratios and sums that follow from the score.
func RemoveFigures(l *client.Lead) {
	for i := range l.Cues {
		l.Cues[i].Score = 0
	}
	for i := range l.Candidates {
		removeCandidateFigures(&l.Candidates[i])
	}
}

func removeCandidateFigures(c *client.Candidate) {
	c.Prior, c.LogOdds = 0, 0
	for j := range c.Evidence {
		c.Evidence[j].Score, c.Evidence[j].Llr = 0, 0
	}
	for j := range c.Adjustments {
		c.Adjustments[j].Llr = 0
	}
}

// forecasts says when entries alert, as far as one reader may know. It serves one request.
type forecasts struct {
	forecast func(*watchlist.Entry) watchlist.AlertForecast
	reader   Visibility
	now      int64
}

// NewForecasts returns the forecasts for a reader.
func NewForecasts(forecaster search.Matcher, reader Visibility, now time.Time) forecasts {
	return forecasts{forecast: forecaster.ForecastAlerts(), reader: reader, now: now.UnixMilli()}
}

// ForEntry returns the zero value for an entry that has ended, and for one that the reader sees in part: the condition would tell
// whether the entry has a date of birth, a photo or a document.
func (f forecasts) ForEntry(e *watchlist.Entry) watchlist.AlertForecast {
	if e.Ended(f.now) || !f.reader.GroupsOf(e).Has(sharing.All) {
		return watchlist.AlertForecast{}
	}
	return f.forecast(e)
}

// MakeFilter returns a filter for the entries that are indistinct, displaced or both, as far as each is asked for.
func (f forecasts) MakeFilter(indistinct, displaced bool) func(*watchlist.Entry) bool {
	if !indistinct && !displaced {
		return func(*watchlist.Entry) bool { return true }
	}
	return func(e *watchlist.Entry) bool {
		forecast := f.ForEntry(e)
		return (!indistinct || len(forecast.ToAdd) > 0) && (!displaced || forecast.Displaced)
	}
}

// FindProvisional returns the provisional entry with an id, or watchlist.ErrNotFound.
func (fl *Filter) FindProvisional(id string) (*watchlist.Entry, error) {
	for _, p := range fl.Node.Provisional.All() {
		if string(p.Entry.ID) == id {
			return p.Entry, nil
		}
	}
	return nil, watchlist.ErrNotFound
}

// CheckOwner refuses a change of a record that another country or service owns.
func (fl *Filter) CheckOwner(c *request.Call, o watchlist.Origin) error {
	own := fl.Owner(c)
	if o.Country != own.Country {
		return request.FailDetail("foreign_origin",
			"This is a read-only copy of an entry of "+string(o.Country)+": only that country changes it.")
	}
	if !fl.SameOwner(o, own) {
		return request.FailDetail("foreign_origin", "It belongs to "+o.Authority+": only that service changes it.")
	}
	return nil
}

// SeesAllOf reports whether the rules show the reader every active entry of an owner in full, whatever its category and caveats.
// The answer depends on the rules alone, so it tells nothing about the entries that the owner has.
func (v Visibility) SeesAllOf(owner watchlist.Origin) bool {
	if v.rules == nil {
		return true
	}
	// An entry without a category fits only the grants that hold for every category.
	e := watchlist.Entry{Origin: owner, Status: watchlist.StatusActive}
	e.Caveats = wire.Map(v.rules.Caveats, func(r sharing.CaveatRule) string { return r.Caveat })
	return v.GroupsOf(&e).Has(sharing.All)
}
