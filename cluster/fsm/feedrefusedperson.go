package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/list/takenoff"
)

// A country refuses a person, not an entry. From feature level 14 on, a refusal takes in the warrants that their owner has linked with
// the refused one, and no report on that person leaves. A warrant that comes later waits for a decision of its own.

// joinRefusal refuses an item, if a linked warrant was refused after the last decision on this one. It returns the item's decision.
func (s *step) joinRefusal(d watchlist.PartnerDecision, e *watchlist.Entry) (watchlist.PartnerDecision, error) {
	if err := s.loadRefusals(e.ID.Origin()); err != nil || len(s.refused) == 0 || d.IsRefusal() {
		return d, err
	}
	key, err := s.loadDigestKey()
	if err != nil {
		return d, err
	}
	for _, refusal := range s.refused[takenoff.DigestLink(key, e)] {
		steps := refusal.Steps[findLastRefusal(refusal):]
		if refusal.With != "" || steps[0].At <= d.Last().At {
			continue
		}
		joined := watchlist.PartnerDecision{Item: e.ID, Steps: slices.Concat(d.Steps, steps), With: refusal.Item}
		return joined, s.journalWarrant(e.ID, steps[0])
	}
	return d, nil
}

// findLastRefusal returns the place of the step with which a standing refusal began.
func findLastRefusal(d *watchlist.PartnerDecision) int {
	at := len(d.Steps) - 1
	for at > 0 && d.Steps[at].Kind != watchlist.DecisionRefuse {
		at--
	}
	return at
}

// addToWarrants adds a step to a decision, and to the refusals that were made with it. The caller stores them. d comes first.
func (s *step) addToWarrants(d watchlist.PartnerDecision, step watchlist.DecisionStep) ([]watchlist.PartnerDecision, error) {
	others, err := registry.PartnerDecisions.ListPrefix(s.tx, string(d.Item.Origin()))
	if err != nil {
		return nil, err
	}
	others = slices.DeleteFunc(others, func(other watchlist.PartnerDecision) bool {
		return other.With != d.Item || other.Last().Kind == step.Kind
	})
	for _, other := range others {
		if err := s.journalWarrant(other.Item, step); err != nil {
			return nil, err
		}
	}
	all := append([]watchlist.PartnerDecision{d}, others...)
	for i := range all {
		all[i].Steps = append(all[i].Steps, step)
	}
	return all, nil
}

// journalWarrant notes a decision that has reached an item through another warrant of its person.
func (s *step) journalWarrant(item watchlist.EntryID, step watchlist.DecisionStep) error {
	if step.Kind == watchlist.DecisionReview {
		return nil
	}
	return s.journal(watchlist.Decision{
		Topic: watchlist.TopicPartner, Subject: string(item), Entry: item, Kind: step.Kind, Reference: step.Reference,
		By: step.By, At: step.At,
	})
}

// isOnRefusedPerson reports whether a report is on a warrant that its owner has ended, and whose person may be refused on another one.
// A warrant that is still here has a block of its own.
func (s *step) isOnRefusedPerson(h *watchlist.HitReport) (bool, error) {
	if !s.hasCases() {
		return false, nil
	}
	if err := s.loadRefusals(h.To); err != nil || len(s.refused) == 0 {
		return false, err
	}
	sent, err := s.tx.SentCopy(h.Entry)
	if err != nil || !isGone(&sent) {
		return false, err
	}
	a, found, err := optional(s.tx.Adjudication(h.ID))
	if err != nil || !found || a.Compared == nil {
		return false, err
	}
	d, err := s.tx.PartnerDecision(h.Entry)
	if err != nil {
		return false, err
	}
	person := *a.Compared
	person.ID = h.Entry
	return s.resemblesRefusal(&person, &d)
}
