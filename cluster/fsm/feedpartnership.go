package fsm

import (
	"bytes"
	"slices"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// hasRoutes reports whether every member knows the rules of command.RoutesLevel.
func (s *step) hasRoutes() bool { return s.reader >= command.RoutesLevel }

// findPartnerFeed returns the feed to a present or former partner, or nil.
func (s *step) findPartnerFeed(c watchlist.Country) *outFeed {
	return watchlist.FindOrZero(s.feeds, func(f *outFeed) bool { return f.Country == c && f.ID.Post() == "" && !f.Ended })
}

// followCard acts on a card whose fingerprint an administrator has compared. old is the card that it replaces, if any.
func (s *step) followCard(c *command.PartnerPut, old watchlist.PartnerCard) error {
	_, stated := watchlist.SplitCardName(c.Card.Name)
	version := min(stated, received.BodyVersion(s.reader))
	if f := s.findPartnerFeed(c.Card.Country); f != nil && version > f.BodyVersion() && !f.IsHeldBack() {
		if _, err := s.feedBodies(command.FeedBodies{Feed: string(f.ID), Version: version}); err != nil {
			return err
		}
	}
	if c.Anew {
		_, err := s.dropReceived(c.Card.Country, s.hasReversals())
		return err
	}
	if slices.Equal(c.Card.CountryKeys, old.CountryKeys) && c.Card.Threshold == old.Threshold {
		return nil
	}
	return s.pinCountryKeys(c.Card)
}

// pinCountryKeys trusts the country keys on a partner's card, and nothing that the former ones have certified. The copies and the
// feed's history stay, so nobody is released, and the next checkpoint must continue the last one.
func (s *step) pinCountryKeys(card watchlist.PartnerCard) error {
	kept, _, err := optional(s.tx.Received(card.Country))
	if err != nil || kept.Feed == "" {
		return err
	}
	r, err := feed.DecodeRatchet(kept.Ratchet)
	if err != nil || (slices.Equal(r.Country.Keys, card.CountryKeys) && r.Country.Threshold == card.Threshold) {
		return err
	}
	r.Country = feed.Country{Threshold: card.Threshold, Keys: card.CountryKeys}
	r.Serial, r.Keys = 0, nil
	if kept.Ratchet, err = r.Encode(); err != nil {
		return err
	}
	s.received = true
	return s.tx.PutReceived(kept)
}

// partnerDrop ends a pairing, or gives up waiting for a former partner. What came from the partner is deleted, a long list by
// the ReceivedPurges that follow; the result says what it was.
func (s *step) partnerDrop(c command.PartnerDrop) (command.Result, error) {
	p, isPartner, err := optional(registry.Partners.Get(s.tx, c.Country))
	f := s.findPartnerFeed(c.Country)
	isForgotten := f != nil && f.Former != nil && !c.TakesBack
	if err != nil || (!isPartner && !isForgotten) {
		return refuseMissing(err)
	}
	if err := s.noteCountryKeys(c.Country, nil); err != nil {
		return command.Result{}, err
	}
	if c.TakesBack && f != nil && s.policy != nil {
		f.Former, f.changed = &p, true
		// A new version of the policy has the feed look at all records again. It also keeps a restored cluster from concluding
		// that what the partner lacks was withdrawn.
		if _, err := s.sharingPut(&command.SharingPut{Policy: *s.policy, IfVersion: s.policy.Version}); err != nil {
			return command.Result{}, err
		}
	} else {
		s.endFeeds(func(f *outFeed) bool { return f.Country == c.Country })
	}
	if err := s.dropDisclosures(func(d registry.Disclosure) bool { return d.To == c.Country }); err != nil {
		return command.Result{}, err
	}
	held, err := s.dropReceived(c.Country, false)
	if err == nil && isPartner {
		err = registry.Partners.Drop(s.tx, c.Country)
	}
	return command.Result{Code: command.OK, More: true, Held: held}, err
}

// reopenFormerFeed goes on with the feed to a former partner that is added again, and reports whether it did. A feed that the holder of
// this card can't read ends instead.
func (s *step) reopenFormerFeed(card watchlist.PartnerCard) bool {
	f := s.findPartnerFeed(card.Country)
	if f == nil || f.Former == nil {
		return false
	}
	if !bytes.Equal(f.Former.Card.Recipient, card.Recipient) {
		s.endFeeds(func(other *outFeed) bool { return other == f })
		return false
	}
	f.Former = nil
	s.open(f) // The partner may still hold the list, and must not see it half withdrawn.
	return true
}

// feedCosigned notes how far the recipient of a feed has verified it. The feed to a former partner ends when that is all of it.
func (s *step) feedCosigned(c *command.FeedCosigned) (command.Result, error) {
	f := s.findFeed(c.Feed)
	if f == nil || (c.Epoch != 0 && c.Epoch != f.Epoch) {
		return refused(command.NotFound)
	}
	f.changed = true
	if c.Epoch == 0 {
		f.Cosigned = &registry.Cosigned{Size: c.Size, Note: c.Note, At: s.now}
	}
	if s.hasRoutes() {
		f.Confirmed = registry.FeedPosition{Epoch: f.Epoch, Size: max(c.Size, f.CountHeld(f.Confirmed))}
	}
	if f.Former != nil && f.Walk == "" && c.Size >= f.Size {
		s.endFeeds(func(other *outFeed) bool { return other == f })
	}
	return command.Result{Code: command.OK}, nil
}
