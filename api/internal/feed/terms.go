package feed

import (
	"context"
	"errors"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// termsOut returns nil for none, so that a policy without terms reads as it does for earlier clients.
func termsOut(terms []sharing.Terms) *[]client.PartnerTerms {
	return wire.OptionalList(wire.Map(terms, func(t sharing.Terms) client.PartnerTerms {
		return client.PartnerTerms{
			Partner: string(t.Partner), AskFirst: wire.CastAll[client.Action](t.AsksFirst), Bureau: t.Bureau, Paused: t.Paused,
		}
	}))
}

func limitsOut(limits watchlist.CustodyLimits) *client.CustodyLimits {
	if limits == (watchlist.CustodyLimits{}) {
		return nil
	}
	return &client.CustodyLimits{WaitMinutes: int(limits.WaitMinutes), HoldMinutes: int(limits.HoldMinutes)}
}

// takeTerms gives a new policy its terms and limits. Those that a request leaves out stay, since its client may not know of them.
func (h *Handler) takeTerms(ctx context.Context, p *sharing.Policy, in *client.SharingPolicy) error {
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return err
	}
	old, err := h.Node.Partners.Sharing(0)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return err
	}
	p.Terms, p.Limits = old.Policy.Terms, old.Policy.Limits
	if in.Terms != nil {
		p.Terms = watchlist.Map(*in.Terms, termsIn)
	}
	if in.Custody != nil {
		p.Limits = watchlist.CustodyLimits{WaitMinutes: uint32(in.Custody.WaitMinutes), HoldMinutes: uint32(in.Custody.HoldMinutes)}
	}
	return nil
}

func termsIn(t client.PartnerTerms) sharing.Terms {
	return sharing.Terms{
		Partner: watchlist.Country(t.Partner), AsksFirst: wire.CastAll[watchlist.Action](t.AskFirst),
		Bureau: strings.TrimSpace(t.Bureau), Paused: t.Paused,
	}
}

// setTermsBefore stores the terms that come with a checked card. They go first, so that no entry is in force without them.
func (h *Handler) setTermsBefore(ctx context.Context, put command.PartnerPut, in client.PartnerTerms) error {
	if in.Partner == "" {
		return nil
	}
	if in.Partner != string(put.Card.Country) {
		return watchlist.ValidationError{{Pointer: "/terms/partner", Code: "not_allowed", Detail: "give the country of the card"}}
	}
	if _, err := h.findPartner(in.Partner); err == nil && put.Create {
		return nil // The pairing is refused, or is a repeated request.
	}
	old, err := h.Node.Partners.Sharing(0)
	if err != nil {
		return err
	}
	policy := old.Policy
	policy.Terms = slices.DeleteFunc(slices.Clone(policy.Terms), func(t sharing.Terms) bool { return t.Partner == put.Card.Country })
	policy.Terms = append(policy.Terms, termsIn(in))
	r, err := h.Propose(ctx, request.Idempotency{}, command.SharingPut{Policy: policy, IfVersion: policy.Version})
	if err != nil {
		return err
	}
	c := request.CallOf(ctx)
	c.Event.Changes = append(c.Event.Changes, "terms")
	finishScreening(ctx, h.Env, r)
	return nil
}
