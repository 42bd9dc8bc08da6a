package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// replaceCountryKeys retires each trusted key that is not among the next ones.
func replaceCountryKeys(p *watchlist.PartnerState, next []string) {
	for _, key := range p.CountryKeys {
		if !slices.Contains(next, key) && !slices.Contains(p.RetiredKeys, key) {
			p.RetiredKeys = append(p.RetiredKeys, key)
		}
	}
	p.CountryKeys = next
}

// readCountryKeys returns a partner's state with the keys that are trusted now: those of its last certificate, or else of its card.
func (s *step) readCountryKeys(partner watchlist.Country) (watchlist.PartnerState, error) {
	state, err := s.tx.PartnerState(partner)
	if err != nil {
		return state, err
	}
	p, isPaired, err := optional(registry.Partners.Get(s.tx, partner))
	if err != nil || !isPaired {
		return state, err
	}
	state.CountryKeys = p.Card.CountryKeys
	kept, _, err := optional(s.tx.Received(partner))
	if err != nil || kept.Feed == "" || kept.Removed != nil {
		return state, err
	}
	r, err := feed.DecodeRatchet(kept.Ratchet)
	replaceCountryKeys(&state, r.Country.Keys)
	return state, err
}

// hasRetiredKey reports whether a card has a country key that its partner has replaced.
func (s *step) hasRetiredKey(card watchlist.PartnerCard) (bool, error) {
	if !s.hasReversals() {
		return false, nil
	}
	state, err := s.readCountryKeys(card.Country)
	return slices.ContainsFunc(card.CountryKeys, func(key string) bool { return slices.Contains(state.RetiredKeys, key) }), err
}

// noteCountryKeys remembers a partner's keys before its card is removed, or replaced by one with the keys next.
func (s *step) noteCountryKeys(partner watchlist.Country, next []string) error {
	if !s.hasReversals() {
		return nil
	}
	state, err := s.readCountryKeys(partner)
	if err != nil {
		return err
	}
	if next != nil {
		replaceCountryKeys(&state, next)
	}
	return s.tx.UpdatePartnerState(partner, func(p *watchlist.PartnerState) { *p = state })
}
