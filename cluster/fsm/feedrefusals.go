package fsm

import (
	"cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/takenoff"
)

func (s *step) applyPartnerDecide(c command.PartnerDecide) (command.Result, error) {
	result, err := s.decideOnPartner(c)
	if err != nil || result.Code != command.OK {
		return result, err
	}
	return result, s.journalPartnerDecision(c, result.Entry)
}

// decideOnPartner records an administrator's decision. Repeating the one that stands changes nothing.
func (s *step) decideOnPartner(c command.PartnerDecide) (command.Result, error) {
	switch {
	case c.Decision == watchlist.DecisionSend, c.Decision == watchlist.DecisionWithhold:
		return s.decideOnReport(c)
	case !c.Item.Valid() || c.Item.Origin() == s.setup.origin.Country:
		return invalid("/decision", "not_allowed", "only a partner's entry or reported document is refused or accepted: withdraw your own")
	case len(c.Reference) > 4*watchlist.MaxShort || (c.Reference == "" && c.Decision != watchlist.DecisionReview):
		return invalid("/reference", "required", "give the number of the written decision, without its ground")
	}
	d, err := s.tx.PartnerDecision(c.Item)
	if err != nil {
		return command.Result{}, err
	}
	step := watchlist.DecisionStep{Kind: c.Decision, Reference: c.Reference, By: s.env.Actor, At: s.now}
	var r command.Result
	switch c.Decision {
	case watchlist.DecisionRefuse:
		r, err = s.refuseItem(d, step, c.Record)
	case watchlist.DecisionAccept:
		r, err = s.acceptItem(d, step)
	case watchlist.DecisionReview:
		return s.reviewRefusal(d, step)
	default:
		return invalid("/decision", "unknown_value", "not one of the allowed values")
	}
	if err == nil && r.Code == command.OK {
		r.More, err = s.continueScreening()
	}
	return r, err
}

func (s *step) refuseItem(
	d watchlist.PartnerDecision, step watchlist.DecisionStep, record watchlist.AdjudicationID,
) (command.Result, error) {
	done := command.Result{Code: command.OK, Entry: d.Item}
	sent, err := s.tx.SentCopy(d.Item)
	if err != nil || d.IsRefusal() {
		return done, err
	}
	person := describeItem(&sent)
	if isGone(&sent) {
		a, err := s.tx.Adjudication(record)
		if err != nil || a.EntryID() != d.Item {
			return refuseMissing(err)
		}
		person = cmp.Or(a.Compared, person)
	}
	d = watchlist.PartnerDecision{Item: d.Item, Steps: append(d.Steps, step)}
	if err := s.extendRefusal(d, person); err != nil {
		return done, err
	}
	if isGone(&sent) {
		err = s.blockCopy(watchlist.ScreenedCopy{ID: d.Item, Block: watchlist.BlockRefused})
	} else {
		err = s.screenCopy(sent, false)
	}
	if err != nil {
		return done, err
	}
	return done, s.recallReports(d.Item)
}

// extendRefusal stores a refusal that also recognises an entry's person, if it did not yet.
func (s *step) extendRefusal(d watchlist.PartnerDecision, e *watchlist.Entry) error {
	key, err := s.loadDigestKey()
	digests := takenoff.DigestRefused(key, e, d.Digests)
	if err != nil || len(digests) == len(d.Digests) {
		return err
	}
	d.Digests = digests
	return s.putRefusal(d)
}

// putRefusal stores a refusal that is new, wider or lifted, which may concern any other item of its partner.
func (s *step) putRefusal(d watchlist.PartnerDecision) error {
	s.refusedOf = ""
	if err := registry.PartnerDecisions.Put(s.tx, d); err != nil {
		return err
	}
	return s.scheduleScreening(d.Item.Origin())
}

// reviewRefusal takes a person other than whoever refused, by his account or by a key that he answers for.
func (s *step) reviewRefusal(d watchlist.PartnerDecision, step watchlist.DecisionStep) (command.Result, error) {
	done, last := command.Result{Code: command.OK, Entry: d.Item}, d.Last()
	_, isPerson, err := optional(registry.Users.Get(s.tx, watchlist.UserID(step.By)))
	if err != nil {
		return done, err
	}
	author, err := s.findKeyMaker(last.By)
	switch {
	case err != nil, last.Kind == watchlist.DecisionReview:
		return done, err
	case !d.IsRefusal():
		return invalid("/decision", "not_allowed", "this item is not refused: accept or refuse it")
	case !isPerson:
		return refused(command.PeopleOnly)
	case author == step.By:
		return refused(command.SamePerson)
	}
	reviewed, err := s.addToWarrants(d, step)
	for i := 0; err == nil && i < len(reviewed); i++ {
		err = registry.PartnerDecisions.Put(s.tx, reviewed[i])
	}
	return done, err
}

// findKeyMaker follows an API key, and the keys that made it, back to an account. It returns any other principal as it is.
func (s *step) findKeyMaker(principal string) (string, error) {
	for seen := map[string]bool{"": true}; !seen[principal]; {
		seen[principal] = true
		key, isKey, err := optional(registry.APIKeys.Get(s.tx, watchlist.KeyID(principal)))
		if err != nil || !isKey {
			return principal, err
		}
		principal = key.By
	}
	return principal, nil
}
