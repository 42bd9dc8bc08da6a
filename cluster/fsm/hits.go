package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// day is how long a report waits that could not be taken out of a feed yet, in
// milliseconds.
const day int64 = 24 * 3600 * 1000

// placedReportsReader is the feature level from which a partner's report gets a place in the order that webhooks follow.
const placedReportsReader uint16 = 9

// reportHit tells the owner of a partner's entry what became of it here: each decision,
// and that one is open again. Hit reports are about entries, so none is made on a document.
func (s *step) reportHit(a *watchlist.Adjudication) error {
	to := a.Encounter.Entry.Origin()
	if to == s.setup.origin.Country || len(a.Steps) == 0 || a.Document {
		return nil
	}
	old, err := s.tx.HitReport(a.ID)
	found, err := exists(err)
	if err != nil || found && old.Verdict == a.Status || !found && (a.DecidedAt == 0 || a.Ended != "") {
		return err
	}
	last := a.Steps[len(a.Steps)-1]
	return s.putHit(watchlist.HitReport{
		ID: a.ID, To: to, Revision: old.Revision + 1, Entry: a.Encounter.Entry, Verdict: a.Status, Post: a.Encounter.Post, At: last.At,
		Officer: watchlist.Pseudonym(last.By, to), CreatedAt: s.now, KeepUntil: s.now + watchlist.KeepOpen,
	})
}

// putHit stores a report that is written here and publishes it to its recipient.
func (s *step) putHit(h watchlist.HitReport) error {
	if err := s.tx.PutHitReport(h); err != nil {
		return err
	}
	r := record{hit: &h}
	if err := s.queue(h.KeepUntil, registry.DueFeedEnd, r.dueKey()); err != nil {
		return err
	}
	return s.publish(r)
}

// acknowledge tells a partner that its report was read.
func (s *step) acknowledge(id watchlist.AdjudicationID) (command.Result, error) {
	u, err := s.tx.User(watchlist.UserID(s.env.Actor))
	known, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	if !known || u.Disabled || !u.Role.SecondLine() {
		return refused(command.PeopleOnly)
	}
	h, err := s.tx.HitReport(id)
	found, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	own := s.setup.origin.Country
	switch {
	case !found || id.Origin() == own:
		return refused(command.NotFound)
	case h.AnsweredAt > 0:
		return refused(command.Exists)
	}
	e, err := s.tx.Entry(h.Entry)
	if known, err := exists(err); err != nil {
		return command.Result{}, err
	} else if known {
		if theirs, err := s.foreign(e.Origin); err != nil || theirs {
			return command.Result{Code: command.ForeignOrigin}, err
		}
	}
	h.AnsweredAt, h.AnsweredBy = s.now, s.env.Actor
	if err := s.tx.PutHitReport(h); err != nil {
		return command.Result{}, err
	}
	done := command.Result{Code: command.OK, Entry: h.Entry, Adjudication: id}
	// The partner may have been removed since, and have sent the report anew: what a feed
	// shows at a revision never changes.
	before, err := s.tx.HitReport(id.In(own))
	if found, err := exists(err); err != nil || found && before.Revision >= h.Revision {
		return done, err
	}
	return done, s.putHit(watchlist.HitReport{
		ID: id.In(own), To: id.Origin(), Revision: h.Revision, Entry: h.Entry, At: s.now, Officer: watchlist.Pseudonym(s.env.Actor, id.Origin()),
		Acknowledges: id, CreatedAt: s.now, KeepUntil: s.now + watchlist.KeepOpen,
	})
}

// takeHit stores what a partner reports on an entry of this country, or notes its
// acknowledgment. What concerns neither is left out.
func (s *step) takeHit(h *watchlist.HitReport) error {
	own := s.setup.origin.Country
	if h.Acknowledges == "" {
		if h.Entry.Origin() != own {
			return nil
		}
		old, err := s.tx.HitReport(h.ID)
		if found, err := exists(err); err != nil {
			return err
		} else if found && old.Revision == h.Revision && old.Verdict == h.Verdict && old.At == h.At && old.Officer == h.Officer {
			return nil // seen again; after a loss the partner may say something else at the same revision
		}
		h.To, h.CreatedAt = own, s.now
		if s.reader >= placedReportsReader {
			s.placed++
			h.Index, h.Place = s.index, s.placed
		}
		return s.tx.PutHitReport(*h)
	}
	r, err := s.tx.HitReport(h.Acknowledges)
	found, err := exists(err)
	if err != nil || !found || r.To != h.ID.Origin() || r.ID.Origin() != own || r.Revision != h.Revision || r.AnsweredAt > 0 {
		return err
	}
	r.AnsweredAt, r.AnsweredBy = h.At, h.Officer
	return s.tx.PutHitReport(r)
}

// endHit deletes a report that was written here, once no feed shows it any more.
func (s *step) endHit(h *watchlist.HitReport) error {
	for _, f := range s.feeds {
		if f.Ended || f.Country != h.To {
			continue
		}
		if last, _, _, err := s.lastLeaf(f, string(h.ID)); err != nil || last.Live() {
			if err != nil {
				return err
			}
			return s.queue(s.now+day, registry.DueFeedEnd, record{hit: h}.dueKey())
		}
	}
	return s.tx.DropHitReport(h.ID)
}
