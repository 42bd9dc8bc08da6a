package fsm

import (
	"fmt"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// standing says how a returned decision stands to the home's state.
type standing int

const (
	// lost means that the home lacks the decision, and overtaken that somebody has decided on its subject since.
	lost standing = iota
	inForce
	overtaken
)

// decisionRule says what a restore does to the decisions of one topic.
type decisionRule struct {
	judge func(*step, *watchlist.ReturnedDecision) (standing, error)
	// mark, if set, does what cannot wait until the post is confirmed. It takes nobody off the list elsewhere, and lets nobody pass.
	mark func(*step, *outFeed, *watchlist.ReturnedDecision) error
	// repeat takes a lost decision again. It reports false if that is left to a person.
	repeat func(*step, *watchlist.ReturnedDecision) (bool, error)
	// isOnList tells that the subject is an own item, which may come back from a partner after the decision was repeated.
	isOnList bool
}

// decisionRules has a row for every topic of the journal.
var decisionRules = map[watchlist.Topic]decisionRule{
	watchlist.TopicClearance: {judge: (*step).judgeClearance, mark: (*step).doubtClearance, repeat: (*step).repeatClearance},
	watchlist.TopicPartner:   {judge: (*step).judgePartnerDecision, mark: (*step).withholdRefused, repeat: (*step).repeatPartnerDecision},
	watchlist.TopicEnding:    {judge: (*step).judgeEnding, repeat: (*step).repeatEnding, isOnList: true},
	watchlist.TopicErasure:   {judge: (*step).judgeErasure, repeat: (*step).repeatErasure, isOnList: true},
	watchlist.TopicAccount:   {judge: (*step).judgeAccount, repeat: (*step).repeatDisabling},
	watchlist.TopicKey:       {judge: (*step).judgeKey, repeat: (*step).repeatRevocation},
}

func (s *step) findClearance(d *watchlist.Decision) (watchlist.Clearance, bool, error) {
	return optional(registry.Clearances.Get(s.tx, registry.StopKey(d.Entry, watchlist.AdjudicationID(d.Subject))))
}

func (s *step) judgeClearance(r *watchlist.ReturnedDecision) (standing, error) {
	d := &r.Decision
	c, found, err := s.findClearance(d)
	switch {
	case found && c.At > d.At:
		return overtaken, err
	case found && !d.Revokes && c.At == d.At:
		return inForce, err
	}
	// A revocation of a clearance that is not here is kept too: another post may return that clearance.
	return lost, err
}

// doubtClearance makes a clearance show its holder's lead again once any post says that it was revoked.
func (s *step) doubtClearance(_ *outFeed, r *watchlist.ReturnedDecision) error {
	c, found, err := s.findClearance(&r.Decision)
	if err != nil || !found || !r.Decision.Revokes {
		return err
	}
	c.Unconfirmed = true
	return registry.Clearances.Put(s.tx, c)
}

// repeatClearance brings a clearance back as unconfirmed, since its revocation may be lost without a copy.
func (s *step) repeatClearance(r *watchlist.ReturnedDecision) (bool, error) {
	d := &r.Decision
	if d.Revokes {
		old, found, err := s.findClearance(d)
		if err != nil || !found {
			return true, err
		}
		return true, s.dropClearance(old)
	}
	if r.Clearance == nil {
		return false, nil
	}
	c := *r.Clearance
	c.Adjudication, c.Entry, c.By, c.At = watchlist.AdjudicationID(d.Subject), d.Entry, s.env.Actor, d.At
	c.Reason, c.Unconfirmed = describeReturn(r), true
	e, isListed, err := optional(s.tx.Entry(c.Entry))
	if err != nil || len(c.Validate(s.now)) > 0 || (isListed && lifecycle.IsBarred(&c, e, s.now)) {
		return false, err
	}
	if err := s.queue(c.Until, registry.DueClearance, registry.StopKey(c.Entry, c.Adjudication)); err != nil {
		return false, err
	}
	return true, registry.Clearances.Put(s.tx, c)
}

// describeReturn stands in for the reason of a decision, which no post holds.
func describeReturn(r *watchlist.ReturnedDecision) string {
	at := time.UnixMilli(r.Decision.At).UTC().Format("2006-01-02 15:04 UTC")
	return fmt.Sprintf("decided on %s; lost in a restore, and returned by post %s", at, findPostName(r))
}

func (s *step) judgePartnerDecision(r *watchlist.ReturnedDecision) (standing, error) {
	d := &r.Decision
	if d.Kind == watchlist.DecisionWithhold {
		unsent, err := registry.UnsentReports.GetOrZero(s.tx, watchlist.AdjudicationID(d.Subject))
		if unsent.IsWithheld {
			return inForce, err
		}
		return lost, err
	}
	own, err := s.tx.PartnerDecision(watchlist.EntryID(d.Subject))
	switch {
	case own.IsRefusal() && d.Kind == watchlist.DecisionRefuse, own.Last().Kind == d.Kind && own.Last().At >= d.At:
		return inForce, err
	case own.Last().At > d.At:
		return overtaken, err
	}
	return lost, err
}

// withholdRefused takes a partner's item out of the feed to the post that knows it as refused.
func (s *step) withholdRefused(f *outFeed, r *watchlist.ReturnedDecision) error {
	sent, err := s.tx.SentCopy(watchlist.EntryID(r.Decision.Subject))
	isListed := sent.Block == "" && (sent.Entry != nil || sent.Report != nil)
	if err != nil || !isListed || r.Decision.Kind != watchlist.DecisionRefuse {
		return err
	}
	_, err = s.publishTo(f, record{entry: sent.Entry, report: sent.Report})
	return err
}

func (s *step) repeatPartnerDecision(r *watchlist.ReturnedDecision) (bool, error) {
	d := &r.Decision
	item := watchlist.EntryID(d.Subject)
	if d.Kind == watchlist.DecisionWithhold {
		result, err := s.decideOnReport(command.PartnerDecide{Item: item, Decision: d.Kind})
		return result.Code == command.OK, err
	}
	own, err := s.tx.PartnerDecision(item)
	if err != nil || item.Origin() == s.setup.origin.Country {
		return false, err
	}
	sent, err := s.tx.SentCopy(item)
	if err != nil {
		return false, err
	}
	step := watchlist.DecisionStep{Kind: d.Kind, Reference: d.Reference, By: s.env.Actor, At: d.At}
	_, _, changed := record{entry: sent.Entry, report: sent.Report}.version()
	var result command.Result
	switch {
	case d.Kind == watchlist.DecisionRefuse && isGone(&sent):
		// The item may not have arrived again yet. The refusal learns its person when it does.
		own = watchlist.PartnerDecision{Item: item, Steps: append(own.Steps, step)}
		if err := s.putRefusal(own); err != nil {
			return false, err
		}
		return true, s.blockCopy(watchlist.ScreenedCopy{ID: item, Block: watchlist.BlockRefused})
	case d.Kind == watchlist.DecisionRefuse:
		result, err = s.refuseItem(own, step, "")
	case d.Kind == watchlist.DecisionAccept && changed <= d.At: // Nobody has accepted a later version.
		result, err = s.acceptItem(own, step)
	}
	return result.Code == command.OK, err
}

// isChangedSince reports whether a person has written an own item after a decision. What its recipients have done to it does not count.
func (x *returning) isChangedSince(d *watchlist.Decision) bool {
	_, _, changed := x.version()
	isTakenOff := x.cameBack && x.mark.Groups == 0
	return changed > d.At && !isTakenOff
}

func (s *step) judgeEnding(r *watchlist.ReturnedDecision) (standing, error) {
	d := &r.Decision
	x, err := s.loadReturning(d.Entry)
	if err != nil {
		return lost, err
	}
	switch {
	case d.Entry.Origin() != s.setup.origin.Country || x.report != nil:
		return inForce, nil
	case x.entry == nil:
		end, err := s.tx.AlertEnd(d.Entry)
		if end.Kind == d.End.Kind {
			return inForce, err
		}
		return lost, err
	case x.entry.Status == watchlist.StatusWithdrawn && x.entry.End == d.End:
		return inForce, nil
	case x.isChangedSince(d):
		return overtaken, nil
	}
	return lost, nil
}

// repeatEnding withdraws an entry. Of one that was listed in the lost time too, only the kind is left to note, for its records.
func (s *step) repeatEnding(r *watchlist.ReturnedDecision) (bool, error) {
	d := &r.Decision
	x, err := s.loadReturning(d.Entry)
	if err != nil {
		return false, err
	}
	end := watchlist.AlertEnd{Kind: d.End.Kind, Into: d.End.Into}
	if x.entry == nil {
		return true, s.tx.PutAlertEnd(d.Entry, end)
	}
	old, e := x.entry, x.entry.Clone()
	e.Status, e.WithdrawnReason, e.End = watchlist.StatusWithdrawn, describeReturn(r), end
	if len(checkEntry(&command.EntryPut{Entry: *e})) > 0 {
		return false, nil
	}
	s.stamp(e, old)
	if err := s.keepChange(string(command.OpWithdraw), e, old, e.WithdrawnReason, ""); err != nil {
		return false, err
	}
	// The entry counts as taken off by its recipients, so a copy from after an undone ending can still bring it back.
	x.entry, x.mark.Own, x.mark.Groups = e, false, 0
	x.mark.From = addSorted(x.mark.From, s.findFeed(r.Feed).ID.To())
	return true, s.storeReturning(x)
}

func (s *step) judgeErasure(r *watchlist.ReturnedDecision) (standing, error) {
	d := &r.Decision
	isErased, err := registry.Erasures.Has(s.tx, d.Subject)
	if err != nil || isErased || watchlist.EntryID(d.Subject).Origin() != s.setup.origin.Country {
		return inForce, err
	}
	return lost, nil
}

// repeatErasure erases an item that has ended. The note of one that is not here keeps a partner's old copy from bringing it back.
func (s *step) repeatErasure(r *watchlist.ReturnedDecision) (bool, error) {
	id := watchlist.EntryID(r.Decision.Subject)
	x, err := s.loadReturning(id)
	if err != nil {
		return false, err
	}
	erase := command.Erase{Reason: describeReturn(r)}
	switch {
	case x.entry != nil:
		erase.Entries = []watchlist.EntryID{id}
	case x.report != nil:
		erase.Reports = []watchlist.ReportID{watchlist.ReportID(id)}
	default:
		return true, s.note(watchlist.Erasure{Record: string(id), Reason: erase.Reason})
	}
	result, err := s.erase(&erase)
	return slices.ContainsFunc(result.Items, func(item command.Result) bool { return item.Code == command.OK }), err
}

func (s *step) judgeAccount(r *watchlist.ReturnedDecision) (standing, error) {
	u, found, err := optional(registry.Users.Get(s.tx, watchlist.UserID(r.Decision.Subject)))
	if !found || u.Disabled == r.Decision.Revokes {
		return inForce, err
	}
	return lost, err
}

// repeatDisabling only takes access away. A post's word enables nobody.
func (s *step) repeatDisabling(r *watchlist.ReturnedDecision) (bool, error) {
	u, err := registry.Users.Get(s.tx, watchlist.UserID(r.Decision.Subject))
	if err != nil || !r.Decision.Revokes {
		return false, err
	}
	u.Disabled = true
	result, err := s.userPut(u, false)
	return result.Code == command.OK, err
}

func (s *step) judgeKey(r *watchlist.ReturnedDecision) (standing, error) {
	key, found, err := optional(registry.APIKeys.Get(s.tx, watchlist.KeyID(r.Decision.Subject)))
	if !found || key.Revoked {
		return inForce, err
	}
	return lost, err
}

func (s *step) repeatRevocation(r *watchlist.ReturnedDecision) (bool, error) {
	key, err := registry.APIKeys.Get(s.tx, watchlist.KeyID(r.Decision.Subject))
	if err != nil {
		return false, err
	}
	key.Revoked = true
	result, err := s.apiKeyPut(key)
	return result.Code == command.OK, err
}
