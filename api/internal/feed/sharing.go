package feed

import (
	"context"
	"errors"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// GetSharingPolicy shows what is shared with whom.
func (h *Handler) GetSharingPolicy(ctx context.Context, req gen.GetSharingPolicyRequestObject) (gen.GetSharingPolicyResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	decision, err := h.Node.Partners.Sharing(uint64(req.Params.Revision))
	if err != nil {
		return nil, err
	}
	p := &decision.Policy
	out := gen.GetSharingPolicy200JSONResponse{
		Revision: int64(p.Version), DecidedBy: decision.By, Terms: termsOut(p.Terms), Custody: limitsOut(p.Limits),
		Grants: []client.SharingGrant{},
		Caveats: wire.Map(p.Caveats, func(c sharing.CaveatRule) client.SharingCaveat {
			return client.SharingCaveat{
				Caveat: c.Caveat, Withhold: wire.GroupsOut(c.Withhold), Services: slices.Contains(c.Kinds, sharing.Authority),
			}
		}),
	}
	for _, g := range p.Grants {
		categories, groups := wire.CastAll[client.Category](g.Categories), wire.GroupsOut(g.Groups)
		if g.To.Kind == sharing.Authority {
			out.Services = append(out.Services,
				client.ServiceRule{Service: g.To.Authority, Of: g.Of, Categories: categories, Groups: groups, Reports: g.Reports})
		} else {
			out.Grants = append(out.Grants,
				client.SharingGrant{Partner: string(g.To.Country), Categories: categories, Groups: groups, Reports: g.Reports})
		}
	}
	out.DecidedAt = wire.OptionalTime(decision.At)
	return out, nil
}

// readPolicy returns the policy that a request would put in force.
func (h *Handler) readPolicy(ctx context.Context, in *client.SharingPolicy) (sharing.Policy, error) {
	var p sharing.Policy
	if err := h.takeTerms(ctx, &p, in); err != nil {
		return p, err
	}
	for _, g := range in.Grants {
		p.Grants = append(p.Grants, sharing.Grant{
			To:         sharing.Recipient{Kind: sharing.Partner, Country: watchlist.Country(g.Partner)},
			Categories: wire.CastAll[watchlist.Category](g.Categories), Groups: wire.GroupsIn(g.Groups), Reports: g.Reports,
		})
	}
	for _, g := range in.Services {
		p.Grants = append(p.Grants, sharing.Grant{
			To: sharing.Recipient{Kind: sharing.Authority, Authority: g.Service}, Of: g.Of,
			Categories: wire.CastAll[watchlist.Category](g.Categories), Groups: wire.GroupsIn(g.Groups), Reports: g.Reports,
		})
	}
	for _, c := range in.Caveats {
		rule := sharing.CaveatRule{Caveat: c.Caveat, Withhold: wire.GroupsIn(c.Withhold)}
		if c.Services {
			rule.Kinds = []sharing.Kind{sharing.Partner, sharing.Authority}
		}
		p.Caveats = append(p.Caveats, rule)
	}
	return p, nil
}

// SetSharingPolicy puts another policy in force.
func (h *Handler) SetSharingPolicy(ctx context.Context, req gen.SetSharingPolicyRequestObject) (gen.SetSharingPolicyResponseObject, error) {
	in := req.Body
	request.CallOf(ctx).Event.Subject = "sharing-policy"
	p, err := h.readPolicy(ctx, in)
	if err != nil {
		return nil, err
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in),
		command.SharingPut{Policy: p, IfVersion: uint64(in.Revision)})
	if err != nil {
		return nil, err
	}
	out := gen.SetSharingPolicy200JSONResponse(wire.WrittenOut(finishScreening(ctx, h.Env, r)))
	if known, err := h.Offices.Read(); err == nil { // The policy is in force even if its names can't be checked.
		out.OfficeWarnings = wire.OptionalList(known.WarnOfRules())
	}
	return out, nil
}

// PreviewPartnerEntry returns what a partner would see of an entry.
func (h *Handler) PreviewPartnerEntry(
	ctx context.Context, req gen.PreviewPartnerEntryRequestObject,
) (gen.PreviewPartnerEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Entries = req.Entry, []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	if _, err := h.findPartner(req.Country); err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	p, err := h.Node.Partners.Sharing(0)
	if err != nil {
		return nil, err
	}
	v := sharing.Decide(&p.Policy, sharing.Recipient{Kind: sharing.Partner, Country: watchlist.Country(req.Country)}, e)
	now := h.Now()
	if v.Shared() && e.EffectiveStatus(now.UnixMilli()) != watchlist.StatusActive {
		v = sharing.View{Code: codeEnded, Lines: v.Lines}
		for i := range v.Lines {
			v.Lines[i].Shown, v.Lines[i].Code = false, sharing.CodeRecord
		}
	}
	out := previewOut(v, &p.Policy, explainSharing)
	mine := h.Access.VisibilityOf(c)
	if g := v.Groups & mine.GroupsOf(e); g != 0 {
		c, err := feed.CopyOf(e, g)
		if err != nil {
			return nil, err
		}
		out.Entry = wire.EntryOut(c, now)
	}
	return gen.PreviewPartnerEntry200JSONResponse(out), nil
}

// previewOut converts what a recipient would see, without the entry itself.
func previewOut(v sharing.View, p *sharing.Policy, why func(sharing.Code) string) client.PartnerPreview {
	out := client.PartnerPreview{Shown: v.Shared(), Code: string(v.Code), Detail: why(v.Code)}
	for _, l := range v.Lines {
		line := client.PreviewGroup{Group: wire.GroupWords[l.Group], Shown: l.Shown, Code: string(l.Code), Detail: why(l.Code)}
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

// ListDisclosures lists what a partner is shown of single entries.
func (h *Handler) ListDisclosures(ctx context.Context, req gen.ListDisclosuresRequestObject) (gen.ListDisclosuresResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "partner:" + req.Country
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	if _, err := h.findPartner(req.Country); err != nil {
		return nil, err
	}
	all, err := h.Node.Registry.Disclosures()
	if err != nil {
		return nil, err
	}
	out := gen.ListDisclosures200JSONResponse{Items: []client.PartnerDisclosure{}}
	for _, d := range all {
		if string(d.To) != req.Country {
			continue
		}
		c.Event.Entries = append(c.Event.Entries, d.Entry)
		out.Items = append(out.Items, client.PartnerDisclosure{
			EntryId: string(d.Entry), Groups: wire.GroupsOut(d.Groups), Reason: d.Reason, DecidedBy: d.By, DecidedAt: wire.TimeAt(d.At),
		})
	}
	return out, nil
}

// DisclosePartnerEntry shows a partner more of one entry, or ends that.
func (h *Handler) DisclosePartnerEntry(
	ctx context.Context, req gen.DisclosePartnerEntryRequestObject,
) (gen.DisclosePartnerEntryResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	g := wire.GroupsIn(in.Groups)
	change := "disclose=" + g.String()
	if in.End {
		change = "end=" + g.String()
	}
	c.Event.Entries, c.Event.Reason, c.Event.Recipient = []watchlist.EntryID{watchlist.EntryID(req.Entry)}, in.Reason, req.Country
	c.Event.Changes = []string{change}
	// The hashed request has no field for a country, and must not gain one.
	idem := request.Idempotency{Key: req.Params.IdempotencyKey, Request: request.Target{Entry: req.Entry, Face: req.Country, Body: in}}
	r, err := h.Propose(ctx, idem, command.Disclose{
		To: watchlist.Country(req.Country), Entry: watchlist.EntryID(req.Entry),
		Groups: g, Reason: strings.TrimSpace(in.Reason), End: in.End,
	})
	return gen.DisclosePartnerEntry200JSONResponse(wire.WrittenOut(r)), err
}

// ListEntryHolders lists the partners that still hold an entry.
func (h *Handler) ListEntryHolders(ctx context.Context, req gen.ListEntryHoldersRequestObject) (gen.ListEntryHoldersResponseObject, error) {
	c, id := request.CallOf(ctx), watchlist.EntryID(req.Entry)
	c.Event.Entries = []watchlist.EntryID{id}
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := h.Node.Partners.Holders(id)
	if err != nil {
		return nil, err
	}
	posts, err := h.listPostsLacking(id)
	if err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(id)
	switch {
	case err == nil:
		if _, err := h.Access.RequireVisible(c, e, sharing.Core); err != nil {
			return nil, err
		}
	case !errors.Is(err, watchlist.ErrNotFound) || (len(all)+len(posts) == 0 && !h.isErased(id)):
		return nil, err // an erased entry that partners may still hold is still asked for
	}
	out := gen.ListEntryHolders200JSONResponse{Items: wire.Map(all, holderOut), Posts: posts}
	if e == nil || e.EffectiveStatus(h.Now().UnixMilli()) != watchlist.StatusActive {
		return out, nil
	}
	holding, err := h.Node.Posts.ListHolding(string(id))
	out.EdgePosts = watchlist.Map(holding, func(p region.PostHolder) client.PostHolder { return client.PostHolder(p) })
	return out, err
}

func holderOut(h region.EntryHolder) client.EntryHolder {
	out := client.EntryHolder{
		Partner: string(h.Partner), State: client.EntryHolderStateMayHold, Revision: int64(h.Revision), ToldAt: wire.TimeAt(h.ToldAt),
		BodyVersion: int(h.BodyVersion),
	}
	if h.Confirmed {
		out.State = client.EntryHolderStateHolds
		if h.Gone {
			out.State = client.EntryHolderStateDeleted
		}
	}
	out.SignedAt = wire.OptionalTime(h.SignedAt)
	return out
}

// PreviewServiceEntry returns what a service of this country sees of an entry.
func (h *Handler) PreviewServiceEntry(
	ctx context.Context, req gen.PreviewServiceEntryRequestObject,
) (gen.PreviewServiceEntryResponseObject, error) {
	request.CallOf(ctx).Event.Subject = req.Entry
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := h.Node.Registry.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	p, err := h.Node.Partners.Sharing(0)
	if err != nil {
		return nil, err
	}
	to := h.Access.RecipientOf(req.Service)
	v := sharing.Decide(&p.Policy, to, e)
	mine := h.Access.VisibilityOf(request.CallOf(ctx))
	out := previewOut(v, &p.Policy, explainServiceRule)
	if g := v.Groups & mine.GroupsOf(e); g != 0 {
		out.Entry = wire.EntryOut(sharing.Part(e, g), h.Now())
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
