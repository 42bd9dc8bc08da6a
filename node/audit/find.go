package audit

import (
	"bytes"
	"cmp"
	"context"
	"iter"
	"os"
	"slices"

	"vigie/watchlist"
)

// posting is an event that the index names. If it repeats another, original is that one's number, and time is its own time.
type posting struct {
	seq, original uint64
	time          int64
}

// Find yields the events from first to last that may have one of the terms, or all without a term, the newest first. It yields an
// error for each damaged part, with Gap set for a gap, and goes on, and ends with the error of ctx.
//
// The events serve to choose from, and must not be changed. One that repeats a long list has the chain hash and list stamp of the
// event that it repeats; Read and Prove give it exactly.
func (l *Log) Find(ctx context.Context, first, last uint64, terms ...Term) iter.Seq2[*watchlist.AuditEvent, error] {
	return func(yield func(*watchlist.AuditEvent, error) bool) {
		f := finder{log: l, terms: terms, yield: yield}
		parts := l.Parts()
		for i, p := range slices.Backward(parts) {
			from, to := max(first, p.First), min(last, p.Last)
			if from > to {
				continue
			}
			if ctx.Err() != nil {
				yield(nil, ctx.Err())
				return
			}
			found, err := f.lookUpPart(p, i < len(parts)-1)
			if err != nil && !yield(nil, err) {
				return
			}
			found = slices.DeleteFunc(found, func(x posting) bool { return x.seq < from || x.seq > to })
			if !f.yieldEvents(found) {
				return
			}
			for _, g := range l.Gaps() {
				if g.First <= to && g.Last >= from && !yield(nil, g.makeError(p.First, 0)) {
					return
				}
			}
		}
	}
}

// ListEntryEvents returns at most limit events that have an entry among their Entries, from the event last backwards. A gap comes
// as its first placeholder.
func (l *Log) ListEntryEvents(ctx context.Context, id watchlist.EntryID, last uint64, limit int) (out []watchlist.AuditEvent, _ error) {
	var seqs []uint64
	for e, err := range l.Find(ctx, 1, last, ByEntry(id)) {
		if len(seqs) >= limit {
			break
		}
		if err != nil && FindGap(err) == nil {
			return nil, err
		}
		if err == nil && slices.Contains(e.Entries, id) {
			seqs = append(seqs, e.Seq)
		}
	}
	for _, g := range l.Gaps() {
		if g.First <= last {
			seqs = append(seqs, g.First)
		}
	}
	slices.Sort(seqs)
	for _, seq := range slices.Backward(seqs) {
		exact, err := l.Read(seq, 1)
		if err != nil || len(out) >= limit || seq < l.First() { // The event may have expired meanwhile.
			return out, err
		}
		out = append(out, exact...)
	}
	return out, nil
}

// finder is one call of Find.
type finder struct {
	log   *Log
	terms []Term
	yield func(*watchlist.AuditEvent, error) bool
	// later is the run that was looked at last.
	later *run
}

// lookUpPart returns a segment's postings, the newest first. With an error it names every event, so that the sound ones are found.
func (f *finder) lookUpPart(p Part, isClosed bool) (found []posting, err error) {
	if len(f.terms) > 0 {
		if found, err = f.lookUpRuns(p, isClosed); err == nil {
			slices.SortFunc(found, func(a, b posting) int { return cmp.Compare(b.seq, a.seq) })
			return found, nil
		}
	}
	f.later = nil
	for seq := p.Last; seq >= p.First; seq-- {
		found = append(found, posting{seq: seq})
	}
	return found, err
}

func (f *finder) lookUpRuns(p Part, isClosed bool) (found []posting, _ error) {
	l := f.log
	l.index.mu.Lock()
	defer l.index.mu.Unlock()
	runs, _, _ := l.updateRuns(p, isClosed) // What could not be saved is indexed in memory.
	next := p.First
	if len(runs) > 0 {
		next = runs[len(runs)-1].Last + 1
	}
	if next <= p.Last {
		rest, err := l.buildRun(next, p.Last)
		if err != nil {
			return nil, err
		}
		runs = append(runs, rest)
	}
	for _, r := range slices.Backward(runs) {
		if f.later != nil && !bytes.Equal(f.later.Prev, r.Head) && !r.HasGap && !f.later.HasGap {
			return nil, &CorruptError{Segment: segmentName(p.First), Seq: r.Last + 1, Reason: errUnchained.Error()}
		}
		f.later = r
		more, err := f.lookUpRun(r)
		if err != nil { // The file is damaged or gone.
			l.removeRuns(r.First, r.First)
			if r, err = l.buildRun(r.First, r.Last); err == nil {
				more, err = f.lookUpRun(r)
			}
		}
		if err != nil {
			return nil, err
		}
		found = append(found, more...)
	}
	return found, nil
}

func (f *finder) lookUpRun(r *run) (found []posting, err error) {
	if !slices.ContainsFunc(f.terms, r.mayHave) {
		return nil, nil
	}
	var file *os.File
	if r.postings == nil {
		if file, err = os.Open(f.log.makeIndexPath(r.First, r.Last, runSuffix)); err != nil {
			return nil, err
		}
		defer file.Close()
	}
	var all []uint64
	for _, term := range f.terms {
		values, err := r.readValues(file, f.log.opt.Sealer, term)
		if err != nil {
			return nil, err
		}
		all = append(all, values...)
	}
	if len(all) == 0 {
		return nil, nil
	}
	slices.Sort(all)
	all = slices.Compact(all)
	found = watchlist.Map(all, func(nth uint64) posting { return posting{seq: r.First + nth} })
	repeats, err := r.readValues(file, f.log.opt.Sealer, termRepeats)
	for repeat := range slices.Chunk(repeats, 3) {
		if _, isFound := slices.BinarySearch(all, repeat[1]); isFound {
			found = append(found, posting{seq: r.First + repeat[0], original: r.First + repeat[1], time: int64(repeat[2])})
		}
	}
	return found, err
}

// yieldEvents reads postings that lie close together in one pass. It reports whether the caller wants more.
func (f *finder) yieldEvents(found []posting) bool {
	for len(found) > 0 {
		count := 1
		for count < len(found) && found[0].seq-found[count].seq < 2*offsetStride {
			count++
		}
		events, err := f.log.readPostings(found[:count])
		if err != nil && !f.yield(nil, err) {
			return false
		}
		for _, e := range events {
			if !f.yield(e, nil) {
				return false
			}
		}
		found = found[count:]
	}
	return true
}

// readPostings returns the events of some postings, as far as they can be read.
func (l *Log) readPostings(list []posting) (events []*watchlist.AuditEvent, err error) {
	read := map[uint64]*watchlist.AuditEvent{}
	first, last := list[0].seq, uint64(0)
	for _, p := range list {
		seq := cmp.Or(p.original, p.seq)
		read[seq] = nil
		first, last = min(first, seq), max(last, seq)
	}
	isWanted := func(seq uint64) bool {
		_, ok := read[seq]
		return ok
	}
	err = l.scan(first, last, isWanted, func(at bookmark, plain []byte) error {
		e, err := decodeEvent(at.seq, plain)
		if err == nil {
			read[at.seq] = &e
		}
		return err
	})
	for _, p := range list {
		e := read[cmp.Or(p.original, p.seq)]
		if e == nil || IsLost(e) {
			continue
		}
		if p.original != 0 {
			e = new(*e)
			e.Seq, e.Time = p.seq, p.time
		}
		events = append(events, e)
	}
	return events, err
}
