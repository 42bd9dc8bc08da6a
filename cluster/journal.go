package cluster

import (
	"context"
	"net/http"
	"slices"

	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

const (
	// maxJournal is the most events that one node gives of a time, journalRoom about how many
	// bytes of them: less than maxLongReply.
	maxJournal  = 2000
	journalRoom = 8 << 20
)

// JournalQuery asks what the audit logs say of a time. Entry, Account and Post narrow it
// down, "" is any.
type JournalQuery struct {
	// From is included and Until is not, Unix milliseconds.
	From  int64 `json:"from" cbor:"1,keyasint"`
	Until int64 `json:"until" cbor:"2,keyasint"`
	// Entry was found, shown, read or changed.
	Entry watchlist.EntryID `json:"entry,omitempty" cbor:"3,keyasint,omitempty"`
	// Account is the id of whoever acted, Post where that was.
	Account string `json:"account,omitempty" cbor:"4,keyasint,omitempty"`
	Post    string `json:"post,omitempty" cbor:"5,keyasint,omitempty"`
}

func (q *JournalQuery) picks(e *watchlist.AuditEvent) bool {
	return e.Time >= q.From && e.Time < q.Until &&
		(q.Account == "" || e.Principal == q.Account) &&
		(q.Post == "" || e.Post == q.Post) &&
		(q.Entry == "" || concerns(e, q.Entry))
}

// concerns reports whether an entry was found, shown, read, changed or told of, also when it
// was kept from whoever asked.
func concerns(e *watchlist.AuditEvent, id watchlist.EntryID) bool {
	return slices.Contains(e.Entries, id) || slices.Contains(e.Suppressed, id) || slices.Contains(e.Named, id) ||
		slices.ContainsFunc(e.Findings, func(f watchlist.Finding) bool { return f.Encounter.Entry == id })
}

// trim leaves of an event what is about the entry asked for; without one, what tells nobody
// that somebody is to be checked discreetly. As in the file on a hit, every search is an
// excerpt, and without an entry every event, so that being one tells nothing.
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
	e.Entries, e.Suppressed, e.Named = slices.DeleteFunc(e.Entries, other), slices.DeleteFunc(e.Suppressed, other), slices.DeleteFunc(e.Named, other)
	e.Findings = slices.DeleteFunc(e.Findings, func(f watchlist.Finding) bool { return other(f.Encounter.Entry) })
	e.Limited = slices.DeleteFunc(e.Limited, func(l watchlist.Limited) bool { return other(l.Entry) })
	if q.Entry != "" {
		e.Reports = nil
	}
	return q.Entry == "" || e.Kind == watchlist.AuditSearch || before != count()
}

// discreet reports whether an entry asks for a discreet check.
func (n *Node) discreet(id watchlist.EntryID) bool {
	e, err := n.rep.Registry.Entry(id)
	return err == nil && e.Action == watchlist.ActionDiscreetCheck
}

// Journal asks every member what its audit log says of a time. All checkpoints of that time
// come along, so that nobody can leave a part of a log out unseen: ask for months, not years.
func (n *Node) Journal(ctx context.Context, q JournalQuery) ([]NodeEvidence, error) {
	return n.gather(ctx, pathJournal, q, q.From, func() (NodeEvidence, error) { return n.ownJournal(q) })
}

func (n *Node) ownJournal(q JournalQuery) (NodeEvidence, error) {
	given, room, cut := 0, journalRoom, false
	out, err := n.searchLog(q.From, q.Until, func(e *watchlist.AuditEvent) bool {
		if cut || !q.picks(e) {
			return false
		}
		given++
		room -= 1500 // texts and proof, about
		if q.Entry == "" {
			room -= 50 * (len(e.Entries) + len(e.Reports) + len(e.Named) + 10*len(e.Findings))
		}
		cut = given > maxJournal || room < 0
		return !cut
	}, func(e *watchlist.AuditEvent) bool { return q.trim(e, n.discreet) })
	if err != nil {
		return out, err
	}
	out.Cut = cut
	return n.signEvidence(out)
}

func (n *Node) serveJournal(w http.ResponseWriter, r *http.Request) {
	var q JournalQuery
	if err := rpc.ReadRequest(r, &q); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	out, err := n.ownJournal(q)
	rpc.Reply(w, out, err)
}
