package feed

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"
	"strconv"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Handler serves partner countries, the sharing policy, the decisions on partners' items, and edge posts.
type Handler struct {
	*request.Env
	Access  *access.Filter
	Offices *access.Offices
	Records *access.Records
}

// GetCountry returns this country's federation identity.
func (h *Handler) GetCountry(ctx context.Context, req gen.GetCountryRequestObject) (gen.GetCountryResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	st, err := h.Node.Partners.Country()
	if err != nil {
		return nil, err
	}
	out := gen.GetCountry200JSONResponse{Country: string(st.Country), SetUp: st.SetUp, Certified: st.Certified}
	if st.SetUp {
		b := st.Border
		out.Addresses, out.CountryKeys, out.Threshold = b.Addresses, b.CountryKeys, b.Threshold
		out.Name, _ = watchlist.SplitCardName(b.Name)
		out.FeedKeys = wire.Map(b.Signers, func(k watchlist.FeedSigner) string { return k.Verifier })
		out.CertifiedUntil, out.KeysUnsigned = wire.OptionalTime(st.Until), b.Next != nil
		out.Epoch, out.Serial, out.Request, out.Card, out.Fingerprint = int64(b.Epoch), int64(b.Serial), st.Request, st.Card, st.Fingerprint
	}
	return out, nil
}

// SetUpCountry draws the keys of this country, or changes what its card says.
func (h *Handler) SetUpCountry(ctx context.Context, req gen.SetUpCountryRequestObject) (gen.SetUpCountryResponseObject, error) {
	in := req.Body
	request.CallOf(ctx).Event.Subject = "country"
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	threshold := in.Threshold
	if len(in.CountryKeys) > 0 {
		threshold = cmp.Or(threshold, 1)
	}
	body, err := h.Node.Partners.SetUp(watchlist.Border{
		Name: in.Name, Addresses: in.Addresses, CountryKeys: in.CountryKeys, Threshold: threshold,
	}, in.NewKey)
	if err != nil {
		return nil, err
	}
	body.KeysLost = in.KeysLost
	if in.KeysLost {
		request.CallOf(ctx).Event.Changes = []string{"country_keys"}
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), body)
	return gen.SetUpCountry200JSONResponse(wire.WrittenOut(r)), err
}

// CertifyCountry puts a certificate of the offline keys in force.
func (h *Handler) CertifyCountry(ctx context.Context, req gen.CertifyCountryRequestObject) (gen.CertifyCountryResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "country-certificate"
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", req.Body),
		command.BorderCertify{Certificate: []byte(req.Body.Certificate)})
	return gen.CertifyCountry200JSONResponse(wire.WrittenOut(r)), err
}

// ReplaceCountryKeys replaces the keys by which partners and edge posts know this country.
func (h *Handler) ReplaceCountryKeys(
	ctx context.Context, req gen.ReplaceCountryKeysRequestObject,
) (gen.ReplaceCountryKeysResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Reason = "country", req.Body.Reason
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	index, err := h.Node.Feeds.ReplaceKeys(wctx, c.Caller.ID)
	if err != nil || index == 0 {
		return nil, cmp.Or(err, watchlist.ErrNotFound)
	}
	c.RecordWrite(index, false)
	return gen.ReplaceCountryKeys200JSONResponse{Index: int64(index)}, nil
}

// OpenEpoch opens the next epoch of the feeds, after a loss.
func (h *Handler) OpenEpoch(ctx context.Context, req gen.OpenEpochRequestObject) (gen.OpenEpochResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Subject, c.Event.Reason = "country", in.Reason
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), command.BorderEpoch{IfEpoch: uint64(in.Epoch)})
	return gen.OpenEpoch200JSONResponse(wire.WrittenOut(r)), err
}

// ListPartners lists the partner countries.
func (h *Handler) ListPartners(ctx context.Context, req gen.ListPartnersRequestObject) (gen.ListPartnersResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := h.Node.Partners.Partners()
	if err != nil {
		return nil, err
	}
	lacking, err := h.Node.Posts.ListLackingPartners("")
	if err != nil {
		return nil, err
	}
	var out gen.ListPartners200JSONResponse
	for _, p := range lacking {
		if p.IsFormer {
			out.Former = append(out.Former, string(p.Card.Country))
		}
	}
	out.Items, err = h.describePartners(ctx, all...)
	return out, err
}

// GetPartner returns one partner country.
func (h *Handler) GetPartner(ctx context.Context, req gen.GetPartnerRequestObject) (gen.GetPartnerResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	p, err := h.findPartner(req.Country)
	if err != nil {
		return nil, err
	}
	items, err := h.describePartners(ctx, p)
	return gen.GetPartner200JSONResponse(items[0]), err
}

func (h *Handler) findPartner(c client.Country) (region.PartnerStatus, error) {
	all, err := h.Node.Partners.Partners()
	if err != nil {
		return region.PartnerStatus{}, err
	}
	i := slices.IndexFunc(all, func(p region.PartnerStatus) bool { return string(p.Card.Country) == c })
	if i < 0 {
		return region.PartnerStatus{}, request.Fail("not_found")
	}
	return all[i], nil
}

func (h *Handler) partnerOut(p region.PartnerStatus) client.Partner {
	out := client.Partner{
		Country: string(p.Card.Country), Phone: p.Phone, Addresses: p.Card.Addresses, Fingerprint: p.Fingerprint, Follow: p.Follow,
		AddedBy: p.AddedBy, AddedAt: wire.TimeAt(p.AddedAt), UpdatedAt: wire.TimeAt(p.UpdatedAt), QuotaMb: int(p.Quota() >> 20),
	}
	out.Name, _ = watchlist.SplitCardName(p.Card.Name)
	if l, ok := h.findReceivedList(p.Card.Country); ok {
		out.Receiving = wire.PartnerListOut(l)
	}
	if p.Sending != nil {
		out.Sending = sendingOut(p.Sending)
	}
	return out
}

func sendingOut(f *region.PartnerSending) client.PartnerSending {
	out := client.PartnerSending{
		Feed: string(f.ID), Epoch: int64(f.Epoch), Size: int64(f.Size),
		Records: int64(f.Live), Policy: int64(f.Policy), KeyGeneration: int64(f.Keys.Generation),
		IssuedAt: wire.TimeAt(f.Issued), KeyedAt: wire.TimeAt(f.KeyedAt), Unfinished: f.Walk != "", Certified: f.Certified,
		VerifiedSize: int64(f.Seen.Size), AskedAt: f.Seen.At, Ahead: f.IsPartnerAhead(), AnotherHistory: f.Seen.Another,
		History: f.History, BodyVersion: int(f.BodyVersion()),
	}
	if x := f.LastCosigned(); x.At > 0 {
		out.CosignedSize, out.CosignedAt = int64(x.Size), wire.TimeAt(x.At)
	}
	if l := f.Lost; l != nil {
		out.Loss = client.FeedLoss{
			Epoch: int64(f.Epoch), Asked: l.At > 0, At: wire.OptionalTime(l.At), Returned: int64(l.Back), Ended: int64(l.Ended),
			Unclear: int64(l.Unclear), Newer: int64(l.Newer), Photos: int64(l.Photos),
		}
		if f.Fork != nil {
			out.Loss.Left = int64(f.Fork.Size)
		}
	}
	return out
}

// AddPartner pairs with a country.
func (h *Handler) AddPartner(ctx context.Context, req gen.AddPartnerRequestObject) (gen.AddPartnerResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	body, err := h.Node.Partners.Pair(in.Card, in.Fingerprint, in.Follow, in.Replace || in.Anew)
	if err != nil {
		return nil, err
	}
	body.QuotaMB, body.Phone, body.Anew = uint32(in.QuotaMb), in.Phone, in.Anew
	c.Event.Subject = "partner:" + string(body.Card.Country)
	c.Event.Changes = []string{"card=" + in.Fingerprint}
	if in.Anew {
		c.Event.Changes = append(c.Event.Changes, "anew")
	}
	if in.QuotaMb > 0 {
		c.Event.Changes = append(c.Event.Changes, "quota_mb="+strconv.Itoa(in.QuotaMb))
	}
	if err := h.setTermsBefore(ctx, body, *cmp.Or(in.Terms, &client.PartnerTerms{})); err != nil {
		return nil, err
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), body)
	return gen.AddPartner200JSONResponse(wire.WrittenOut(r)), err
}

// RemovePartner ends the pairing with a country.
func (h *Handler) RemovePartner(ctx context.Context, req gen.RemovePartnerRequestObject) (gen.RemovePartnerResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "partner:" + req.Country
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Country, nil)
	drop := command.PartnerDrop{Country: watchlist.Country(req.Country), TakesBack: !req.Params.Forget}
	r, err := h.Propose(ctx, idem, drop)
	if !drop.TakesBack {
		request.CallOf(ctx).Event.Changes = []string{"list_not_taken_back"}
	}
	return gen.RemovePartner200JSONResponse{
		Index: int64(r.Index), Replayed: r.Replayed, Held: heldOut(r.Held), NotTakenBack: !drop.TakesBack,
	}, err
}

// RotatePartner draws new secrets for the feed to a partner.
func (h *Handler) RotatePartner(ctx context.Context, req gen.RotatePartnerRequestObject) (gen.RotatePartnerResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "partner:" + req.Country
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	body, err := h.Node.Partners.Rekey(watchlist.Country(req.Country))
	if err != nil {
		return nil, err
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, req.Country, nil), body)
	return gen.RotatePartner200JSONResponse(wire.WrittenOut(r)), err
}

// SetPartnerBodyVersion records which version of the bodies a partner reads, for a partner that has no link to say so itself.
func (h *Handler) SetPartnerBodyVersion(
	ctx context.Context, req gen.SetPartnerBodyVersionRequestObject,
) (gen.SetPartnerBodyVersionResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "partner:"+req.Country, []string{"body_version=" + strconv.Itoa(req.Body.Version)}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	p, err := h.findPartner(req.Country)
	if err != nil || p.Sending == nil {
		return nil, cmp.Or(err, watchlist.ErrNotFound)
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Country, req.Body)
	r, err := h.Propose(ctx, idem, command.FeedBodies{Feed: string(p.Sending.ID), Version: uint8(req.Body.Version)})
	return gen.SetPartnerBodyVersion200JSONResponse(wire.WrittenOut(r)), err
}

// describePartners returns partners with their obstacles. The partners are examined at the same time.
func (h *Handler) describePartners(ctx context.Context, all ...region.PartnerStatus) ([]client.Partner, error) {
	out := wire.Map(all, h.partnerOut)
	var searches errgroup.Group
	for i, p := range all {
		held, _ := h.findReceivedList(p.Card.Country)
		searches.Go(func() error {
			found, err := h.Node.Partners.Obstacles(ctx, p, held)
			out[i].Obstacles = watchlist.Map(found, obstacleOut)
			return err
		})
	}
	return out, searches.Wait()
}

func obstacleOut(o region.PartnerObstacle) client.PartnerObstacle {
	direction := "sending"
	if o.Receiving {
		direction = "receiving"
	}
	return client.PartnerObstacle{Direction: direction, Code: o.Code, Detail: o.Detail, Remedy: o.Remedy}
}

// findReceivedList returns the state of the list that is received from a partner.
func (h *Handler) findReceivedList(origin watchlist.Country) (l watchlist.PartnerList, ok bool) {
	all := h.Node.Upstream.PartnerLists()
	return watchlist.Find(all, func(l watchlist.PartnerList) bool { return l.Origin == origin })
}

// heldOut returns the zero value, which answers leave out, if nothing was held.
func heldOut(h *command.ReceivedHeld) client.PartnerHeld {
	if h == nil {
		return client.PartnerHeld{}
	}
	return client.PartnerHeld{
		Feed: h.Feed, Epoch: int64(h.Epoch), Size: int64(h.Size), Root: hex.EncodeToString(h.Root), State: hex.EncodeToString(h.State),
		Entries: int64(h.Entries), Reports: int64(h.Reports), Left: int64(h.Left),
		VerifiedAt: wire.OptionalTime(h.VerifiedAt),
	}
}
