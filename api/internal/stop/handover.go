package stop

import (
	"bytes"
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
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
	case h.Node.Records.IsAboutDocument(&a):
		return nil, request.FailDetail("bad_transition", access.AboutDocumentDetail)
	case a.Status != watchlist.VerdictConfirmed && !wasHandedOver, a.IsConcealed() && !c.Caller.Role.SecondLine():
		return nil, request.FailDetail("not_confirmed", "Only a confirmed hit is handed over: decide first.")
	}
	c.Event.Query, c.Event.Entries = a.Encounter.Query, []watchlist.EntryID{a.EntryID()}
	if err := h.Records.RequireWholeStop(c, &a); err != nil { // The page must not lack an alert that keeps the traveller.
		return nil, err
	}
	view, err := h.Records.ViewOnPaper(c, h.Node.Records.ReadStop(&a), func(*lifecycle.Lead) bool { return true })
	if err != nil {
		return nil, err
	}
	own := view.Warrants[0]
	page, err := h.Node.Papers.MakePage(ctx, dossier.HandoverRequest{
		Record: own.Record, Entry: own.Entry, By: c.Caller.ID, Recipient: req.Params.Recipient, Language: string(req.Params.Language),
		Changed: alert.Ended == "" && alert.Entry != nil && alert.Entry.Revision != own.Entry.Revision, View: view,
	})
	c.Headers["Content-Security-Policy"] = handoverPolicy
	return gen.GetHandover200TexthtmlResponse{Body: bytes.NewReader(page), ContentLength: int64(len(page))}, err
}

// limitEntry returns what the caller's service may see of an entry. As in a lead, the core is always shown.
func (h *Handler) limitEntry(c *request.Call, e *watchlist.Entry) *watchlist.Entry {
	v := h.Access.VisibilityOf(c)
	shown := []watchlist.Candidate{{Entry: e}}
	v.LimitCandidates(c, shown)
	return shown[0].Entry
}

// compareTraveller sets a traveller beside the visible part of a record's entry: as it is now or, for a hit, as it was compared.
func (h *Handler) compareTraveller(c *request.Call, t *watchlist.Traveller, a *watchlist.Adjudication) []client.FieldComparison {
	alert := h.Node.Records.Refresh(a)
	entry := alert.Entry
	if a.Status == watchlist.VerdictConfirmed || entry == nil {
		entry = lifecycle.DescribeCompared(a, alert)
	}
	if entry == nil {
		return nil
	}
	entry = h.limitEntry(c, entry)
	return wire.Map(h.Node.Papers.Compare(t, entry), func(f watchlist.FieldComparison) client.FieldComparison {
		return client.FieldComparison{
			Field: client.FieldComparisonField(f.Field), Traveller: f.Traveller, Entry: f.Entry,
			Agreement: client.FieldComparisonAgreement(f.Agreement),
			Stated:    f.Stated, Note: wire.AdviceOut(f.Note),
		}
	})
}
