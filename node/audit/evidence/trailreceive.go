package evidence

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

const (
	// An edge post's copies may take firstAllowance bytes, and dailyAllowance more for each day since it joined. A large airport
	// writes 4 MB a day.
	firstAllowance = 1 << 30
	dailyAllowance = 32 << 20
	// maxBranches bounds the copies of one machine.
	maxBranches = 32
	// minRetention is less than the shortest time for which a node may keep its events.
	minRetention = 180 * 24 * time.Hour
)

var errNoRoom = errors.New("no room for more audit events of this machine: check the free disk space, and why it logs so much")

// delivery is a batch with its origin. Members send it to each other; an edge post cannot name a source.
type delivery struct {
	Source watchlist.NodeID `cbor:"1,keyasint"`
	// Branch is "" if the batch comes from the log itself, and not from a copy.
	Branch string     `cbor:"2,keyasint,omitempty"`
	Batch  TrailBatch `cbor:"3,keyasint"`
	// CurrentAt is as in Service.FindCurrentAt.
	CurrentAt int64 `cbor:"4,keyasint,omitempty"`
}

// sourceState is what a receiver remembers of one machine.
type sourceState struct {
	receiving sync.Mutex
	currentAt atomic.Int64
}

func (s *Trails) findSource(id watchlist.NodeID) *sourceState {
	state, _ := s.sources.LoadOrStore(id, &sourceState{})
	return state.(*sourceState)
}

// FindCurrentAt returns when an edge post last had sent all its events, in Unix milliseconds, or 0 if this node has not heard that.
func (s *Trails) FindCurrentAt(source watchlist.NodeID) int64 {
	return s.findSource(source).currentAt.Load()
}

// ReceiveFromPost stores a batch of an edge post, which the caller has authenticated.
func (s *Trails) ReceiveFromPost(ctx context.Context, post *watchlist.EdgePost, b TrailBatch) (TrailReceipt, error) {
	if post.JoinedAt == 0 || post.RemovedAt > 0 || post.Stolen {
		return TrailReceipt{}, errors.New("the post is not in service")
	}
	d := delivery{Source: watchlist.NodeID(post.Feed), Batch: b, CurrentAt: s.Now().UnixMilli()}
	if b.Repair != nil {
		answer, err := s.serveRepair(ctx, repairRequest{d.Source, *b.Repair})
		return TrailReceipt{Repair: answer, Gaps: s.listHoldings(&d).markGaps()}, err
	}
	var size int64
	for _, c := range s.List() {
		if c.Source == d.Source {
			size += c.Size()
		}
	}
	// No post takes more than it leaves to the others.
	days := max(0, s.Now().Sub(time.UnixMilli(post.JoinedAt))/(24*time.Hour))
	if size > min(firstAllowance+int64(days)*dailyAllowance, s.SpareBytes()) {
		return TrailReceipt{}, errNoRoom
	}
	if b.IsOldest && b.First > 1 && !s.CatchUp(ctx) {
		return TrailReceipt{}, errors.New("the other nodes may hold the post's earlier events")
	}
	defer wait.Wake(s.news)
	receipt, err := s.receive(ctx, d)
	receipt.Gaps = s.listHoldings(&delivery{Source: d.Source}).markGaps()
	return receipt, err
}

func (s *Trails) receive(ctx context.Context, d delivery) (TrailReceipt, error) {
	b := &d.Batch
	if len(b.Prev) != sha256.Size || b.Context >= b.First || b.Context > maxContext || b.First >= 1<<62 {
		return TrailReceipt{}, ErrMalformed
	}
	state := s.findSource(d.Source)
	state.receiving.Lock()
	defer state.receiving.Unlock()
	r, err := s.placeBatch(ctx, &d)
	if r.IsTaken && b.Rest == 0 && !b.IsAdvance {
		state.currentAt.Store(max(state.currentAt.Load(), d.CurrentAt))
	}
	return r, err
}

// holdings are the logs of one machine that this node has.
type holdings []*audit.Log

func (s *Trails) listHoldings(d *delivery) (held holdings) {
	held = watchlist.Map(s.listOf(d.Source, d.Batch.IsAdvance), func(c *TrailCopy) *audit.Log { return c.Log })
	for _, own := range s.Own {
		if own.Node == d.Source {
			held = append(held, own.Log)
		}
	}
	return held
}

func (h holdings) find(seq uint64, hash []byte) *audit.Log {
	return watchlist.FindOrZero(h, func(l *audit.Log) bool { return l.Holds(seq, hash) })
}

// listMarks names the end of each log and ever fewer places before it, so that a sender whose end differs repeats little.
func (h holdings) listMarks() (marks []Mark) {
	for _, l := range h {
		first, count := l.First(), l.Count()
		for back, isLast := uint64(0), false; !isLast; back = max(8, 8*back) {
			seq := count - min(back, count+1-first)
			isLast = seq < first
			if hash, err := l.ReadHash(seq); err == nil {
				marks = append(marks, Mark{seq, hash[:shortHash]})
			}
		}
	}
	return marks
}

// placeBatch stores the events that this node lacks, or says what it holds.
func (s *Trails) placeBatch(ctx context.Context, d *delivery) (TrailReceipt, error) {
	b, held := &d.Batch, s.listHoldings(d)
	anchor := held.find(b.First-1, b.Prev)
	mayBegin := b.IsOldest && b.Context == 0 && len(b.Events) > 0
	lacksPlace := anchor == nil && !mayBegin
	lacksContext := anchor != nil && b.First-b.Context < anchor.First()
	if lacksPlace || lacksContext {
		return TrailReceipt{Marks: held.listMarks()}, nil
	}
	if len(b.Events) == 0 {
		return TrailReceipt{IsTaken: true}, nil
	}
	dictionary, isUsable, err := b.readDictionary(anchor)
	if !isUsable {
		return TrailReceipt{Marks: held.listMarks()}, err
	}
	events, err := b.unpack(dictionary)
	if err != nil {
		return TrailReceipt{}, err
	}
	known := sort.Search(len(events), func(i int) bool { return held.find(b.First+uint64(i), audit.HashEvent(events[i])) == nil })
	if known == len(events) {
		return TrailReceipt{IsTaken: true, Marks: held.listMarks()}, nil
	}
	if s.SpareBytes() <= 0 {
		return TrailReceipt{}, errNoRoom
	}
	return s.storeEvents(ctx, d, b.First+uint64(known), events[known:])
}

// storeEvents appends events to the copy that they continue, or begins another.
func (s *Trails) storeEvents(ctx context.Context, d *delivery, seq uint64, events [][]byte) (TrailReceipt, error) {
	first, err := (&audit.Proved{Event: events[0], Seq: seq}).Open()
	if err != nil {
		return TrailReceipt{}, ErrMalformed
	}
	if err := s.reportSentGap(ctx, d.Source, seq, events); err != nil {
		return TrailReceipt{}, err
	}
	copies := s.listOf(d.Source, d.Batch.IsAdvance)
	for _, c := range copies {
		if c.Count() == seq-1 && c.Holds(seq-1, first.Prev) {
			return extendCopy(c, events)
		}
	}
	c := &TrailCopy{Source: d.Source, Branch: d.Branch}
	isWhole := d.Batch.IsOldest && d.Batch.First == seq
	isNewBranch := d.Branch == "" || !isWhole
	if isNewBranch {
		c.Branch = hex.EncodeToString(audit.HashEvent(events[0])[:shortHash])
		if d.Batch.IsAdvance {
			c.Branch = advancePrefix + c.Branch
		}
	}
	same := slices.IndexFunc(copies, func(other *TrailCopy) bool { return other.Branch == c.Branch })
	switch {
	case same >= 0 && seq+uint64(len(events))+d.Batch.Rest <= copies[same].First():
		return TrailReceipt{IsExpired: true}, nil
	case same >= 0 && seq > copies[same].Count() && s.mayHaveExpired(copies[same].ReadTime(copies[same].Count())):
		err = s.remove(copies[same]) // This node was away for so long that the others have deleted what follows its copy.
	case same >= 0 || len(copies) >= maxBranches:
		err = errNoRoom
	case c.IsAdvance() && d.Branch != "" && d.Batch.Rest == 0 && s.holdsOriginals(d.Source, seq, events):
		return TrailReceipt{IsExpired: true}, nil
	case len(copies) > 0 && !c.IsAdvance() && isNewBranch:
		err = s.reportBreak(ctx, c, &first, isWhole)
	}
	if err == nil {
		err = s.create(c, &first)
	}
	if err != nil {
		return TrailReceipt{}, err
	}
	return extendCopy(c, events)
}

func extendCopy(c *TrailCopy, events [][]byte) (TrailReceipt, error) {
	err := c.Extend(events)
	return TrailReceipt{IsTaken: err == nil}, err
}

func (s *Trails) mayHaveExpired(at int64) bool {
	return s.Now().Sub(time.UnixMilli(at)) > minRetention
}

// reportBreak opens an incident for events that continue no copy. They are taken only afterwards, so that no incident is lost.
func (s *Trails) reportBreak(ctx context.Context, c *TrailCopy, first *watchlist.AuditEvent, isWhole bool) error {
	what := fmt.Sprintf("From event %d on, its audit log is not the one that it had sent", first.Seq)
	switch isGap := isWhole && first.Seq > 1; {
	case isRestore(first) && c.Post() != "":
		return nil // Files for a court name the time that the restore has lost.
	case isGap && c.Post() == "" && s.mayHaveExpired(first.Time):
		return nil // A member has deleted old events while this node still copied them from another.
	case isGap:
		what = fmt.Sprintf("Its audit log goes on with event %d, and events before that never arrived", first.Seq)
	}
	return s.openIncident(ctx, c, what)
}

// reportSentGap opens an incident if events hold placeholders. It does not rely on their sender to report its own loss.
func (s *Trails) reportSentGap(ctx context.Context, source watchlist.NodeID, seq uint64, events [][]byte) error {
	i := slices.IndexFunc(events, audit.IsPlaceholder)
	if i < 0 {
		return nil
	}
	first := seq + uint64(i)
	text := fmt.Sprintf("Its audit log has a gap from event %d on. Later events are kept. Check its disk, and who could reach it.", first)
	return s.noteIncident(ctx, source, fmt.Sprint("gap-", first), text)
}

func (s *Trails) openIncident(ctx context.Context, c *TrailCopy, what string) error {
	const advice = ". Both parts are kept. Find out who has replaced the machine's disk, its data folder or its audit folder."
	return s.noteIncident(ctx, c.Source, c.Branch, what+advice)
}

// noteIncident adds a text to the incident about a machine's log, once for each id.
func (s *Trails) noteIncident(ctx context.Context, source watchlist.NodeID, id, text string) error {
	name := s.nameMachine(source)
	s.Log.Error("AN AUDIT LOG HAS A GAP OR WAS REWRITTEN", "event", "audit_changed", "machine", name, "detail", text)
	return s.OpenCase(ctx, watchlist.Case{
		Kind: watchlist.CaseIncident, Title: name + ": the audit log has a gap or was rewritten", Watch: "audit_trail:" + string(source),
		KnownAt: s.Now().UnixMilli(), Steps: []watchlist.CaseStep{{ID: id, Act: watchlist.CaseNote, Text: text}},
	})
}

func (s *Trails) nameMachine(source watchlist.NodeID) string {
	if post := feed.ID(source).Post(); post != "" {
		return post
	}
	return s.NameMember(source)
}
