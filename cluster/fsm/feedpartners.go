package fsm

import (
	"bytes"
	"cmp"
	"path"
	"slices"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// maxSigners bounds the online keys that are kept at once, beside those that are
// certified.
const maxSigners = 4

// borderPut sets up what this country is to its partners, or changes it.
func (s *step) borderPut(c *command.BorderPut) (command.Result, error) {
	b := c.Border
	switch {
	case !s.setup.done:
		return refused(command.ForeignOrigin)
	case !watchlist.ValidCardName(b.Name):
		return invalid("/name", "required", "the name of the service, in one line of at most 200 characters")
	case !watchlist.ValidAddresses(b.Addresses):
		return invalid("/addresses", "malformed", "at most 8 addresses of the form HOST:PORT")
	}
	old, found, err := optional(registry.Border.Get(s.tx))
	if err != nil {
		return command.Result{}, err
	}
	first := len(b.TLSKey) > 0
	switch {
	case first && found:
		return refused(command.Exists)
	case !first && !found:
		return refused(command.NotFound)
	case first:
		old = b
		old.Epoch, old.Serial, old.Certificate = 1, 0, nil
	default:
		old.Name, old.Addresses = b.Name, b.Addresses
		if len(b.CountryKeys) > 0 {
			if old.Serial > 0 && !c.KeysLost {
				return invalid("/country_keys", "not_allowed", "other country keys come with a certificate that both the old and the new keys have signed")
			}
			old.CountryKeys, old.Threshold = b.CountryKeys, b.Threshold
		}
		var err error
		if old.Signers, err = keepSigners(append(slices.Clone(old.Signers), b.Signers...), old); err != nil {
			return command.Result{}, err
		}
	}
	// The card is what others will have to read.
	card := watchlist.PartnerCard{
		Country: s.setup.origin.Country, Name: old.Name, CountryKeys: old.CountryKeys, Threshold: old.Threshold,
		SPKI: noSPKI, Recipient: old.RecipientPublic, Addresses: old.Addresses,
	}
	if v, ok := feed.CheckCard(card).(watchlist.ValidationError); ok {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	return command.Result{Code: command.OK}, registry.Border.Put(s.tx, old)
}

// keepSigners forgets the oldest online keys that wait for a certificate, where they are
// too many. Those that are certified sign for this country and stay.
func keepSigners(all []watchlist.FeedSigner, b watchlist.Border) ([]watchlist.FeedSigner, error) {
	var cert feed.Certificate
	if b.Serial > 0 {
		var err error
		if cert, err = feed.ParseRequest(b.Certificate); err != nil {
			return nil, err
		}
	}
	certified := func(s watchlist.FeedSigner) bool {
		return slices.ContainsFunc(cert.Keys, func(k feed.FeedKey) bool { return k.Key == s.Verifier })
	}
	waiting := watchlist.Count(all, func(s watchlist.FeedSigner) bool { return !certified(s) })
	return slices.DeleteFunc(all, func(s watchlist.FeedSigner) bool {
		if certified(s) || waiting <= maxSigners {
			return false
		}
		waiting--
		return true
	}), nil
}

// noSPKI stands for the hash of the TLS key where the rest of a card is checked.
const noSPKI = "0000000000000000000000000000000000000000000000000000000000000000"

// borderCertify puts a certificate in force. Online keys that it does not list are
// revoked by it and forgotten here.
func (s *step) borderCertify(c *command.BorderCertify) (command.Result, error) {
	b, err := registry.Border.Get(s.tx)
	if err != nil {
		return refuseMissing(err)
	}
	cert, err := feed.OpenCertificate(c.Certificate, s.setup.origin.Country, feed.Country{Threshold: b.Threshold, Keys: b.CountryKeys})
	if err != nil {
		return invalid("/certificate", "malformed", "not a certificate of this country, or not signed by enough of its keys")
	}
	if cert.Serial <= b.Serial {
		return refused(command.Conflict)
	}
	announcement := b.Announcement
	if b.Next != nil {
		b.Signers, announcement = b.Next.Signers, b.Next.Announcement
	}
	if !received.Vouches(cert.Keys, received.DigestKeys(announcement)) {
		return invalid("/certificate", "not_allowed", "it certifies keys that were replaced: sign a new 'vigie country request FILE'")
	}
	signers := watchlist.Filter(b.Signers, func(k watchlist.FeedSigner) bool {
		return slices.ContainsFunc(cert.Keys, func(x feed.FeedKey) bool { return x.Key == k.Verifier })
	})
	if len(signers) == 0 {
		return invalid("/certificate", "not_allowed", "it certifies none of the keys of this cluster")
	}
	if b.Next != nil {
		if err := s.switchPartnerKeys(&b); err != nil {
			return command.Result{}, err
		}
	}
	b.Certificate, b.Serial, b.Signers = received.AttachSuccession(c.Certificate, announcement), cert.Serial, signers
	b.CountryKeys, b.Threshold = cert.Country.Keys, cert.Country.Threshold
	return command.Result{Code: command.OK, Revision: b.Serial}, registry.Border.Put(s.tx, b)
}

// borderEpoch opens another epoch of all feeds. They publish again once they have new
// keys, and are served once the offline keys have certified the epoch.
func (s *step) borderEpoch(c command.BorderEpoch) (command.Result, error) {
	b, found, err := optional(registry.Border.Get(s.tx))
	if !found && err == nil {
		// Without partners there may be edge posts, whose feeds count by themselves.
		for _, f := range s.feeds {
			b.Epoch = max(b.Epoch, f.Epoch)
		}
	}
	switch {
	case err != nil:
		return command.Result{}, err
	case b.Epoch == 0:
		return refused(command.NotFound)
	case b.Epoch != c.IfEpoch:
		return command.Result{Code: command.Conflict, Revision: b.Epoch}, nil
	}
	b.Epoch = max(b.Epoch+1, c.To)
	for _, f := range s.feeds {
		if f.Ended {
			continue
		}
		if s.keepsFork(f) {
			f.Epoch = max(f.Epoch+1, c.To)
		} else if err := f.OpenEpoch(max(f.Epoch+1, c.To)); err != nil {
			return command.Result{}, err
		}
		f.publisher, f.changed = nil, true
	}
	if found {
		err = registry.Border.Put(s.tx, b)
	}
	return command.Result{Code: command.OK, Revision: b.Epoch}, err
}

// keepsFork is registry.Feed.KeepsFork as far as the feature level has it.
func (s *step) keepsFork(f *outFeed) bool {
	if s.hasRestores() {
		return f.KeepsFork()
	}
	return s.reader >= command.RecoveryLevel && f.IsHeldBack()
}

// sharingPut puts a sharing policy in force and has every feed look at all records
// again.
func (s *step) sharingPut(c *command.SharingPut) (command.Result, error) {
	now := s.inForce().Version
	if !s.setup.done {
		return refused(command.ForeignOrigin)
	}
	if c.IfVersion != now {
		return command.Result{Code: command.Conflict, Revision: now}, nil
	}
	p := c.Policy
	p.Format, p.Version, p.Owner = sharing.Format, now+1, s.setup.origin.Country
	if err := p.Validate(); err != nil {
		return invalid("/policy", "malformed", err.Error())
	}
	old := s.inForce()
	s.policy = &p
	isLeft, err := s.followTerms(old)
	if err != nil {
		return command.Result{}, err
	}
	for _, f := range s.feeds {
		if f.publisher == nil || f.ID.Post() != "" {
			continue
		}
		f.Policy = p.Version
		if err := s.appendPlain(f, feed.Leaf{Type: feed.Policy, Revision: p.Version}); err != nil {
			return command.Result{}, err
		}
		f.walkAgain()
	}
	done := command.Result{Code: command.OK, Revision: p.Version, More: isLeft}
	return done, registry.SharingDecisions.Put(s.tx, registry.SharingDecision{Policy: p, By: s.env.Actor, At: s.now, Index: s.index})
}

// partnerPut pairs with a country and begins the feed to it, or replaces its card.
func (s *step) partnerPut(c *command.PartnerPut) (command.Result, error) {
	if !s.setup.done {
		return refused(command.ForeignOrigin)
	}
	if v, ok := feed.CheckCard(c.Card).(watchlist.ValidationError); ok {
		return command.Result{Code: command.Invalid, Fields: v}, nil
	}
	if c.Card.Country == s.setup.origin.Country {
		return invalid("/country", "not_allowed", "the own country is no partner")
	}
	if c.QuotaMB > watchlist.MaxQuotaMB {
		return invalid("/quota_mb", "out_of_range", "at most 4096 MiB")
	}
	if !watchlist.ValidPostPhone(c.Phone) {
		return refusePhone()
	}
	if taken, err := s.keyTaken(c.Card); err != nil || taken {
		return command.Result{Code: command.Invalid, Fields: watchlist.ValidationError{{Pointer: "/spki", Code: "duplicate", Detail: "another partner has this key"}}}, err
	}
	if busy, err := s.purging(c.Card.Country); err != nil || busy {
		return command.Result{Code: command.Conflict}, err
	}
	old, found, err := optional(registry.Partners.Get(s.tx, c.Card.Country))
	if err != nil {
		return command.Result{}, err
	}
	isRetired, err := s.hasRetiredKey(c.Card)
	if err != nil {
		return command.Result{}, err
	}
	p := watchlist.Partner{Card: c.Card, Follow: c.Follow, AddedBy: s.env.Actor, AddedAt: s.now, UpdatedAt: s.now, QuotaMB: c.QuotaMB}
	switch {
	case c.Create && found:
		return refused(command.Exists)
	case !c.Create && !found:
		return refused(command.NotFound)
	case isRetired:
		return invalid("/card", "not_allowed", "the partner has replaced the country key on this card, which is never trusted again: "+
			"ask for a card with its present key, or with a new one")
	case slices.Contains(old.Keys.Retired, c.Card.SPKI):
		return invalid("/card", "not_allowed", "the partner has replaced the keys on this card, which may be stolen: "+
			"ask for its present card; if this is the one, remove the partner and pair anew")
	case found:
		s.carryKeyHistory(&p, &old)
		p.AddedBy, p.AddedAt, p.QuotaMB = old.AddedBy, old.AddedAt, cmp.Or(c.QuotaMB, old.QuotaMB)
	}
	r, err := s.partnerKeys(c, old)
	if err != nil || r.Code != command.OK {
		return r, err
	}
	if err := s.noteCountryKeys(c.Card.Country, c.Card.CountryKeys); err != nil {
		return r, err
	}
	p.Phone = cmp.Or(c.Phone, old.Phone)
	if s.hasRoutes() {
		if err := s.followCard(c, old.Card); err != nil {
			return r, err
		}
	}
	return r, registry.Partners.Put(s.tx, p)
}

// keyTaken reports whether another partner proves itself by the key on a card.
func (s *step) keyTaken(c watchlist.PartnerCard) (bool, error) {
	list, err := registry.Partners.List(s.tx)
	return slices.ContainsFunc(list, func(p watchlist.Partner) bool {
		return p.Card.SPKI == c.SPKI && p.Card.Country != c.Country
	}), err
}

// partnerKeys begins the feed to a partner, or goes on with the one that there is.
func (s *step) partnerKeys(c *command.PartnerPut, old watchlist.Partner) (command.Result, error) {
	if c.Create {
		return s.beginFeed(c)
	}
	if c.Keys != nil {
		return s.feedRekey(c.Keys)
	}
	if !bytes.Equal(c.Card.Recipient, old.Card.Recipient) {
		return invalid("/keys", "required", "another recipient needs a content key of its own")
	}
	return command.Result{Code: command.OK}, nil
}

func (s *step) beginFeed(c *command.PartnerPut) (command.Result, error) {
	b, err := registry.Border.Get(s.tx)
	switch {
	case err != nil:
		return refuseMissing(err)
	case c.Keys == nil || c.Keys.Epoch != b.Epoch || c.Keys.Generation != 1 || !soundKeys(c.Keys):
		return invalid("/keys", "malformed", "a feed begins with keys of the first generation")
	}
	id := feed.ID(c.Keys.Feed)
	if !id.Valid() || id.Origin() != s.setup.origin.Country || s.isFeedIDTaken(id) {
		return invalid("/keys/feed", "malformed", "not a new id of a feed of this country")
	}
	if s.reopenFormerFeed(c.Card) {
		return command.Result{Code: command.OK, More: true}, nil
	}
	f := &outFeed{Feed: registry.Feed{ID: id, Country: c.Card.Country, Epoch: b.Epoch, Frontier: [][]byte{}, Began: s.now, Policy: s.inForce().Version}}
	if b.Epoch > 1 {
		f.Fork = &feed.Fork{Epoch: b.Epoch - 1, Root: feed.EmptyRoot()}
	}
	if err := s.begin(f, *c.Keys); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, More: true}, nil
}

// soundKeys reports whether keys have their lengths.
func soundKeys(k *command.FeedKeys) bool {
	return len(k.Content) == feed.SecretSize && len(k.Salts) == feed.SecretSize && len(k.Wrapped) > 0 && len(k.Wrapped) <= feed.MaxWrapped
}

// feedRekey puts the next secrets of a feed in force.
func (s *step) feedRekey(k *command.FeedKeys) (command.Result, error) {
	f := s.findFeed(k.Feed)
	if f == nil {
		return refused(command.NotFound)
	}
	switch {
	case k.Epoch != f.Epoch || k.Generation != f.Keys.Generation+1:
		return command.Result{Code: command.Conflict, Revision: uint64(f.Keys.Generation)}, nil
	case !soundKeys(k):
		return invalid("/keys", "malformed", "keys of another length")
	}
	again := f.publisher == nil
	if again {
		s.splitLog(s.listSharers(f)...) // After a loss, each post is shown what it has proved to hold.
	}
	if err := s.rekey(f, *k); err != nil {
		return command.Result{}, err
	}
	if again {
		// Nothing was published since the epoch began.
		f.Policy = s.inForce().Version
		s.open(f)
		if err := s.withdrawDeleted(f); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK, Revision: uint64(k.Generation)}, nil
}

// isFeedIDTaken reports whether a feed has the random end of an id. Feeds are stored under that end, so one would replace the other.
func (s *step) isFeedIDTaken(id feed.ID) bool {
	return slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return path.Base(string(f.ID)) == path.Base(string(id)) })
}
