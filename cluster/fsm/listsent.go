package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// putSent stores what senders have last sent.
func (s *step) putSent(c command.SentPut) (command.Result, error) {
	for _, sent := range c.Versions {
		isAllowed, err := s.mayNoteSent(sent)
		if err == nil && isAllowed {
			err = registry.SentVersions.Put(s.tx, sent)
		}
		if err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}

// mayNoteSent reports whether a version is about a stored revision of an item of the sender's service.
func (s *step) mayNoteSent(sent watchlist.SentVersion) (bool, error) {
	if !sent.Item.Valid() || sent.Sender != "" && !sent.Sender.Valid() {
		return false, nil
	}
	var owner watchlist.Origin
	var revision uint64
	if sent.Entry != nil {
		e, found, err := optional(s.tx.Entry(sent.Item))
		if !found {
			return false, err
		}
		owner, revision = e.Origin, e.Revision
	} else {
		r, found, err := optional(s.tx.Report(watchlist.ReportID(sent.Item)))
		if !found {
			return false, err
		}
		owner, revision = r.Origin, r.Revision
	}
	isForeign, err := s.foreign(owner)
	return !isForeign && owner.Country == s.setup.origin.Country && sent.Revision <= revision, err
}

// noteUnsentReport notes that a person has made a report, so that no register takes its values for its own.
func (s *step) noteUnsentReport(r *watchlist.ReportedDocument) error {
	if s.reader < command.RegistersLevel {
		return nil
	}
	first := r.Clone()
	first.ID = ""
	return registry.SentVersions.Put(s.tx, watchlist.SentVersion{Item: watchlist.EntryID(r.ID), Revision: 1, Report: first})
}

// undoSentReport forgets what an undone batch has sent of a report. If the batch made the report, it notes that nobody has found the
// document, so that a later import may report it again.
func (s *step) undoSentReport(u registry.ReportUndo) error {
	id := watchlist.EntryID(u.Report)
	switch {
	case !s.hasReversals():
		return nil
	case u.Prior == nil:
		return registry.SentVersions.Put(s.tx, watchlist.SentVersion{Item: id, Revision: u.Revision + 1})
	}
	return s.tx.DropSentVersions(id, u.Prior.Revision+1)
}
