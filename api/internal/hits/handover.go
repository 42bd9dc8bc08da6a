package hits

import (
	"bytes"
	"context"
	"errors"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// handoverPolicy lets the page have its own styles and embedded photos, and nothing else.
const handoverPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'"

// GetHandover makes the page that goes with a person who is handed over.
func (h *Handler) GetHandover(ctx context.Context, req gen.GetHandoverRequestObject) (gen.GetHandoverResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Recipient = "adjudication:"+req.Adjudication, req.Params.Recipient
	if c.Caller.Machine {
		return nil, request.FailDetail("people_only", "Only a person prints a handover: sign in with an account.")
	}
	h.awaitSent(ctx, watchlist.AdjudicationID(req.Adjudication)) // Otherwise the page says that the node is cut off.
	a, alert, err := h.readRefreshed(ctx, req.Adjudication)
	_, wasHandedOver := lifecycle.FindHandover(&a)
	if err == nil {
		err = h.Records.RequireOwnPost(c, &a, alert)
	}
	switch {
	case err != nil:
		return nil, err
	case h.Handovers == nil:
		return nil, request.FailDetail("not_found", "This server makes no handover pages.")
	case h.Records.IsAboutDocument(&a):
		return nil, request.FailDetail("bad_transition", access.AboutDocumentDetail)
	case a.Status != watchlist.VerdictConfirmed && !wasHandedOver:
		return nil, request.FailDetail("not_confirmed", "Only a confirmed hit is handed over: decide first.")
	}
	c.Event.Query, c.Event.Entries = a.Encounter.Query, []watchlist.EntryID{a.EntryID()}
	entry, err := h.addDisclosed(lifecycle.DescribeCompared(&a, alert))
	if err == nil {
		entry, err = h.limitEntry(c, entry)
	}
	if err != nil {
		return nil, err
	}
	warrants, err := h.listOtherWarrants(c, &a)
	if err != nil {
		return nil, err
	}
	lifecycle.NoteLastWord(&a, alert, h.Now().UnixMilli())
	page, err := h.Handovers.MakePage(ctx, backend.Handover{
		Record: a, Entry: entry, By: c.Caller.ID, Recipient: req.Params.Recipient, Language: string(req.Params.Language),
		Changed: alert.Ended == "" && alert.Entry != nil && alert.Entry.Revision != entry.Revision, Warrants: warrants,
	})
	c.Headers["Content-Security-Policy"] = handoverPolicy
	return gen.GetHandover200TexthtmlResponse{Body: bytes.NewReader(page), ContentLength: int64(len(page))}, err
}

// addDisclosed returns an entry, which may be nil, with the photos that its owner has disclosed of that very revision.
func (h *Handler) addDisclosed(e *watchlist.Entry) (*watchlist.Entry, error) {
	if e == nil {
		return nil, nil
	}
	parts, err := h.Disclosures.Disclosed(e.ID)
	for _, p := range parts {
		if p.Group == sharing.Photo && p.Entry.Revision == e.Revision {
			e = e.Clone()
			e.Faces = p.Entry.Faces
		}
	}
	return e, err
}

// listOtherWarrants returns the other alerts of a record's stop, except discreet ones and those that are about somebody else.
// It fails if the page would lack one that keeps the traveller.
func (h *Handler) listOtherWarrants(c *request.Call, a *watchlist.Adjudication) (warrants []backend.Warrant, _ error) {
	if err := h.Records.RequireWholeStop(c, a); err != nil {
		return nil, err
	}
	v, err := h.Access.VisibilityOf(c)
	if err != nil {
		return nil, err
	}
	places := map[watchlist.EntryID]int{}
	for _, id := range a.Siblings {
		other, err := h.Adjudications.Adjudication(id)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		alert := h.Records.Refresh(&other)
		if other.EntryID() == a.EntryID() || !lifecycle.IsWarrantOfStop(&other) || h.Access.HidesRecord(v, &other) {
			continue
		}
		lifecycle.NoteLastWord(&other, alert, h.Now().UnixMilli())
		entry, err := h.limitEntry(c, lifecycle.DescribeCompared(&other, alert))
		if err != nil {
			return nil, err
		}
		warrant := backend.Warrant{Record: other, Entry: entry}
		// A second search gives a second record on the same alert.
		if place, isListed := places[other.EntryID()]; !isListed {
			places[other.EntryID()] = len(warrants)
			warrants = append(warrants, warrant)
			c.RecordSubject(other.EntryID(), false)
		} else if other.Status == watchlist.VerdictConfirmed {
			warrants[place] = warrant
		}
	}
	return warrants, nil
}

// limitEntry returns what the caller's service may see of an entry, which may be nil. As in a lead, the core is always shown.
func (h *Handler) limitEntry(c *request.Call, e *watchlist.Entry) (*watchlist.Entry, error) {
	v, err := h.Access.VisibilityOf(c)
	if err != nil || e == nil {
		return nil, err
	}
	shown := []watchlist.Candidate{{Entry: e}}
	v.LimitCandidates(c, shown)
	return shown[0].Entry, nil
}

// compareTraveller sets a traveller beside the visible part of a record's entry: as it is now or, for a hit, as it was compared.
func (h *Handler) compareTraveller(c *request.Call, t *watchlist.Traveller, a *watchlist.Adjudication) ([]gen.FieldComparison, error) {
	alert := h.Records.Refresh(a)
	entry := alert.Entry
	if a.Status == watchlist.VerdictConfirmed || entry == nil {
		entry = lifecycle.DescribeCompared(a, alert)
	}
	entry, err := h.limitEntry(c, entry)
	if entry == nil || h.Handovers == nil {
		return nil, err
	}
	return wire.Map(h.Handovers.Compare(t, entry), func(f watchlist.FieldComparison) gen.FieldComparison {
		return gen.FieldComparison{
			Field: gen.FieldComparisonField(f.Field), Traveller: f.Traveller, Entry: f.Entry, Agreement: gen.FieldComparisonAgreement(f.Agreement),
			Stated: f.Stated,
		}
	}), nil
}
