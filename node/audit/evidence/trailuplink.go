package evidence

import (
	"context"
	"encoding/base64"
	"slices"
	"sync/atomic"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// TrailHeader carries a batch on an edge post's request for news, and the receipt on the answer.
	TrailHeader = "Vigie-Trail"
	// maxHeader bounds that batch in bytes.
	maxHeader = 4 << 10
	// manyEvents are worth a connection of their own. Fewer wait for the next request for news.
	manyEvents = 32
	// longBacklog is the number of waiting events from which those of hits are sent ahead.
	longBacklog = 512
	// maxMisses is how many requests for news may come back without a receipt before the post asks why.
	maxMisses = 3
	// lingerFor is how long a connection stays open for the events that follow.
	lingerFor = 5 * time.Second
)

// EncodeTrailHeader returns a batch or a receipt as the value of Header.
func EncodeTrailHeader(v any) string {
	b, _ := command.Marshal(v) // Both hold only numbers and bytes.
	return base64.RawURLEncoding.EncodeToString(b)
}

// DecodeTrailHeader reads what EncodeHeader wrote.
func DecodeTrailHeader(text string, v any) error {
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return ErrMalformed
	}
	return transport.Decode(b, v)
}

// Uplink sends an edge post's logs to its home. Call Init first. Send is for one goroutine, and the rest is safe for concurrent use.
type Uplink struct {
	log *audit.Log
	own *cursor
	// cursors holds those of all logs, the oldest first.
	cursors []*cursor
	// carried is the event after those that the open request for news has brought home.
	carried  atomic.Uint64
	misses   atomic.Int32
	isUrgent atomic.Bool

	// logs are those of cursors. reportGaps is called before they are mended.
	logs       holdings
	reportGaps func()
	// homeGaps is the last Receipt.Gaps, and tried the result of markGaps after the last repair.
	homeGaps atomic.Uint32
	tried    atomic.Uint64

	size    batchSize
	advance *advance
	ahead   *cursor
}

// Init sets the logs, of which the first is the one that is written.
func (u *Uplink) Init(logs []OwnLog, reportGaps func()) {
	u.reportGaps = reportGaps
	for _, l := range slices.Backward(logs) {
		u.log, u.own = l.Log, &cursor{log: l.Log}
		u.cursors = append(u.cursors, u.own)
		u.logs = append(u.logs, l.Log)
	}
	u.Forget()
}

func (u *Uplink) hurry() { u.isUrgent.Store(true) }

// findEarlier returns the oldest log from before a restore that the home may lack, or nil. These go before the present one.
func (u *Uplink) findEarlier() *cursor {
	return watchlist.FindOrZero(u.cursors, func(c *cursor) bool { return c != u.own && !c.isDone() })
}

// CountOverdue counts the unsent events, unless the next request for news takes them all along.
func (u *Uplink) CountOverdue() (count uint64) {
	isFailing := u.misses.Load() >= maxMisses
	for _, c := range u.cursors {
		if _, isKnown := c.findNext(); isKnown || isFailing {
			count += c.countUnsent()
		}
	}
	if count < manyEvents && !isFailing {
		return 0
	}
	return count
}

// Forget has the home asked again what it holds. After a failure another of its nodes may answer, or a restored one.
func (u *Uplink) Forget() {
	u.carried.Store(0)
	u.tried.Store(0)
	for _, c := range u.cursors {
		c.forget()
	}
}

// Carry returns the value of Header for a request for news, or "" if nothing waits. settle takes the value on the answer.
func (u *Uplink) Carry() (header string, settle func(answer string)) {
	_, isKnown := u.own.findNext()
	needsConnection := isKnown && u.IsDue()
	if u.own.isDone() || needsConnection {
		return "", func(string) {}
	}
	b, err := u.own.makeBatch(maxPlain)
	if header = EncodeTrailHeader(b); err != nil || b.Rest > 0 || len(header) > maxHeader {
		u.hurry()
		return "", func(string) {}
	}
	if len(b.Events) > 0 {
		u.carried.Store(b.next)
	}
	return header, func(answer string) {
		defer u.carried.Store(0)
		var r TrailReceipt
		if DecodeTrailHeader(answer, &r) != nil || u.own.takeReceipt(b, r) != nil {
			u.misses.Add(1)
		} else {
			u.misses.Store(0)
			u.homeGaps.Store(r.Gaps)
		}
	}
}

// IsDue reports whether events should not wait for the next request for news.
func (u *Uplink) IsDue() bool {
	next, _ := u.own.findNext()
	areMany := u.log.Count()+1 >= max(next, u.carried.Load())+manyEvents
	return areMany || u.isUrgent.Load() || u.misses.Load() >= maxMisses || u.findEarlier() != nil || u.hasNewGaps()
}

// markGaps returns a number that changes with the gaps at this post and at its home, or 0 without any.
func (u *Uplink) markGaps() uint64 { return uint64(u.homeGaps.Load())<<32 | uint64(u.logs.markGaps()) }

func (u *Uplink) hasNewGaps() bool {
	mark := u.markGaps()
	return mark != 0 && mark != u.tried.Load()
}

// mend has post and home fill each other's gaps. After a failure it waits for the next Forget, so that it holds back no event.
func (u *Uplink) mend(send func(TrailBatch) (TrailReceipt, error)) error {
	u.reportGaps()
	err := u.logs.mendWith(func(out Repair) (Repair, error) {
		r, err := send(TrailBatch{Repair: &out})
		return r.Repair, err
	})
	u.tried.Store(u.markGaps())
	return err
}

// Send sends all that waits, and what follows shortly. It leaves the link idle for half of the time.
func (u *Uplink) Send(ctx context.Context, send func(TrailBatch) (TrailReceipt, error)) error {
	const look, gatherFor = 50 * time.Millisecond, time.Second
	var sentAt time.Time
	for dueAt := time.Now(); time.Since(dueAt) < lingerFor; {
		began, pause := time.Now(), look
		hasGathered := !u.own.isDone() && began.Sub(sentAt) > gatherFor
		if isDue := u.IsDue(); isDue || hasGathered {
			if err := u.sendNext(ctx, send); err != nil {
				u.misses.Store(maxMisses)
				return err
			}
			u.misses.Store(0)
			sentAt, pause = time.Now(), time.Since(began)
			if isDue {
				dueAt = sentAt.Add(pause)
			}
		}
		if err := wait.Sleep(ctx, pause); err != nil {
			return err
		}
	}
	return nil
}

// sendNext sends one batch of the backlog, after the events of hits that lie far behind it.
func (u *Uplink) sendNext(ctx context.Context, sendHome func(TrailBatch) (TrailReceipt, error)) error {
	send := func(b TrailBatch) (TrailReceipt, error) {
		r, err := sendHome(b)
		if err == nil {
			u.homeGaps.Store(r.Gaps)
		}
		return r, err
	}
	if u.hasNewGaps() {
		return u.mend(send)
	}
	wasUrgent := u.isUrgent.Swap(false)
	next, isKnown := u.own.findNext()
	if isKnown && u.CountOverdue() > longBacklog {
		_ = u.sendAhead(ctx, next, send) // The backlog brings the same events, and must go on.
	}
	c := u.findEarlier()
	if c != nil && isKnown {
		err := u.size.sendBatch(c, send)
		u.hurry()
		return err
	}
	if u.own.isDone() {
		return nil
	}
	return u.size.sendBatch(u.own, func(b TrailBatch) (TrailReceipt, error) {
		r, err := send(b)
		staysUrgent := wasUrgent && !r.IsTaken
		if b.Rest > 0 || staysUrgent {
			u.hurry()
		} else if r.IsTaken {
			u.advance = nil
		}
		return r, err
	})
}

func (u *Uplink) sendAhead(ctx context.Context, unsent uint64, send func(TrailBatch) (TrailReceipt, error)) error {
	if u.advance == nil {
		u.advance = &advance{added: map[uint64]bool{}}
		u.ahead = &cursor{log: u.advance, isKnown: true}
	}
	err := u.advance.addHits(ctx, u.log, unsent)
	for err == nil && !u.ahead.isDone() {
		err = u.size.sendBatch(u.ahead, func(b TrailBatch) (TrailReceipt, error) {
			b.IsAdvance = true
			return send(b)
		})
	}
	return err
}
