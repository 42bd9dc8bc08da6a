package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxJournaledEndings is how many endings of one import go into the journal, which every edge post copies. It is part of the replicated
// behaviour.
const maxJournaledEndings = 2000

// nodeActor is the actor of the commands that no person has asked for.
const nodeActor = "node"

// hasRestores reports whether the rules of feature level 14 hold.
func (s *step) hasRestores() bool { return s.reader >= command.RestoresLevel }

// journal notes a decision, so that the edge posts can return it after a restore. Without posts nobody could. Unless the decision
// names its author and time, they are this command's.
func (s *step) journal(d watchlist.Decision) error {
	hasPosts := slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return f.ID.Post() != "" && !f.Ended })
	if !s.hasRestores() || !hasPosts {
		return nil
	}
	d.By, d.At = cmp.Or(d.By, s.env.Actor), cmp.Or(d.At, s.now)
	return s.putJournaled(d)
}

func (s *step) putJournaled(d watchlist.Decision) error {
	if err := s.queue(d.At+watchlist.KeepJournal, registry.DueJournal, []byte(d.Key())); err != nil {
		return err
	}
	return registry.Journal.Put(s.tx, d)
}

func (s *step) expireJournaled(key string) error {
	d, err := registry.Journal.GetOrZero(s.tx, key)
	if err != nil || d.At+watchlist.KeepJournal > s.now {
		return err // A later decision has a line of its own.
	}
	return registry.Journal.Drop(s.tx, key)
}

// journalEnding notes that an entry was withdrawn. batch is its import, or nil.
func (s *step) journalEnding(e *watchlist.Entry, batch *watchlist.Batch) error {
	if !s.hasRestores() || e.Status != watchlist.StatusWithdrawn {
		return nil
	}
	if batch != nil {
		if batch.Ended++; batch.Ended > maxJournaledEndings {
			return nil
		}
	}
	return s.journal(watchlist.Decision{Topic: watchlist.TopicEnding, Subject: string(e.ID), Entry: e.ID, End: e.End})
}

// forgetEnding takes the ending of an entry that is listed again out of the journal.
func (s *step) forgetEnding(e, old *watchlist.Entry) error {
	if !s.hasRestores() || old == nil || old.Status != watchlist.StatusWithdrawn || e.Status == watchlist.StatusWithdrawn {
		return nil
	}
	d := watchlist.Decision{Topic: watchlist.TopicEnding, Subject: string(e.ID)}
	return registry.Journal.Drop(s.tx, d.Key())
}

func (s *step) journalClearance(c *watchlist.Clearance, revokes bool) error {
	return s.journal(watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication), Entry: c.Entry, Revokes: revokes})
}

// journalErasure leaves out what the node erases by itself, since a restored node does that again.
func (s *step) journalErasure(id string) error {
	if s.env.Actor == nodeActor {
		return nil
	}
	return s.journal(watchlist.Decision{Topic: watchlist.TopicErasure, Subject: id, Entry: watchlist.EntryID(id)})
}

// journalPartnerDecision leaves out a review and an approval. If those are lost, their task comes back.
func (s *step) journalPartnerDecision(c command.PartnerDecide, entry watchlist.EntryID) error {
	if c.Decision == watchlist.DecisionReview || c.Decision == watchlist.DecisionSend {
		return nil
	}
	return s.journal(watchlist.Decision{
		Topic: watchlist.TopicPartner, Subject: string(c.Item), Entry: entry, Kind: c.Decision, Reference: c.Reference,
	})
}
