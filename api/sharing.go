package api

import (
	"context"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// groupWords has the contract's word for each group of fields. It is only read.
var groupWords = map[sharing.Groups]gen.FieldGroup{
	sharing.Core: gen.FieldGroupCore, sharing.Identity: gen.FieldGroupIdentity, sharing.Templates: gen.FieldGroupTemplates,
	sharing.Documents: gen.FieldGroupDocuments, sharing.Photo: gen.FieldGroupPhoto, sharing.Case: gen.FieldGroupCase,
}

// groupsOut converts a set of field groups.
func groupsOut(g sharing.Groups) []gen.FieldGroup {
	var out []gen.FieldGroup
	for _, one := range sharing.Each() {
		if g.Has(one) {
			out = append(out, groupWords[one])
		}
	}
	return out
}

// groupsIn converts a list of field groups to a set.
func groupsIn(in []gen.FieldGroup) (g sharing.Groups) {
	for one, word := range groupWords {
		if slices.Contains(in, word) {
			g |= one
		}
	}
	return g
}

// GetSharingPolicy shows what is shared with whom.
func (s *service) GetSharingPolicy(ctx context.Context, req gen.GetSharingPolicyRequestObject) (gen.GetSharingPolicyResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetSharingPolicyParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	p, err := s.deps.Partners.Sharing(uint64(req.Params.Revision))
	if err != nil {
		return nil, err
	}
	out := gen.GetSharingPolicy200JSONResponse{
		Revision: int64(p.Version), DecidedBy: p.By,
		Grants: []gen.SharingGrant{},
		Caveats: mapAll(p.Caveats, func(c sharing.CaveatRule) gen.SharingCaveat {
			return gen.SharingCaveat{Caveat: c.Caveat, Withhold: groupsOut(c.Withhold), Services: slices.Contains(c.Kinds, sharing.Authority)}
		}),
	}
	for _, g := range p.Grants {
		categories, groups := castAll[gen.Category](g.Categories), groupsOut(g.Groups)
		if g.To.Kind == sharing.Authority {
			out.Services = append(out.Services, gen.ServiceRule{Service: g.To.Authority, Of: g.Of, Categories: categories, Groups: groups, Reports: g.Reports})
		} else {
			out.Grants = append(out.Grants, gen.SharingGrant{Partner: string(g.To.Country), Categories: categories, Groups: groups, Reports: g.Reports})
		}
	}
	out.DecidedAt = optionalTime(p.At)
	return out, nil
}

// SetSharingPolicy puts another policy in force.
func (s *service) SetSharingPolicy(ctx context.Context, req gen.SetSharingPolicyRequestObject) (gen.SetSharingPolicyResponseObject, error) {
	in := req.Body
	callOf(ctx).event.Subject = "sharing-policy"
	var p sharing.Policy
	for _, g := range in.Grants {
		p.Grants = append(p.Grants, sharing.Grant{
			To: sharing.Recipient{Kind: sharing.Partner, Country: watchlist.Country(g.Partner)}, Categories: castAll[watchlist.Category](g.Categories), Groups: groupsIn(g.Groups), Reports: g.Reports,
		})
	}
	for _, g := range in.Services {
		p.Grants = append(p.Grants, sharing.Grant{
			To: sharing.Recipient{Kind: sharing.Authority, Authority: g.Service}, Of: g.Of, Categories: castAll[watchlist.Category](g.Categories), Groups: groupsIn(g.Groups), Reports: g.Reports,
		})
	}
	for _, c := range in.Caveats {
		rule := sharing.CaveatRule{Caveat: c.Caveat, Withhold: groupsIn(c.Withhold)}
		if c.Services {
			rule.Kinds = []sharing.Kind{sharing.Partner, sharing.Authority}
		}
		p.Caveats = append(p.Caveats, rule)
	}
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, "", in), command.SharingPut{Policy: p, IfVersion: uint64(in.Revision)})
	return gen.SetSharingPolicy200JSONResponse(writtenOut(r)), err
}

// PreviewPartnerEntry tells what a partner would see of an entry.
func (s *service) PreviewPartnerEntry(ctx context.Context, req gen.PreviewPartnerEntryRequestObject) (gen.PreviewPartnerEntryResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Entries = req.Entry, []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.PreviewPartnerEntryParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	if _, err := s.findPartner(req.Country); err != nil {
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
	v := sharing.Decide(&p.Policy, sharing.Recipient{Kind: sharing.Partner, Country: watchlist.Country(req.Country)}, e)
	now := s.opt.Now()
	if v.Shared() && e.EffectiveStatus(now.UnixMilli()) != watchlist.StatusActive {
		v = sharing.View{Code: codeEnded, Lines: v.Lines}
		for i := range v.Lines {
			v.Lines[i].Shown, v.Lines[i].Code = false, sharing.CodeRecord
		}
	}
	out := previewOut(v, &p.Policy, explainSharing)
	mine, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	if g := v.Groups & mine.groupsOf(e); g != 0 {
		c, err := s.deps.PartnerKeys.Copy(e, g)
		if err != nil {
			return nil, err
		}
		out.Entry = entryOut(c, now)
	}
	return gen.PreviewPartnerEntry200JSONResponse(out), nil
}

// previewOut converts what a recipient would see, without the entry itself.
func previewOut(v sharing.View, p *sharing.Policy, why func(sharing.Code) string) gen.PartnerPreview {
	out := gen.PartnerPreview{Shown: v.Shared(), Code: string(v.Code), Detail: why(v.Code)}
	for _, l := range v.Lines {
		line := gen.PreviewGroup{Group: groupWords[l.Group], Shown: l.Shown, Code: string(l.Code), Detail: why(l.Code)}
		if l.Code == sharing.CodeCaveat && l.Rule >= 0 {
			line.Detail = "the caveat " + p.Caveats[l.Rule].Caveat + " withholds it"
		}
		out.Groups = append(out.Groups, line)
	}
	return out
}

// codeEnded stands for an entry whose end has come; the policy does not look at time.
const codeEnded sharing.Code = "expired"

// explainSharing explains a code of the sharing policy.
func explainSharing(c sharing.Code) string {
	switch c {
	case codeEnded:
		return "its end date has passed"
	case sharing.CodeStatus:
		return "only active entries leave"
	case sharing.CodeNotReleasable:
		return "releasable_to does not name the country"
	case sharing.CodeThirdParty:
		return "it is another country's: only that one passes it on"
	case sharing.CodeUnknownCaveat:
		return "it has a caveat that the sharing policy does not list"
	case sharing.CodeNoGrant:
		return "the sharing policy grants the country nothing"
	case sharing.CodeCategory:
		return "the sharing policy grants the country nothing of this category"
	case sharing.CodeNothingLeft:
		return "nothing but the core is left to show"
	case sharing.CodeGranted:
		return "the sharing policy grants it"
	case sharing.CodeWithCore:
		return "it goes with every other group"
	case sharing.CodeNotGranted:
		return "the sharing policy does not grant it"
	case sharing.CodeCaveat:
		return "a caveat withholds it"
	case sharing.CodeRecord:
		return "the entry as a whole is not shown"
	}
	return ""
}
