package evidence

import (
	"cmp"
	"context"
	"slices"

	"vigie/watchlist"
)

// maxCopied bounds the events of a journal from all copies together.
const maxCopied = 2 * maxJournal

// CopyNote marks an excerpt from the copy of another machine's log.
type CopyNote struct {
	// Post names the edge post that has sent the events, or is "" for a member.
	Post string `json:"edge_post,omitempty"`
	// Until is the time in Unix milliseconds after which the machine may have logged more. It is 0 for a linked edge post, which owes
	// at most its last minute.
	Until int64 `json:"until,omitempty"`
	// LastEvent is the time of the last event, in the machine's newest copy only.
	LastEvent int64 `json:"last_event,omitempty"`
}

// searchCopies adds to the members' answers what only this node's copies hold. It also names the logs that nobody has.
func (s *Service) searchCopies(ctx context.Context, found []NodeEvidence, q inquiry) ([]NodeEvidence, error) {
	unaided, err := s.addMissing(slices.Clip(found), q.from)
	if err != nil {
		return nil, err
	}
	hasAll := !slices.ContainsFunc(unaided, lacksEvents) || s.Trails.CatchUp(ctx)
	machines, err := s.listMachines()
	if err != nil {
		return nil, err
	}
	var excerpts []*excerpt
	var covered []watchlist.NodeID
	for _, m := range machines {
		at := slices.IndexFunc(found, func(e NodeEvidence) bool { return e.Node == m.id && !e.Missing })
		var answer *NodeEvidence
		if at >= 0 {
			answer = &found[at]
		}
		isAnswered := answer != nil && !lacksEvents(*answer) && len(m.logs) == 1 && m.id != s.Cluster.ID()
		if isAnswered || m.isGoneBefore(q.from) {
			continue
		}
		more, err := s.pickFromMachine(ctx, m, answer, q)
		if err != nil {
			return nil, err
		}
		excerpts = append(excerpts, more...)
		until, isCurrent := s.findEnd(m, hasAll)
		if len(m.logs) > 0 && answer == nil && !isCurrent {
			more[len(m.logs)-1].noteEnd(m, max(until, 1))
		}
		if len(m.logs) > 0 || isCurrent {
			covered = append(covered, m.id)
		}
	}
	found = slices.DeleteFunc(unaided, func(e NodeEvidence) bool { return e.Missing && slices.Contains(covered, e.Node) })
	proved, err := s.proveCopies(ctx, excerpts)
	return append(found, proved...), err
}

func (m *machine) isPost() bool { return m.post != nil }

func (m *machine) isGoneBefore(at int64) bool { return m.goneAt > 0 && m.goneAt < at }

func lacksEvents(e NodeEvidence) bool { return e.Missing || e.Damaged || e.Anew }

// pickFromMachine chooses from a machine's logs and then from its advances. It gives no event that the machine's own answer, which
// may be nil, or an earlier copy has.
func (s *Service) pickFromMachine(ctx context.Context, m *machine, answer *NodeEvidence, q inquiry) (out []*excerpt, _ error) {
	isGiven := map[act]bool{}
	for _, proved := range cmp.Or(answer, &NodeEvidence{}).Events {
		if e, err := proved.Open(); err == nil {
			isGiven[describeAct(&e)] = true
		}
	}
	for i, log := range slices.Concat(m.logs, m.advances) {
		x, err := s.beginExcerpt(log, q)
		if err != nil {
			return nil, err
		}
		x.KeptBy, x.Name, x.Copy = s.Cluster.ID(), m.name, &CopyNote{Post: log.post}
		if i == len(m.logs)-1 {
			x.Copy.LastEvent = log.copy.ReadTime(log.Count())
		}
		x.first = max(x.first, log.First())
		if x.last == x.ledger.lastEnd().seq {
			x.last = log.Count() // These events get their checkpoint if one of them is picked.
		}
		switch {
		case i >= len(m.logs):
			x.first, x.last = log.First(), log.Count()
		case i > 0:
			x.noteBreak(m.logs[i-1])
		case log.First() > 1 && answer == nil:
			x.Dropped = x.Dropped || log.copy.ReadTime(0) > q.from
		}
		x.pickEvents(ctx)
		x.picks = slices.DeleteFunc(x.picks, func(p *pick) bool { return isGiven[p.act] })
		for _, p := range x.picks {
			isGiven[p.act] = true
		}
		replacesAnswer := answer == nil && i < len(m.logs)
		if replacesAnswer || len(x.picks) > 0 {
			out = append(out, x)
		}
	}
	return out, nil
}

// noteBreak notes that events between the copy before and this one may be lost, if that is within the period.
func (x *excerpt) noteBreak(before heldLog) {
	x.Dropped = false
	from, until := before.copy.ReadTime(before.Count()), x.log.copy.ReadTime(0)
	switch {
	case until < x.from:
	case x.until > 0 && x.until < min(from, until):
	case x.log.copy.BeginsWithRestore():
		x.LostFrom, x.LostUntil = from, until
	default:
		x.Anew = true
	}
}

// noteEnd notes where the copies of a machine end. For a hit, the maker of the file judges whether that is a gap.
func (x *excerpt) noteEnd(m *machine, until int64) {
	x.Copy.Until = until
	switch {
	case x.until > 0 && x.until <= until:
	case m.isLost:
		x.LostFrom, x.LostUntil = until, m.goneAt
	case x.isJournal:
		x.Until = until
	}
}

// findShare returns how many events each copy may give to a journal.
func findShare(excerpts []*excerpt) int {
	for share := maxJournal; ; share -= share/8 + 1 {
		sum := watchlist.Sum(excerpts, func(x *excerpt) int { return min(len(x.picks), share) })
		if sum <= maxCopied {
			return share
		}
	}
}

func (s *Service) proveCopies(ctx context.Context, excerpts []*excerpt) (out []NodeEvidence, _ error) {
	share := findShare(excerpts)
	writing, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	if len(excerpts) > 0 && !s.hasQuorum(ctx) {
		cancel()
	}
	for _, x := range excerpts {
		slices.SortFunc(x.picks, func(a, b *pick) int { return cmp.Compare(b.Seq, a.Seq) })
		if x.isJournal && len(x.picks) > share {
			x.picks, x.Cut = x.picks[:share], true
		}
		if err := s.coverPicks(writing, x); err != nil {
			return nil, err
		}
	}
	for _, x := range excerpts {
		if err := s.proveExcerpt(ctx, x, min(share, maxCopied/len(excerpts))); err != nil {
			return nil, err
		}
		e, err := s.signEvidence(x.NodeEvidence)
		if err == nil {
			err = s.addCheckpoints(ctx, &e)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, e)
	}
	return out, nil
}

func (s *Service) hasQuorum(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	return s.Cluster.Linearizable(ctx) == nil
}

// coverPicks replicates checkpoints for the picked events, and ends the excerpt with the last event that this node can prove.
func (s *Service) coverPicks(ctx context.Context, x *excerpt) (err error) {
	var newest uint64
	for _, p := range x.picks {
		newest = max(newest, slices.Max(append([]uint64{p.Seq}, p.repeats...)))
	}
	if newest > x.ledger.lastEnd().seq {
		if _, err := s.checkpointLog(ctx, x.log, true); err != nil {
			s.Log.Warn("the last events of a copied audit log cannot be proved yet", "log", string(x.Node), "error", err)
		}
		if x.ledger, err = s.readLedger(x.Node); err != nil {
			return err
		}
	}
	g := &x.ledger
	g.ends = g.ends[:g.findNumber(x.log.Count()+1)-g.number]
	x.last = min(x.last, g.lastEnd().seq)
	if newest > x.last {
		x.Until = max(g.lastEnd().time, x.log.copy.ReadTime(0), 1)
	}
	return nil
}
