package evidence

import (
	"context"
	"slices"

	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// One node reports at most maxJournal events of about maxJournalBytes in all, which is less than maxLongReply.
	maxJournal      = 2000
	maxJournalBytes = 8 << 20
)

// JournalQuery selects the audit events of a period. Entry, Account and Post narrow the selection unless they are
// empty.
type JournalQuery struct {
	// From is included and Until is excluded. Both are Unix milliseconds.
	From  int64 `json:"from" cbor:"1,keyasint"`
	Until int64 `json:"until" cbor:"2,keyasint"`
	// Entry selects events in which this entry was found, shown, read or changed.
	Entry watchlist.EntryID `json:"entry,omitempty" cbor:"3,keyasint,omitempty"`
	// Account is the id of the account that acted, and Post the place.
	Account string `json:"account,omitempty" cbor:"4,keyasint,omitempty"`
	Post    string `json:"post,omitempty" cbor:"5,keyasint,omitempty"`
}

func (q *JournalQuery) matches(e *watchlist.AuditEvent) bool {
	return e.Time >= q.From && e.Time < q.Until &&
		(q.Account == "" || e.Principal == q.Account) &&
		(q.Post == "" || watchlist.SameOffice(e.Post, q.Post)) &&
		(q.Entry == "" || Concerns(e, q.Entry) || audit.IsListExport(e))
}

// Concerns reports whether an event found, showed, read, changed or named an entry, even if the entry was hidden from
// the user.
func Concerns(e *watchlist.AuditEvent, id watchlist.EntryID) bool {
	return slices.Contains(e.Entries, id) || slices.Contains(e.Suppressed, id) || slices.Contains(e.Named, id) ||
		slices.ContainsFunc(e.Findings, func(f watchlist.Finding) bool { return f.Encounter.Entry == id })
}

// trim reduces an event to the entry asked for or, without one, removes whatever would reveal a discreet check. It
// reports whether to mark the event as an excerpt. Every search is marked, and without an entry every event, so the
// mark reveals nothing.
func (q *JournalQuery) trim(e *watchlist.AuditEvent, discreet func(watchlist.EntryID) bool) bool {
	other := discreet
	if q.Entry != "" {
		other = func(id watchlist.EntryID) bool { return id != q.Entry }
	} else {
		e.Findings, e.Suppressed = nil, nil
	}
	count := func() int {
		return len(e.Entries) + len(e.Findings) + len(e.Limited) + len(e.Suppressed) + len(e.Named) + len(e.Reports)
	}
	before := count()
	e.Entries = slices.DeleteFunc(e.Entries, other)
	e.Suppressed = slices.DeleteFunc(e.Suppressed, other)
	e.Named = slices.DeleteFunc(e.Named, other)
	e.Findings = slices.DeleteFunc(e.Findings, func(f watchlist.Finding) bool { return other(f.Encounter.Entry) })
	lifecycle.TrimFaceScores(e)
	e.Limited = slices.DeleteFunc(e.Limited, func(l watchlist.Limited) bool { return other(l.Entry) })
	if q.Entry != "" {
		e.Reports = nil
	}
	return q.Entry == "" || e.Kind == watchlist.AuditSearch || before != count()
}

// isDiscreet reports whether an entry asks for a discreet check.
func (s *Service) isDiscreet(id watchlist.EntryID) bool {
	e, err := s.Cluster.Registry().Entry(id)
	return err == nil && e.Action == watchlist.ActionDiscreetCheck
}

// Journal asks every member for the events of a period. Ask for months, not years.
func (s *Service) Journal(ctx context.Context, q JournalQuery) ([]NodeEvidence, error) {
	return s.searchAll(ctx, pathJournal, q, s.makeJournalInquiry(q))
}

func (s *Service) answerJournal(ctx context.Context, q JournalQuery) (NodeEvidence, error) {
	return s.searchHeld(ctx, s.makeJournalInquiry(q))
}

// listLookups returns what to take from the log of an edge post, or of a member if post is "".
func listLookups(q JournalQuery, post string) []lookup {
	if owner, account := watchlist.SplitAccount(q.Account); post != "" && owner == post {
		q.Account = account
	}
	if post != "" && watchlist.SameOffice(q.Post, post) {
		q.Post = ""
	}
	var terms []audit.Term
	switch {
	case q.Entry != "":
		terms = append(terms, audit.ByEntry(q.Entry), audit.ByListExport())
	case q.Account != "":
		terms = append(terms, audit.ByAccount(q.Account))
	case q.Post != "":
		terms = append(terms, audit.ByPost(q.Post))
	}
	return []lookup{{terms, q.matches, maxJournal}}
}

func (s *Service) makeJournalInquiry(q JournalQuery) inquiry {
	return inquiry{
		from: q.From, until: q.Until, entry: q.Entry, isJournal: true,
		lookups: func(post string) []lookup { return listLookups(q, post) },
		trim:    func(e *watchlist.AuditEvent) bool { return q.trim(e, s.isDiscreet) },
	}
}
