package upkeep

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// AdviseOnEntry returns what the reader of a lead on an entry or a reported document must know of a restore, or the zero value.
func AdviseOnEntry(v *registry.View, entry watchlist.EntryID) (watchlist.Advice, error) {
	for _, topic := range []watchlist.Topic{watchlist.TopicEnding, watchlist.TopicErasure, watchlist.TopicPartner} {
		subject := watchlist.Decision{Topic: topic, Subject: string(entry)}
		returned, err := registry.ReturnedDecisions.Select(v, subject.Key())
		if err != nil {
			return watchlist.Advice{}, err
		}
		for _, r := range returned {
			if r.Outcome == watchlist.ReturnWaits && endsAlert(&r.Decision) {
				return lifecycle.AdviseOnReturned(feed.ID(r.Feed).Post(), r.Decision.At), nil
			}
		}
	}
	terms, err := v.PostTerms()
	if err != nil || terms.RestoredTo == 0 {
		return watchlist.Advice{}, err
	}
	return lifecycle.AdviseOnRestore(terms.RestoredTo), nil
}

// endsAlert reports whether a decision takes an alert out of force.
func endsAlert(d *watchlist.Decision) bool {
	return d.Topic == watchlist.TopicEnding || d.Topic == watchlist.TopicErasure || d.Kind == watchlist.DecisionRefuse
}
