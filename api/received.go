package api

import (
	"context"
	"encoding/hex"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// PartnerFeeds is what this cluster receives of partner countries.
type PartnerFeeds interface {
	// ImportFeed takes over a file of a partner's feed, or a part of one. It fails with
	// a *watchlist.FeedError for what does not hold, and with watchlist.ErrNotFound for
	// a country that is no partner.
	ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error
	// PartnerLists reads memory.
	PartnerLists() []watchlist.PartnerList
}

// ImportPartnerFile imports a file of a partner's feed that a courier brought.
func (s *service) ImportPartnerFile(ctx context.Context, req gen.ImportPartnerFileRequestObject) (gen.ImportPartnerFileResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject = "partner:" + req.Country
	origin := watchlist.Country(req.Country)
	if err := s.deps.Feeds.ImportFeed(ctx, origin, c.caller.ID, req.Body.File); err != nil {
		return nil, err
	}
	l, ok := s.findReceivedList(origin)
	if !ok {
		return nil, fail("not_found")
	}
	return gen.ImportPartnerFile200JSONResponse(partnerListOut(l)), nil
}

// findReceivedList returns the state of the list that is received from a partner.
func (s *service) findReceivedList(origin watchlist.Country) (l watchlist.PartnerList, ok bool) {
	all := s.deps.Feeds.PartnerLists()
	i := slices.IndexFunc(all, func(l watchlist.PartnerList) bool { return l.Origin == origin })
	if i < 0 {
		return l, false
	}
	return all[i], true
}

// heldOut returns the zero value, which answers leave out, if nothing was held.
func heldOut(h *command.ReceivedHeld) gen.PartnerHeld {
	if h == nil {
		return gen.PartnerHeld{}
	}
	return gen.PartnerHeld{
		Feed: h.Feed, Epoch: int64(h.Epoch), Size: int64(h.Size), Root: hex.EncodeToString(h.Root), State: hex.EncodeToString(h.State),
		Entries: int64(h.Entries), Reports: int64(h.Reports), Left: int64(h.Left),
		VerifiedAt: optionalTime(h.VerifiedAt),
	}
}

// checkOwner refuses a change of a record that another country or service owns.
func (s *service) checkOwner(c *call, o watchlist.Origin) error {
	own, err := s.owner(c)
	if err != nil {
		return err
	}
	if o.Country != own.Country {
		return &apiError{code: "foreign_origin", detail: "This is a read-only copy of an entry of " + string(o.Country) + ": only that country changes it."}
	}
	if o != own {
		return &apiError{code: "foreign_origin", detail: "It belongs to " + o.Authority + ": only that service changes it."}
	}
	return nil
}

func partnerAgeOut(a watchlist.PartnerAge) gen.PartnerAge {
	return gen.PartnerAge{Origin: string(a.Origin), AgeMs: a.AgeMillis, Late: a.Late, Quarantine: a.Quarantine, Unusable: int64(a.Unusable)}
}

// partnerListOut converts the state of a list that is received from a partner.
func partnerListOut(l watchlist.PartnerList) gen.PartnerList {
	return gen.PartnerList{
		Origin: string(l.Origin), AgeMs: l.AgeMillis, Late: l.Late, Quarantine: l.Quarantine, QuarantineDetail: l.QuarantineDetail,
		LastQuarantine: l.LastQuarantine, Feed: l.Feed, Entries: int64(l.Entries), Reports: int64(l.Reports), Bytes: int64(l.Bytes),
		Epoch: int64(l.Epoch), Size: int64(l.Size), Behind: int64(l.Behind), Deleting: int64(l.Deleting), History: l.History,
		Unusable: int64(l.Unusable), UnusableReason: l.UnusableReason, UnusableRecord: l.UnusableRecord,
		SplitView: l.SplitView, SplitWith: string(l.SplitWith), SameAs: castAll[string](l.SameAs),
		QuarantinedAt: optionalTime(l.QuarantinedAt), VerifiedAt: optionalTime(l.VerifiedAt),
		WitnessedAt: optionalTime(l.WitnessedAt), HeardAt: optionalTime(l.HeardAt),
	}
}
