package evidence

import (
	"cmp"
	"slices"

	"vigie/node/audit"
	"vigie/watchlist"
)

// fewRefreshes is up to how many refreshes of one read are given as events, where there is room. More are only counted.
const fewRefreshes = 20

// Refreshes counts the reads that only repeated the event Seq, and are left out. Until is the last one's time in Unix milliseconds.
type Refreshes struct {
	Seq   uint64 `json:"seq" cbor:"1,keyasint"`
	Count int    `json:"count" cbor:"2,keyasint"`
	Until int64  `json:"until" cbor:"3,keyasint"`
}

// screen is one kind of request by one account.
type screen struct {
	account, post, operation, subject string
	query                             watchlist.QueryID
}

// act tells an event from others, whichever copy of a log holds it.
type act struct {
	screen
	time int64
}

func describeAct(e *watchlist.AuditEvent) act {
	return act{screen{e.Principal, e.Post, e.Operation, e.Subject, e.Query}, e.Time}
}

// pick is a chosen event with its refreshes.
type pick struct {
	Refreshes
	act
	// repeats holds the numbers of the refreshes while they are few.
	repeats []uint64
	entries []watchlist.EntryID
	reports []watchlist.ReportID
	// size is about how many bytes the event takes in an answer.
	size int
}

// selection gathers events from the newest to the oldest. A refresh takes no room.
type selection struct {
	// entry is the only entry that the answer shows, or "".
	entry watchlist.EntryID
	limit int
	size  int
	picks map[uint64]*pick
	// open holds the reads that may yet turn out to repeat an older one.
	open map[screen][]*pick
}

func newSelection(entry watchlist.EntryID, limit int) *selection {
	return &selection{entry: entry, limit: limit, picks: map[uint64]*pick{}, open: map[screen][]*pick{}}
}

// add takes an event that is older than all before it, or reports false if there is no room.
func (s *selection) add(e *watchlist.AuditEvent) bool {
	p := &pick{Refreshes: Refreshes{Seq: e.Seq, Until: e.Time}, act: describeAct(e), size: 1500}
	if s.entry == "" {
		p.size += 50 * (len(e.Entries) + len(e.Reports) + len(e.Named) + 10*len(e.Findings))
	}
	if audit.MayBeRefresh(e) {
		s.foldRefreshes(p, e)
	}
	isFull := len(s.picks) >= s.limit || s.size+p.size > maxJournalBytes
	if p.Count == 0 && isFull {
		return false
	}
	s.picks[p.Seq] = p
	s.size += p.size
	return true
}

// foldRefreshes counts on p the reads that followed it shortly and showed nothing more.
func (s *selection) foldRefreshes(p *pick, e *watchlist.AuditEvent) {
	if s.entry == "" {
		p.entries, p.reports = e.Entries, e.Reports
	}
	p.entries = append(p.entries, watchlist.Filter(e.Entries, func(id watchlist.EntryID) bool { return id == s.entry })...)
	open := []*pick{p}
	for _, later := range s.open[p.screen] {
		switch pause := later.time - p.time; {
		case pause < 0 || pause > audit.RefreshWindow.Milliseconds():
			later.entries, later.reports = nil, nil
		case includesAll(p.entries, later.entries) && includesAll(p.reports, later.reports):
			p.Count += later.Count + 1
			p.Until = max(p.Until, later.Until)
			if p.Count <= fewRefreshes {
				p.repeats = slices.Concat(p.repeats, later.repeats, []uint64{later.Seq})
			}
			delete(s.picks, later.Seq)
			s.size -= later.size
		default:
			open = append(open, later)
		}
	}
	s.open[p.screen] = open
}

// includesAll reports whether all has each id at least as often as some. A queue names an entry once for each traveller.
func includesAll[ID comparable](all, some []ID) bool {
	if slices.Equal(all, some) {
		return true
	}
	counts := map[ID]int{}
	for _, id := range all {
		counts[id]++
	}
	for _, id := range some {
		if counts[id]--; counts[id] < 0 {
			return false
		}
	}
	return true
}

// listEvents returns the rising numbers of the events to prove, and the counts of the refreshes that are not among them.
func listEvents(picks []*pick, limit int) (seqs []uint64, counted []Refreshes) {
	slices.SortFunc(picks, func(a, b *pick) int { return cmp.Compare(a.Seq, b.Seq) })
	room, bytes := limit-len(picks), maxJournalBytes
	for _, p := range picks {
		seqs = append(seqs, p.Seq)
		if p.Count <= min(fewRefreshes, room) && p.Count*p.size <= bytes {
			seqs = append(seqs, p.repeats...)
			room -= p.Count
			bytes -= p.Count * p.size
		} else if p.Count > 0 {
			counted = append(counted, p.Refreshes)
		}
	}
	slices.Sort(seqs)
	return seqs, counted
}
