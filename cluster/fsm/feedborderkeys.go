package fsm

import (
	"bytes"
	"errors"
	"slices"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// replaceBorder stores new keys for partners and edge posts.
func (s *step) replaceBorder(c *command.BorderReplace) (command.Result, error) {
	b, _, err := optional(registry.Border.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	edge, _, err := optional(registry.EdgeBorder.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	if !bytes.Equal(b.TLSCert, c.IfPartners) || !bytes.Equal(edge.TLSCert, c.IfPosts) {
		return refused(command.Conflict)
	}
	if b.Next = c.Partners; b.Next != nil {
		err = registry.Border.Put(s.tx, b)
	}
	if err == nil && c.Posts != nil {
		err = s.switchPostKeys(c.Posts)
	}
	return command.Result{Code: command.OK}, err
}

// switchPostKeys puts new keys for edge posts in force. Unused invitations name the old ones, so they end.
func (s *step) switchPostKeys(next *watchlist.Border) error {
	posts, err := s.tx.EdgePosts()
	for _, p := range posts {
		switch {
		case err != nil || p.RemovedAt > 0:
		case p.JoinedAt == 0:
			_, err = s.edgePostDrop(p.Name)
		default:
			p.LacksKeys, p.Successor = true, nil
			err = s.tx.PutEdgePost(p)
		}
	}
	return errors.Join(err, registry.EdgeBorder.Put(s.tx, *next), s.wakeRecipients())
}

// switchPartnerKeys puts the keys of b.Next in the place of those of b.
func (s *step) switchPartnerKeys(b *watchlist.Border) error {
	next := b.Next
	b.Next, b.FormerRecipient, b.Announcement = nil, b.Recipient, next.Announcement
	b.TLSCert, b.TLSKey, b.Recipient, b.RecipientPublic = next.TLSCert, next.TLSKey, next.Recipient, next.RecipientPublic
	partners, err := registry.Partners.List(s.tx)
	for _, p := range partners {
		p.LacksKeys, p.UpdatedAt = true, s.now // The time makes the leader connect anew.
		err = errors.Join(err, registry.Partners.Put(s.tx, p))
	}
	return errors.Join(err, s.wakeRecipients())
}

// wakeRecipients ends the wait of those who asked for news under the old keys.
func (s *step) wakeRecipients() error {
	for _, f := range s.feeds {
		if f.publisher == nil {
			continue
		}
		if err := s.appendPlain(f, feed.Leaf{Type: feed.Heartbeat}); err != nil {
			return err
		}
	}
	return nil
}

// noteBorderTaken notes that a partner or a post has the keys in force.
func (s *step) noteBorderTaken(c *command.BorderTaken) (command.Result, error) {
	border := registry.Border
	if c.Post != "" {
		border = registry.EdgeBorder
	}
	if b, err := border.Get(s.tx); err != nil || !bytes.Equal(b.TLSCert, c.TLSCert) {
		return refuseMissing(err)
	}
	if c.Post != "" {
		p, err := s.tx.EdgePost(c.Post)
		if err != nil {
			return refuseMissing(err)
		}
		p.LacksKeys = false
		return command.Result{Code: command.OK}, s.tx.PutEdgePost(p)
	}
	return s.changePartner(c.Partner, func(p *watchlist.Partner) { p.LacksKeys = false })
}

func (s *step) noteRetiredKeyUse(c *command.RetiredKeyUse) (command.Result, error) {
	return s.changePartner(c.Partner, func(p *watchlist.Partner) { p.Keys.UsedAt, p.Keys.UsedFrom = s.now, c.Address })
}

func (s *step) changePartner(c watchlist.Country, change func(*watchlist.Partner)) (command.Result, error) {
	p, err := registry.Partners.Get(s.tx, c)
	if err != nil {
		return refuseMissing(err)
	}
	change(&p)
	return command.Result{Code: command.OK}, registry.Partners.Put(s.tx, p)
}

// rekeyPartner takes a partner's new keys. Its old TLS key, content key and online keys all end in this one step.
func (s *step) rekeyPartner(c *command.PartnerRekey) (command.Result, error) {
	p, err := received.VerifySuccession(&s.tx.View, c.Certificate)
	if errors.Is(err, received.ErrNoNews) {
		return refused(command.Exists)
	} else if err != nil {
		return command.Result{}, err
	}
	if taken, err := s.keyTaken(p.Card); err != nil || taken {
		return command.Result{Code: command.Conflict}, err
	}
	if r, err := s.feedRekey(&c.Keys); err != nil || r.Code != command.OK {
		return r, err
	}
	p.UpdatedAt = s.now
	if err := registry.Partners.Put(s.tx, p); err != nil {
		return command.Result{}, err
	}
	kept, _, err := optional(s.tx.Received(p.Card.Country))
	if err != nil || kept.Feed == "" {
		return command.Result{Code: command.OK}, err
	}
	parts := []command.ReceivedPart{{Type: uint8(feed.PartCertificate), Data: c.Certificate}}
	return s.receivedParts(&command.ReceivedParts{Origin: kept.Origin, Feed: kept.Feed, Parts: parts})
}

// carryKeyHistory gives the record of a partner whose card is replaced what is known of its keys.
func (s *step) carryKeyHistory(p, old *watchlist.Partner) {
	p.Keys, p.LacksKeys = old.Keys, old.LacksKeys
	if s.reader >= command.TheftsLevel && p.Card.SPKI != old.Card.SPKI {
		p.Keys.Serial, p.Keys.Digest, p.Keys.Retired = 0, "", append(slices.Clone(old.Keys.Retired), old.Card.SPKI)
	}
}

// rekeyHome has this post know its home by new keys. A thief may have signed with the old ones, so the feed's history is forgotten.
// The list stays in use while it is compared with the home's, bucket by bucket.
func (s *step) rekeyHome(c *command.HomeRekey) (command.Result, error) {
	h, err := registry.Home.Get(s.tx)
	if err != nil || h.Removed || h.SPKI != c.IfSPKI {
		return refuseMissing(err)
	}
	r, err := feed.Pair(feed.ID(h.Feed), feed.Country{Threshold: 1, Keys: []string{c.Key}})
	if err != nil {
		return invalid("/key", "malformed", "not a verifier key")
	}
	kept, _, err := optional(s.tx.Received(s.setup.origin.Country))
	if err == nil && kept.Feed != "" {
		r.Unsynced, kept.Keys, kept.Note = true, nil, nil
		if kept.Ratchet, err = r.Encode(); err == nil {
			err = s.tx.PutReceived(kept)
		}
	}
	h.SPKI, h.Key, s.received = c.SPKI, c.Key, true
	return command.Result{Code: command.OK}, errors.Join(err, registry.Home.Put(s.tx, h))
}
