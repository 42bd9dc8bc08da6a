package api

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Partners tells what partner countries are told. Its methods read this node's copy.
type Partners interface {
	Country() (CountryStatus, error)
	// Partners lists them by country.
	Partners() ([]PartnerStatus, error)
	// Sharing is the policy in force, or an earlier one by its version; without any, the
	// empty policy of this country. It fails with watchlist.ErrNotFound for a version
	// that there was not.
	Sharing(version uint64) (SharingDecision, error)
	// Export writes a partner's feed as a file. What fails before the first byte is
	// watchlist.ErrNotFound for a country without a feed, or a FieldError. lost is how many
	// steps of its own feed the partner has left after a loss, 0 for none.
	Export(c watchlist.Country, from, lost uint64, w io.Writer) error
}

// PartnerKeys draws the secrets that go into commands, and reads cards.
type PartnerKeys interface {
	// SetUp completes what an administrator said of the country; newKey draws another
	// online key.
	SetUp(said watchlist.Border, newKey bool) (command.BorderPut, error)
	// Pair reads a card whose fingerprint was read out. Errors are ValidationErrors.
	Pair(card, fingerprint string, follow, replace bool) (command.PartnerPut, error)
	// Rekey fails with watchlist.ErrNotFound for a country without a feed.
	Rekey(c watchlist.Country) (command.FeedRekey, error)
	// Copy is what a partner that may see these groups gets of an entry.
	Copy(e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, error)
}

// CountryStatus is what this country is to its partners.
type CountryStatus struct {
	Country watchlist.Country
	SetUp   bool
	// Border holds no secrets here.
	Border    watchlist.Border
	Certified bool
	// Until is when the certificate ends, Unix milliseconds, 0 when it is not good now.
	Until int64
	// Request is the text of the next certificate, Card the country's card.
	Request, Card, Fingerprint string
}

// SharingDecision is a sharing policy, who put it in force, and when.
type SharingDecision struct {
	sharing.Policy
	By string
	At int64
}

// PartnerStatus is a partner and where the feed to it stands.
type PartnerStatus struct {
	watchlist.Partner
	Fingerprint string
	Sending     *PartnerSending
}

// PartnerSending is where the feed to a partner stands. Issued and Keyed are stamped
// times.
type PartnerSending struct {
	Feed                                string
	Epoch, Size, Records, Policy, KeyNo uint64
	Issued, Keyed                       int64
	Unfinished, Certified               bool
	// BodyVersion is the version of the bodies that the feed is published in.
	BodyVersion uint8
	// History stands for all steps, to be compared with the partner's by voice.
	History string
	// Asked is when the partner last asked this node, zero for never; it had then
	// verified the first Verified steps.
	Asked    time.Time
	Verified uint64
	// Ahead: these are more than this cluster has, in the same epoch. Another: they are
	// other steps than this cluster's.
	Ahead, Another bool
	// Cosigned is up to which step the partner has signed too, CosignedAt when, 0 for never.
	Cosigned   uint64
	CosignedAt int64
	// Loss is nil unless the end of the feed was lost.
	Loss *FeedLoss
}

// FeedLoss says what became of the end of a feed that this cluster lost.
type FeedLoss struct {
	Epoch uint64
	// At is when the recipient handed in what it holds, Unix milliseconds, 0 before.
	At int64
	// Returned, Ended, Unclear and Newer are as in the contract.
	Returned, Ended, Unclear, Newer, Photos uint64
	// Left is how many steps were left.
	Left uint64
}

// GetCountry returns this country's federation identity.
func (s *service) GetCountry(ctx context.Context, req gen.GetCountryRequestObject) (gen.GetCountryResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetCountryParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	st, err := s.deps.Partners.Country()
	if err != nil {
		return nil, err
	}
	out := gen.GetCountry200JSONResponse{Country: string(st.Country), SetUp: st.SetUp, Certified: st.Certified}
	if st.SetUp {
		b := st.Border
		out.Name, out.Addresses, out.CountryKeys, out.Threshold = b.Name, b.Addresses, b.CountryKeys, b.Threshold
		out.FeedKeys = mapAll(b.Signers, func(k watchlist.FeedSigner) string { return k.Verifier })
		out.CertifiedUntil = optionalTime(st.Until)
		out.Epoch, out.Serial, out.Request, out.Card, out.Fingerprint = int64(b.Epoch), int64(b.Serial), st.Request, st.Card, st.Fingerprint
	}
	return out, nil
}

// SetUpCountry draws the keys of this country, or changes what its card says.
func (s *service) SetUpCountry(ctx context.Context, req gen.SetUpCountryRequestObject) (gen.SetUpCountryResponseObject, error) {
	in := req.Body
	callOf(ctx).event.Subject = "country"
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	threshold := in.Threshold
	if len(in.CountryKeys) > 0 {
		threshold = cmp.Or(threshold, 1)
	}
	body, err := s.deps.PartnerKeys.SetUp(watchlist.Border{Name: in.Name, Addresses: in.Addresses, CountryKeys: in.CountryKeys, Threshold: threshold}, in.NewKey)
	if err != nil {
		return nil, err
	}
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, "", in), body)
	return gen.SetUpCountry200JSONResponse(writtenOut(r)), err
}

// CertifyCountry puts a certificate of the offline keys in force.
func (s *service) CertifyCountry(ctx context.Context, req gen.CertifyCountryRequestObject) (gen.CertifyCountryResponseObject, error) {
	callOf(ctx).event.Subject = "country-certificate"
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, "", req.Body), command.BorderCertify{Certificate: []byte(req.Body.Certificate)})
	return gen.CertifyCountry200JSONResponse(writtenOut(r)), err
}

// OpenEpoch opens the next epoch of the feeds, after a loss.
func (s *service) OpenEpoch(ctx context.Context, req gen.OpenEpochRequestObject) (gen.OpenEpochResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Subject, c.event.Reason = "country", in.Reason
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, "", in), command.BorderEpoch{IfEpoch: uint64(in.Epoch)})
	return gen.OpenEpoch200JSONResponse(writtenOut(r)), err
}

// writtenOut converts the result of a write that has no record to show.
func writtenOut(r command.Result) gen.Written {
	return gen.Written{Index: int64(r.Index), Replayed: r.Replayed}
}

// ListPartners lists the partner countries.
func (s *service) ListPartners(ctx context.Context, req gen.ListPartnersRequestObject) (gen.ListPartnersResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListPartnersParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Partners.Partners()
	if err != nil {
		return nil, err
	}
	items, err := s.describePartners(ctx, all...)
	return gen.ListPartners200JSONResponse{Items: items}, err
}

// GetPartner tells about one partner country.
func (s *service) GetPartner(ctx context.Context, req gen.GetPartnerRequestObject) (gen.GetPartnerResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetPartnerParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	p, err := s.findPartner(req.Country)
	if err != nil {
		return nil, err
	}
	items, err := s.describePartners(ctx, p)
	return gen.GetPartner200JSONResponse(items[0]), err
}

func (s *service) findPartner(c gen.Country) (PartnerStatus, error) {
	all, err := s.deps.Partners.Partners()
	if err != nil {
		return PartnerStatus{}, err
	}
	i := slices.IndexFunc(all, func(p PartnerStatus) bool { return string(p.Card.Country) == c })
	if i < 0 {
		return PartnerStatus{}, fail("not_found")
	}
	return all[i], nil
}

func (s *service) partnerOut(p PartnerStatus) gen.Partner {
	out := gen.Partner{
		Country: string(p.Card.Country), Name: p.Card.Name, Addresses: p.Card.Addresses, Fingerprint: p.Fingerprint, Follow: p.Follow,
		AddedBy: p.AddedBy, AddedAt: timeAt(p.AddedAt), UpdatedAt: timeAt(p.UpdatedAt), QuotaMb: int(p.Quota() >> 20),
	}
	if l, ok := s.findReceivedList(p.Card.Country); ok {
		out.Receiving = partnerListOut(l)
	}
	if f := p.Sending; f != nil {
		out.Sending = gen.PartnerSending{
			Feed: f.Feed, Epoch: int64(f.Epoch), Size: int64(f.Size), Records: int64(f.Records), Policy: int64(f.Policy), KeyGeneration: int64(f.KeyNo),
			IssuedAt: timeAt(f.Issued), KeyedAt: timeAt(f.Keyed), Unfinished: f.Unfinished, Certified: f.Certified, VerifiedSize: int64(f.Verified), AskedAt: f.Asked, Ahead: f.Ahead, AnotherHistory: f.Another, History: f.History,
			BodyVersion: int(f.BodyVersion),
		}
	}
	if f := p.Sending; f != nil && f.CosignedAt > 0 {
		out.Sending.CosignedSize, out.Sending.CosignedAt = int64(f.Cosigned), timeAt(f.CosignedAt)
	}
	if f := p.Sending; f != nil && f.Loss != nil {
		l := f.Loss
		out.Sending.Loss = gen.FeedLoss{Epoch: int64(l.Epoch), Asked: l.At > 0, Returned: int64(l.Returned), Ended: int64(l.Ended), Unclear: int64(l.Unclear), Newer: int64(l.Newer), Photos: int64(l.Photos), Left: int64(l.Left)}
		out.Sending.Loss.At = optionalTime(l.At)
	}
	return out
}

// AddPartner pairs with a country.
func (s *service) AddPartner(ctx context.Context, req gen.AddPartnerRequestObject) (gen.AddPartnerResponseObject, error) {
	c, in := callOf(ctx), req.Body
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	body, err := s.deps.PartnerKeys.Pair(in.Card, in.Fingerprint, in.Follow, in.Replace)
	if err != nil {
		return nil, err
	}
	body.QuotaMB = uint32(in.QuotaMb)
	c.event.Subject = "partner:" + string(body.Card.Country)
	c.event.Changes = []string{"card=" + in.Fingerprint}
	if in.QuotaMb > 0 {
		c.event.Changes = append(c.event.Changes, "quota_mb="+strconv.Itoa(in.QuotaMb))
	}
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, "", in), body)
	return gen.AddPartner200JSONResponse(writtenOut(r)), err
}

// RemovePartner ends the pairing with a country.
func (s *service) RemovePartner(ctx context.Context, req gen.RemovePartnerRequestObject) (gen.RemovePartnerResponseObject, error) {
	callOf(ctx).event.Subject = "partner:" + req.Country
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, req.Country, nil), command.PartnerDrop{Country: watchlist.Country(req.Country)})
	if err != nil {
		return nil, err
	}
	return gen.RemovePartner200JSONResponse{Index: int64(r.Index), Replayed: r.Replayed, Held: heldOut(r.Held)}, nil
}

// RotatePartner draws new secrets for the feed to a partner.
func (s *service) RotatePartner(ctx context.Context, req gen.RotatePartnerRequestObject) (gen.RotatePartnerResponseObject, error) {
	callOf(ctx).event.Subject = "partner:" + req.Country
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	body, err := s.deps.PartnerKeys.Rekey(watchlist.Country(req.Country))
	if err != nil {
		return nil, err
	}
	r, err := s.propose(ctx, newIdempotency(req.Params.IdempotencyKey, req.Country, nil), body)
	return gen.RotatePartner200JSONResponse(writtenOut(r)), err
}

// SetPartnerBodyVersion records which version of the bodies a partner reads, for a partner that
// has no link to say so itself.
func (s *service) SetPartnerBodyVersion(
	ctx context.Context, req gen.SetPartnerBodyVersionRequestObject,
) (gen.SetPartnerBodyVersionResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = "partner:"+req.Country, []string{"body_version=" + strconv.Itoa(req.Body.Version)}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	p, err := s.findPartner(req.Country)
	if err != nil || p.Sending == nil {
		return nil, cmp.Or(err, watchlist.ErrNotFound)
	}
	idem := newIdempotency(req.Params.IdempotencyKey, req.Country, req.Body)
	r, err := s.propose(ctx, idem, command.FeedBodies{Feed: p.Sending.Feed, Version: uint8(req.Body.Version)})
	return gen.SetPartnerBodyVersion200JSONResponse(writtenOut(r)), err
}

// ExportPartnerFeed gives a partner's feed as a file, while it is written.
func (s *service) ExportPartnerFeed(ctx context.Context, req gen.ExportPartnerFeedRequestObject) (gen.ExportPartnerFeedResponseObject, error) {
	callOf(ctx).event.Subject = "partner:" + req.Country
	r, w := io.Pipe()
	stop := context.AfterFunc(ctx, func() { _ = r.CloseWithError(ctx.Err()) }) // always nil
	go func() {
		defer stop()
		err := s.deps.Partners.Export(watchlist.Country(req.Country), uint64(req.Params.From), uint64(req.Params.LostAfter), w)
		_ = w.CloseWithError(err) // always nil
	}()
	b := bufio.NewReader(r)
	if _, err := b.Peek(1); err != nil {
		if errors.Is(err, io.EOF) {
			err = errors.New("the file of a feed is empty")
		}
		return nil, err
	}
	return gen.ExportPartnerFeed200ApplicationoctetStreamResponse{Body: b}, nil
}
