package evidence

import (
	"context"
	"errors"
	"maps"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/audit"
	"vigie/watchlist"
)

// maxSpan is the most checkpoints of one log that a journal lists only to show what was searched. Of more, it has the two ends.
const maxSpan = 32

// inquiry says what to take from a log.
type inquiry struct {
	// from and until bound the period in Unix milliseconds. until is 0 for no end.
	from, until int64
	// entry is the only entry that the answer shows, or "".
	entry watchlist.EntryID
	// lookups takes the name of the edge post whose log is searched, or "".
	lookups func(post string) []lookup
	// trim is passed to audit.Log.Prove.
	trim      func(*watchlist.AuditEvent) bool
	isJournal bool
}

// mayLieIn reports whether a gap may have held events of the period.
func (q *inquiry) mayLieIn(g *audit.Gap) bool {
	return g.Until >= q.from && (q.until == 0 || g.From < q.until)
}

// lookup takes the newest events that have one of the terms and match.
type lookup struct {
	terms   []audit.Term
	matches func(*watchlist.AuditEvent) bool
	limit   int
}

// excerpt is one log's answer while it is made.
type excerpt struct {
	NodeEvidence
	inquiry
	log    heldLog
	ledger ledger
	// first and last are the events that are searched.
	first, last uint64
	picks       []*pick
	// damage is the last failure to read the log.
	damage error
}

// searchLog answers an inquiry from the events of a log that have a checkpoint.
func (s *Service) searchLog(ctx context.Context, log heldLog, q inquiry) (NodeEvidence, error) {
	x, err := s.beginExcerpt(log, q)
	if err != nil {
		return NodeEvidence{}, err
	}
	x.pickEvents(ctx)
	err = s.proveExcerpt(ctx, x, maxJournal)
	return x.NodeEvidence, err
}

// beginExcerpt finds the events of the period, and notes whether the log has lost some of them.
func (s *Service) beginExcerpt(log heldLog, q inquiry) (*excerpt, error) {
	g, err := s.readLedger(log.id)
	if err != nil {
		return nil, err
	}
	x := &excerpt{NodeEvidence: NodeEvidence{Node: log.id}, inquiry: q, log: log, ledger: g}
	x.first, x.last = g.findRange(q.from, q.until)
	if len(g.replaced) > 0 && x.first == g.first {
		oldest, err := log.Read(g.first, 1)
		x.Anew = err != nil || len(oldest) == 0 || oldest[0].Time > q.from
	}
	if kept := log.First(); x.first < kept && kept-1 <= g.lastEnd().seq {
		x.Dropped = true
		x.first = g.ends[g.findNumber(kept-1)-g.number].seq + 1
	}
	return x, nil
}

func (x *excerpt) pickEvents(ctx context.Context) {
	for _, l := range x.lookups(x.log.post) {
		chosen := newSelection(x.entry, l.limit)
		for e, err := range x.log.Find(ctx, x.first, x.last, l.terms...) {
			if gap := audit.FindGap(err); gap != nil && !x.mayLieIn(gap) {
				continue
			}
			if err != nil {
				x.damage = err
			} else if l.matches(e) && !chosen.add(e) {
				x.Cut = true
				break
			}
		}
		x.picks = slices.AppendSeq(x.picks, maps.Values(chosen.picks))
	}
}

// proveExcerpt adds the picked events with their proofs. Refreshes may fill the answer up to limit events.
func (s *Service) proveExcerpt(ctx context.Context, x *excerpt, limit int) error {
	var seqs []uint64
	seqs, x.Refreshes = listEvents(x.picks, limit)
	seqs = slices.DeleteFunc(seqs, func(seq uint64) bool { return seq > x.last })
	for len(seqs) > 0 && ctx.Err() == nil {
		number := x.ledger.findNumber(seqs[0])
		count, _ := slices.BinarySearch(seqs, x.ledger.ends[number-x.ledger.number].seq+1)
		c, err := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(x.Node, number))
		var proved []audit.Proved
		if err == nil {
			proved, err = x.log.Prove(&c, seqs[:count], x.trim)
		}
		x.noteFailure(err)
		x.Events = append(x.Events, proved...)
		seqs = seqs[count:]
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if x.first <= x.last {
		x.noteFailure(s.checkSpan(x))
	}
	if x.Damaged = x.damage != nil; x.Damaged {
		s.Log.Error("a part of an audit log can't be given as evidence; 'vigie audit verify' tells more",
			"event", "audit_unread", "log", string(x.Node), "error", x.damage)
	}
	return nil
}

func (x *excerpt) noteFailure(err error) {
	if errors.Is(err, watchlist.ErrNotFound) {
		x.Dropped = true // The checkpoint was deleted for its age.
	} else if err != nil {
		x.damage = err
	}
}

// checkSpan checks that the chain which was searched ends as the cluster remembers, and notes its checkpoints in a journal.
func (s *Service) checkSpan(x *excerpt) error {
	span := &CheckpointSpan{First: x.ledger.findNumber(x.first), Last: x.ledger.findNumber(x.last)}
	last, err := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(x.Node, span.Last))
	if err != nil {
		return err
	}
	if !x.log.Holds(last.Last, last.Head) {
		return errOtherLog
	}
	if _, err := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(x.Node, span.First)); err != nil || !x.isJournal {
		return err
	}
	if span.Last-span.First < maxSpan {
		x.Read = span
	} else {
		x.Ends = []uint64{span.First, span.Last}
	}
	return nil
}

var errOtherLog = errors.New("the log is not the one that the cluster remembers")
