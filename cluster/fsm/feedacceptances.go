package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/takenoff"
	"vigie/watchlist/stop/lifecycle"
)

// acceptItem lifts a refusal, or admits an item that waits. The item waits again if its owner changes its action to another one
// outside the terms, if it comes to resemble a refusal in a further way, or if it comes to describe somebody else.
func (s *step) acceptItem(d watchlist.PartnerDecision, step watchlist.DecisionStep) (command.Result, error) {
	done, lifts := command.Result{Code: command.OK, Entry: d.Item}, d.IsRefusal()
	sent, err := s.tx.SentCopy(d.Item)
	switch {
	case err != nil, isGone(&sent) && !lifts:
		return refuseMissing(err)
	case sent.Block == watchlist.BlockPaused:
		return invalid("/decision", "not_allowed", "the partner's whole list is paused: end the pause in the policy")
	case !lifts && sent.Block == "":
		return done, nil
	}
	accepted, err := s.addToWarrants(d, step)
	if err != nil {
		return done, err
	}
	// All refusals of the person are lifted first, so that none counts as overruled by the acceptance of another.
	for i := 0; lifts && i < len(accepted); i++ {
		accepted[i].With = ""
		if err := s.putRefusal(accepted[i]); err != nil {
			return done, err
		}
	}
	for _, one := range accepted {
		if err := s.admitAccepted(one); err != nil {
			return done, err
		}
	}
	return done, nil
}

// admitAccepted notes what an acceptance is about, and screens its item.
func (s *step) admitAccepted(d watchlist.PartnerDecision) error {
	sent, err := s.tx.SentCopy(d.Item)
	if err != nil {
		return err
	}
	item := describeItem(&sent)
	d.Action, d.IsVoid = item.Action, false
	if d.Digests, err = s.matchRefusals(item); err != nil {
		return err
	}
	if s.hasCases() {
		if d.Identity, err = s.digestIdentity(item); err != nil {
			return err
		}
	}
	if err := registry.PartnerDecisions.Put(s.tx, d); err != nil {
		return err
	}
	if isGone(&sent) {
		return s.tx.PutCopyEnd(d.Item, watchlist.AlertEnd{})
	}
	return s.screenCopy(sent, false)
}

// checkAcceptance voids the acceptance of an item whose new version contradicts the stored one, as that would void a verdict. An item
// that comes back has no stored version, and must be exactly as it was.
func (s *step) checkAcceptance(sent *watchlist.ScreenedCopy) error {
	d, err := s.tx.PartnerDecision(sent.ID)
	if err != nil || !s.hasCases() || d.Last().Kind != watchlist.DecisionAccept || d.IsVoid {
		return err
	}
	old, err := s.tx.SentCopy(sent.ID)
	if err != nil {
		return err
	}
	identity, err := s.digestIdentity(describeItem(sent))
	if err != nil {
		return err
	}
	stands := identity == d.Identity
	if !isGone(&old) {
		stands = !lifecycle.Contradicts(describeItem(sent), describeItem(&old))
	}
	if stands {
		d.Identity = identity
	} else {
		d.Action, d.Digests, d.Identity, d.IsVoid = "", nil, 0, true
	}
	return registry.PartnerDecisions.Put(s.tx, d)
}

func (s *step) digestIdentity(e *watchlist.Entry) (uint64, error) {
	key, err := s.loadDigestKey()
	return takenoff.DigestIdentity(key, e), err
}
