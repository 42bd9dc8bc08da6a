package search

import (
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

const (
	// openWithin is how far back open referrals are looked for.
	openWithin = 12 * time.Hour
)

// findOpenReferrals lists who waits or is held at the caller's post on what a lead shows. The referred travellers are never
// searched, so the officer decides whether this is the same person. A failure here must not cost the officer the lead.
func (h *Handler) findOpenReferrals(ctx context.Context, lead *client.Lead) (out []client.OpenReferral) {
	c := request.CallOf(ctx)
	if lead.Receipt == "" || c.Caller.Machine {
		return nil
	}
	v := h.Access.VisibilityOf(c)
	var entries []watchlist.EntryID
	for _, x := range lead.Candidates {
		entries = append(entries, watchlist.EntryID(x.EntryId))
	}
	for _, x := range lead.Documents {
		entries = append(entries, watchlist.EntryID(x.ReportId))
	}
	slices.Sort(entries)
	list, _, err := h.Node.Referrals.List(ctx, watchlist.ReferralQuery{
		By: c.Caller.ID, Post: h.PostOf(c), IsPerson: true, Within: openWithin, Open: true, Filter: h.Access.FilterRecords(v),
		Entries: wire.OptionalList(slices.Compact(entries)),
	})
	if err != nil {
		h.Logger.Warn("the open referrals could not be read for a lead", "error", err)
	}
	for _, r := range list {
		if slices.Contains(entries, r.Entry) {
			out = append(out, client.OpenReferral{
				Id: string(r.ID), EntryId: string(r.Entry), SearchedAt: wire.TimeAt(r.SearchedAt), Colleague: r.Details.Colleague,
				Ticket: r.State.Ticket,
			})
		}
	}
	return out
}
