package server

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/internal/backend"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/fleet"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// certificateLife is how long a requested country certificate lets an online key sign.
const certificateLife = 2 * 365 * 24 * time.Hour

// partnerAdapter implements the API's interfaces for partner countries. It reports the state of the feeds and
// generates the keys that partner commands carry.
type partnerAdapter struct {
	reg    *registry.Store
	server *feedserve.Server
}

func (a partnerAdapter) origin() (watchlist.Origin, error) {
	setup, err := a.reg.Cluster()
	return setup.Origin, err
}

// now is the node's time, which a clock in doubt does not move.
func (a partnerAdapter) now() time.Time {
	now, _ := a.server.Clock()
	return now
}

// Country implements backend.Partners.
func (a partnerAdapter) Country() (backend.CountryStatus, error) {
	own, err := a.origin()
	if err != nil {
		return backend.CountryStatus{}, err
	}
	out := backend.CountryStatus{Country: own.Country}
	b, err := a.reg.Border()
	if errors.Is(err, watchlist.ErrNotFound) {
		return out, nil
	} else if err != nil {
		return out, err
	}
	out.SetUp, out.Certified = true, isCertified(b, b.Epoch, 0, a.now().UnixMilli())
	if out.Certified {
		out.Until = certifiedUntil(b)
	}
	card, err := feedserve.Card(own.Country, b)
	if err != nil {
		return out, err
	}
	if out.Card, err = feed.FormatCard(card); err != nil {
		return out, err
	}
	out.Fingerprint = feed.Fingerprint(card)
	// The serial is at least the epoch, because an earlier restore of the same backup may have used the next serials.
	next := feed.Certificate{
		Origin: own.Country, Serial: max(b.Serial+1, b.Epoch), Country: feed.Country{Threshold: b.Threshold, Keys: b.CountryKeys},
	}
	signers := b.Signers
	if b.Next != nil {
		signers, b.Next = b.Next.Signers, &watchlist.Border{} // The API learns that keys wait, but not their secrets.
	}
	for _, s := range signers {
		next.Keys = append(next.Keys,
			feed.FeedKey{Key: s.Verifier, From: b.Epoch, To: b.Epoch, Until: a.now().Add(certificateLife).UnixMilli()})
	}
	out.Request = next.Text()
	b.TLSKey, b.Recipient, b.FormerRecipient, b.Signers = nil, nil, nil, slices.Clone(b.Signers)
	for i := range b.Signers {
		b.Signers[i].Secret = ""
	}
	out.Border = b
	return out, nil
}

// isCertified reports whether one of this cluster's online keys may sign for partners.
func isCertified(b watchlist.Border, epoch, size uint64, at int64) bool {
	if b.Serial == 0 {
		return false
	}
	c, err := feed.ParseRequest(b.Certificate)
	if err != nil {
		return false
	}
	good := c.Covering(epoch, size, at)
	return slices.ContainsFunc(b.Signers, func(s watchlist.FeedSigner) bool { return slices.Contains(good, s.Verifier) })
}

// certifiedUntil returns when the current certificate stops covering this cluster's keys, in Unix milliseconds.
func certifiedUntil(b watchlist.Border) int64 {
	c, err := feed.ParseRequest(b.Certificate)
	if err != nil {
		return 0
	}
	var own []string
	for _, s := range b.Signers {
		own = append(own, s.Verifier)
	}
	return c.Until(b.Epoch, own)
}

// Partners implements backend.Partners.
func (a partnerAdapter) Partners() ([]backend.PartnerStatus, error) {
	all, err := a.reg.Partners()
	if err != nil || len(all) == 0 {
		return nil, err
	}
	feeds, err := a.reg.Feeds()
	if err != nil {
		return nil, err
	}
	b, err := a.reg.Border()
	if err != nil {
		return nil, err
	}
	var out []backend.PartnerStatus
	for _, p := range all {
		st := backend.PartnerStatus{Partner: p, Fingerprint: feed.Fingerprint(p.Card)}
		for _, f := range feeds {
			if f.Country != p.Card.Country || f.Ended {
				continue
			}
			st.Sending = &backend.PartnerSending{
				Feed: string(f.ID), Epoch: f.Epoch, Size: f.Size, Records: f.Live, Policy: f.Policy, KeyNo: uint64(f.Keys.Generation),
				Issued: f.Issued, Keyed: f.KeyedAt, Unfinished: f.Walk != "",
				Certified:   f.Keys.Epoch == f.Epoch && isCertified(b, f.Epoch, f.Size, f.Issued),
				BodyVersion: f.BodyVersion(),
			}
			if x := f.Cosigned; x != nil {
				st.Sending.Cosigned, st.Sending.CosignedAt = x.Size, x.At
			}
			if l := f.Lost; l != nil {
				st.Sending.Loss = &backend.FeedLoss{
					Epoch: f.Epoch, At: l.At, Returned: l.Back, Ended: l.Ended, Unclear: l.Unclear, Newer: l.Newer, Photos: l.Photos,
				}
				if f.Fork != nil {
					st.Sending.Loss.Left = f.Fork.Size
				}
			}
			root, err := feed.FrontierRoot(f.Size, f.Frontier)
			if err != nil {
				return nil, err
			}
			st.Sending.History = feed.History(f.ID, f.Epoch, f.Size, root)
			c, ok := a.server.Seen(f.ID.To())
			st.Sending.Outdated = c.IsOutdated(&f)
			if ok {
				st.Sending.Asked, st.Sending.Verified, st.Sending.Ahead = c.At, c.Size, c.Epoch == f.Epoch && c.Size > f.Size
				st.Sending.Another = c.Another
			}
		}
		out = append(out, st)
	}
	return out, nil
}

// Sharing implements backend.Partners.
func (a partnerAdapter) Sharing(version uint64) (backend.SharingDecision, error) {
	own, err := a.origin()
	if err != nil {
		return backend.SharingDecision{}, err
	}
	list, err := a.reg.SharingDecisions()
	switch {
	case err != nil:
		return backend.SharingDecision{}, err
	case version > uint64(len(list)):
		return backend.SharingDecision{}, watchlist.ErrNotFound
	case len(list) == 0:
		return backend.SharingDecision{Policy: sharing.Policy{Format: sharing.Format, Owner: own.Country}}, nil
	case version == 0:
		version = uint64(len(list))
	}
	x := list[version-1]
	return backend.SharingDecision{Policy: x.Policy, By: x.By, At: x.At}, nil
}

// WriteFile is Export for a caller that wants to know what the file holds.
func (a partnerAdapter) WriteFile(
	ctx context.Context, c watchlist.Country, order watchlist.CourierOrder, announce func(watchlist.CourierContents), w io.Writer,
) error {
	b := bufio.NewWriterSize(w, 64<<10)
	if err := a.server.WriteFile(ctx, c, order, announce, b); err != nil {
		return feedserve.Explain(err)
	}
	return b.Flush()
}

// SetUp implements backend.PartnerKeys.
func (a partnerAdapter) SetUp(said watchlist.Border, newKey bool) (command.BorderPut, error) {
	own, err := a.origin()
	if err != nil {
		return command.BorderPut{}, err
	}
	old, err := a.reg.Border()
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return command.BorderPut{}, err
	}
	b := watchlist.Border{}
	if first := err != nil; first {
		b, err = feedserve.NewBorder(own.Country, a.now())
	} else if err = nil; newKey {
		var s watchlist.FeedSigner
		s, err = feedserve.NewSignerFor(own.Country, old)
		b.Signers = []watchlist.FeedSigner{s}
	}
	level, errLevel := a.reg.Level()
	b.Name = watchlist.JoinCardName(said.Name, received.BodyVersion(level))
	b.Addresses, b.CountryKeys, b.Threshold = said.Addresses, said.CountryKeys, said.Threshold
	return command.BorderPut{Border: b}, errors.Join(err, errLevel)
}

// Pair implements backend.PartnerKeys.
func (a partnerAdapter) Pair(text, fingerprint string, follow, replace bool) (command.PartnerPut, error) {
	card, err := feed.ParseCard(text)
	if err != nil {
		return command.PartnerPut{}, fieldError("/card", "malformed", "not a whole card as 'vigie partner card' writes it")
	}
	if !strings.EqualFold(strings.ReplaceAll(fingerprint, "-", ""), strings.ReplaceAll(feed.Fingerprint(card), "-", "")) {
		return command.PartnerPut{}, fieldError("/fingerprint", "not_allowed",
			"the card has another fingerprint: it was changed on the way, or is another country's")
	}
	put := command.PartnerPut{Card: card, Follow: follow && len(card.Addresses) > 0, Create: !replace}
	if replace {
		keys, err := a.nextKeys(card.Country, card.Recipient)
		put.Keys = &keys
		return put, err
	}
	own, err := a.origin()
	if err != nil {
		return put, err
	}
	b, err := a.reg.Border()
	if errors.Is(err, watchlist.ErrNotFound) {
		return put, fieldError("", "required", "set up this country first: 'vigie partner init', or 'vigie country setup'")
	} else if err != nil {
		return put, err
	}
	id, err := feedserve.NewFeedID(own.Country, card.Country)
	if err != nil {
		return put, err
	}
	keys, err := feedserve.NewKeys(id, b.Epoch, 1, card.Recipient)
	put.Keys = &keys
	return put, err
}

func fieldError(pointer, code, detail string) error {
	return watchlist.ValidationError{{Pointer: pointer, Code: code, Detail: detail}}
}

// nextKeys generates the next keys of the feed to a country.
func (a partnerAdapter) nextKeys(c watchlist.Country, recipient []byte) (command.FeedKeys, error) {
	feeds, err := a.reg.Feeds()
	if err != nil {
		return command.FeedKeys{}, err
	}
	for _, f := range feeds {
		if f.Country == c && !f.Ended {
			return feedserve.NewKeys(f.ID, f.Epoch, f.Keys.Generation+1, recipient)
		}
	}
	return command.FeedKeys{}, watchlist.ErrNotFound
}

// Rekey implements backend.PartnerKeys.
func (a partnerAdapter) Rekey(c watchlist.Country) (command.FeedRekey, error) {
	p, err := a.reg.Partner(c)
	if err != nil {
		return command.FeedRekey{}, err
	}
	keys, err := a.nextKeys(c, p.Card.Recipient)
	return command.FeedRekey{Keys: keys}, err
}

// Copy implements backend.PartnerKeys.
func (a partnerAdapter) Copy(e *watchlist.Entry, g sharing.Groups) (*watchlist.Entry, error) {
	return feed.CopyOf(e, g)
}

// Disclosures implements backend.Disclosures.
func (a partnerAdapter) Disclosures() ([]backend.PartnerDisclosure, error) {
	all, err := a.reg.Disclosures()
	out := make([]backend.PartnerDisclosure, len(all))
	for i, x := range all {
		out[i] = backend.PartnerDisclosure{To: x.To, Entry: x.Entry, Groups: x.Groups, By: x.By, Reason: x.Reason, At: x.At}
	}
	return out, err
}

// Disclosed implements backend.Disclosures.
func (a partnerAdapter) Disclosed(id watchlist.EntryID) ([]backend.DisclosedPart, error) {
	all, err := a.reg.Disclosed(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	out := make([]backend.DisclosedPart, len(all.Parts))
	for i, p := range all.Parts {
		var x feed.Disclosure
		if err := command.Unmarshal(p.Disclosure, &x); err != nil {
			return nil, fmt.Errorf("a disclosure that is kept: %w", err)
		}
		out[i] = backend.DisclosedPart{Group: p.Group, At: p.At}
		if out[i].Entry, err = x.Entry(); err != nil {
			return nil, fmt.Errorf("a disclosure that is kept: %w", err)
		}
		for j := range out[i].Entry.Faces {
			f := &out[i].Entry.Faces[j]
			f.ID = received.FaceID(id, f.ID)
		}
	}
	return out, nil
}

// Holders implements backend.Disclosures.
func (a partnerAdapter) Holders(id watchlist.EntryID) (out []backend.EntryHolder, err error) {
	v, feeds, err := fleet.ViewFeeds(a.reg)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	for i := range feeds {
		f := &feeds[i]
		if f.Ended || f.ID.Post() != "" {
			continue
		}
		at, known, err := v.FeedRecord(f, string(id))
		if err != nil {
			return nil, err
		} else if !known {
			continue
		}
		k, err := v.FeedLeaf(f, at)
		if err != nil {
			return nil, err
		}
		if k.Leaf == nil {
			continue // A record's last leaf is never missing.
		}
		h := backend.EntryHolder{Partner: f.Country, Revision: k.Leaf.Revision, Gone: k.Leaf.Type == feed.Tombstone, ToldAt: k.Leaf.Time}
		h.BodyVersion = f.BodyVersion()
		if x := f.Cosigned; x != nil && x.Size > at {
			h.SignedAt = x.At
		}
		seen, _ := a.server.Seen(f.ID.To())
		h.Confirmed = fleet.CountHeldByPartner(f, seen) > at
		out = append(out, h)
	}
	return out, nil
}
