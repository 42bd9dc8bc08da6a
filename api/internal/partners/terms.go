package partners

import (
	"context"
	"errors"
	"strings"

	"vigie/api/gen"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// termsOut returns nil for none, so that a policy without terms reads as it does for earlier clients.
func termsOut(terms []sharing.Terms) *[]gen.PartnerTerms {
	if len(terms) == 0 {
		return nil
	}
	return new(wire.Map(terms, func(t sharing.Terms) gen.PartnerTerms {
		return gen.PartnerTerms{Partner: string(t.Partner), AskFirst: wire.CastAll[gen.Action](t.AsksFirst), Bureau: t.Bureau, Paused: t.Paused}
	}))
}

func limitsOut(limits watchlist.CustodyLimits) *gen.CustodyLimits {
	if limits == (watchlist.CustodyLimits{}) {
		return nil
	}
	return &gen.CustodyLimits{WaitMinutes: int(limits.WaitMinutes), HoldMinutes: int(limits.HoldMinutes)}
}

// takeTerms gives a new policy its terms and limits. Those that a request leaves out stay, since its client may not know of them.
func (h *Handler) takeTerms(ctx context.Context, p *sharing.Policy, in *gen.SharingPolicy) error {
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return err
	}
	old, err := h.Partners.Sharing(0)
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return err
	}
	p.Terms, p.Limits = old.Terms, old.Limits
	if in.Terms != nil {
		p.Terms = wire.MapOrNil(*in.Terms, func(t gen.PartnerTerms) sharing.Terms {
			return sharing.Terms{
				Partner: watchlist.Country(t.Partner), AsksFirst: wire.CastAll[watchlist.Action](t.AskFirst),
				Bureau: strings.TrimSpace(t.Bureau), Paused: t.Paused,
			}
		})
	}
	if in.Custody != nil {
		p.Limits = watchlist.CustodyLimits{WaitMinutes: uint32(in.Custody.WaitMinutes), HoldMinutes: uint32(in.Custody.HoldMinutes)}
	}
	return nil
}
