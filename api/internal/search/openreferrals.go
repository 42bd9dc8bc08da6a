package search

import (
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

const (
	// openWithin is how far back open referrals are looked for.
	openWithin = 12 * time.Hour
	// papersTimeout bounds the wait for a waiting traveller's papers, which another member may have.
	papersTimeout = 3 * time.Second
)

// findOpenReferrals lists who waits or is held at the caller's post on what a lead shows. The referred travellers are never
// searched, so the officer decides whether this is the same person. A failure here must not cost the officer the lead.
func (h *Handler) findOpenReferrals(ctx context.Context, lead *client.Lead) (out []client.OpenReferral) {
	c := request.CallOf(ctx)
	if lead.Receipt == "" || c.Caller.Machine {
		return nil
	}
	v := h.Access.VisibilityOf(c)
	entries := watchlist.Map(lead.Candidates, func(x client.Candidate) watchlist.EntryID { return watchlist.EntryID(x.EntryId) })
	for _, x := range lead.Documents {
		entries = append(entries, watchlist.EntryID(x.ReportId))
	}
	if len(entries) == 0 {
		return nil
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

// findWaitingPassenger is findOpenReferrals for a row of a manifest, whose traveller nobody has seen yet. It marks those who were
// referred with the row's papers. If their papers cannot be read, they stay unmarked, and the officer is asked as at the desk.
func (h *Handler) findWaitingPassenger(ctx context.Context, lead *client.Lead, p *manifest.Person) []client.OpenReferral {
	open := h.findOpenReferrals(ctx, lead)
	ctx, cancel := context.WithTimeout(ctx, papersTimeout)
	defer cancel()
	for i, referral := range open {
		record, err := h.Node.Records.Adjudication(watchlist.AdjudicationID(referral.Id))
		if err != nil {
			continue
		}
		attached, _, err := h.Node.Referrals.Attachment(ctx, &record)
		if err == nil && attached != nil {
			open[i].SamePapers = p.WasReferredAs(&attached.Traveller) || p.WasReferredAs(new(attached.Current()))
		}
	}
	return open
}
