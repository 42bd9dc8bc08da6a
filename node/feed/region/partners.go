package region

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
	"vigie/index/listing"
	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// certificateLife is how long a requested country certificate lets an online key sign.
const certificateLife = 2 * 365 * 24 * time.Hour

// Partners is what this country shares with its partners. It reports the state of the feeds and
// generates the keys that partner commands carry.
type Partners struct {
	Registry *registry.Store
	Listing  *listing.Index
	Server   *feedserve.Server
	Upstream *upstream.Service
}

func (a Partners) origin() (watchlist.Origin, error) {
	setup, err := registry.Cluster.Get(a.Registry)
	return setup.Origin, err
}

// now is the node's time, which a clock in doubt does not move.
func (a Partners) now() time.Time {
	now, _ := a.Server.Clock()
	return now
}

// Country describes this country as its partners know it.
func (a Partners) Country() (CountryStatus, error) {
	own, err := a.origin()
	if err != nil {
		return CountryStatus{}, err
	}
	out := CountryStatus{Country: own.Country}
	b, err := registry.Border.Get(a.Registry)
	if err != nil {
		return out, wait.Ignore(err, watchlist.ErrNotFound)
	}
	out.SetUp, out.Certified = true, isCertified(b, b.Epoch, 0, a.now().UnixMilli())
	if out.Certified {
		out.Until = feedserve.CertifiedUntil(b)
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

// Partners lists them by country.
func (a Partners) Partners() ([]PartnerStatus, error) {
	all, err := registry.Partners.List(a.Registry)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	feeds, err := registry.Feeds.List(a.Registry)
	if err != nil {
		return nil, err
	}
	b, err := registry.Border.Get(a.Registry)
	if err != nil {
		return nil, err
	}
	var out []PartnerStatus
	for _, p := range all {
		st := PartnerStatus{Partner: p, Fingerprint: feed.Fingerprint(p.Card)}
		for _, f := range feeds {
			if f.Country != p.Card.Country || f.Ended {
				continue
			}
			root, err := feed.FrontierRoot(f.Size, f.Frontier)
			if err != nil {
				return nil, err
			}
			seen, _ := a.Server.Seen(f.ID.To())
			st.Sending = &PartnerSending{
				Feed: f, Seen: seen, History: feed.History(f.ID, f.Epoch, f.Size, root),
				Certified: f.Keys.Epoch == f.Epoch && isCertified(b, f.Epoch, f.Size, f.Issued),
			}
		}
		out = append(out, st)
	}
	return out, nil
}

// Sharing is the policy in force, or an earlier one by its version; without any, the empty policy of this country. It fails with
// watchlist.ErrNotFound for a version that there was not.
func (a Partners) Sharing(version uint64) (registry.SharingDecision, error) {
	own, err := a.origin()
	if err != nil {
		return registry.SharingDecision{}, err
	}
	list, err := registry.SharingDecisions.List(a.Registry)
	switch {
	case err != nil:
		return registry.SharingDecision{}, err
	case version > uint64(len(list)):
		return registry.SharingDecision{}, watchlist.ErrNotFound
	case len(list) == 0:
		return registry.SharingDecision{Policy: sharing.Policy{Format: sharing.Format, Owner: own.Country}}, nil
	case version == 0:
		version = uint64(len(list))
	}
	return list[version-1], nil
}

// WriteFile is Export for a caller that wants to know what the file holds.
func (a Partners) WriteFile(
	ctx context.Context, c watchlist.Country, order watchlist.CourierOrder, announce func(watchlist.CourierContents), w io.Writer,
) error {
	b := bufio.NewWriterSize(w, 64<<10)
	if err := a.Server.WriteFile(ctx, c, order, announce, b); err != nil {
		return feedserve.Explain(err)
	}
	return b.Flush()
}

// SetUp completes what an administrator said of the country; newKey draws another online key.
func (a Partners) SetUp(said watchlist.Border, newKey bool) (command.BorderPut, error) {
	own, err := a.origin()
	if err != nil {
		return command.BorderPut{}, err
	}
	old, err := registry.Border.Get(a.Registry)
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
	level, errLevel := a.Registry.Level()
	b.Name = watchlist.JoinCardName(said.Name, received.BodyVersion(level))
	b.Addresses, b.CountryKeys, b.Threshold = said.Addresses, said.CountryKeys, said.Threshold
	return command.BorderPut{Border: b}, errors.Join(err, errLevel)
}

// Pair reads a card whose fingerprint was read out. Errors are ValidationErrors.
func (a Partners) Pair(text, fingerprint string, follow, replace bool) (command.PartnerPut, error) {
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
	b, err := registry.Border.Get(a.Registry)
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
func (a Partners) nextKeys(c watchlist.Country, recipient []byte) (command.FeedKeys, error) {
	feeds, err := registry.Feeds.List(a.Registry)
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

// Rekey fails with watchlist.ErrNotFound for a country without a feed.
func (a Partners) Rekey(c watchlist.Country) (command.FeedRekey, error) {
	p, err := registry.Partners.Get(a.Registry, c)
	if err != nil {
		return command.FeedRekey{}, err
	}
	keys, err := a.nextKeys(c, p.Card.Recipient)
	return command.FeedRekey{Keys: keys}, err
}

// Disclosed returns what its owner has disclosed of a partner's entry, none for others.
func (a Partners) Disclosed(id watchlist.EntryID) ([]DisclosedPart, error) {
	all, err := registry.DisclosedEntries.Get(a.Registry, id)
	if err != nil {
		return nil, wait.Ignore(err, watchlist.ErrNotFound)
	}
	out := make([]DisclosedPart, len(all.Parts))
	for i, p := range all.Parts {
		var x feed.Disclosure
		if err := command.Unmarshal(p.Disclosure, &x); err != nil {
			return nil, fmt.Errorf("a disclosure that is kept: %w", err)
		}
		out[i] = DisclosedPart{Group: p.Group, At: p.At}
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

// Holders returns the present partners that were shown an entry of ours, also one that was erased.
func (a Partners) Holders(id watchlist.EntryID) (out []EntryHolder, err error) {
	v, feeds, err := ViewFeeds(a.Registry)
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
		h := EntryHolder{Partner: f.Country, Revision: k.Leaf.Revision, Gone: k.Leaf.Type == feed.Tombstone, ToldAt: k.Leaf.Time}
		h.BodyVersion = f.BodyVersion()
		if x := f.Cosigned; x != nil && x.Size > at {
			h.SignedAt = x.At
		}
		seen, _ := a.Server.Seen(f.ID.To())
		h.Confirmed = CountHeldByPartner(f, seen) > at
		out = append(out, h)
	}
	return out, nil
}
