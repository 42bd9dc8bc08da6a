package webhook

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"vigie/watchlist"
)

const (
	// maxBackoff is the longest pause after a failure, and the pause between two tries of messages that were set aside.
	maxBackoff = 5 * time.Minute
	// A later message is sent out of turn once the next one has failed refusalTries times, or outageTries times if its
	// fault suggests an outage.
	refusalTries = 3
	outageTries  = 6
)

// queue decides which message one receiver gets, and when. Only its progress may be used by other goroutines.
//
// No status tells a bad message from a bad receiver: a wrong secret gives 400 for every message, and one message can crash
// a receiver into 502. So the queue sets its head aside only if the receiver takes a later message and then refuses the
// head again. During an outage it takes none, and all messages wait.
type queue struct {
	changes  changeReader
	post     func(ctx context.Context, id string, m Message) error
	now      func() time.Time
	progress progress

	// failures counts the failed tries of the change at head. The next try is due at retryAt, or as soon as there is a new
	// message, but nothing at all is sent before quietUntil.
	head                place
	failures            int
	retryAt, quietUntil time.Time
	// newest is the last change that was tried out of turn, and probed the one that was tried most recently.
	newest, probed place
	// taken holds the changes after the head that the receiver has taken out of turn.
	taken map[place]bool
	// resent is the last message that was tried again after it was set aside. The next one is due at resendAt.
	resent   place
	resendAt time.Time
}

func newQueue(w *watchlist.Webhook, l List, post func(context.Context, string, Message) error, now func() time.Time) *queue {
	return &queue{
		changes: changeReader{list: l}, post: post, now: now, taken: map[place]bool{}, resendAt: now().Add(maxBackoff),
		progress: progress{name: w.Name, from: place{Index: w.Index, Place: w.Place}, fault: w.Fault, stored: w.SetAside},
	}
}

// deliver sends what is due now. It fails only if the records can't be read.
func (q *queue) deliver(ctx context.Context) error {
	if q.isQuiet() {
		return nil
	}
	due, err := q.isDue()
	if due {
		err = q.sendBatch(ctx)
	}
	if err != nil || q.isQuiet() || q.now().Before(q.resendAt) {
		return err
	}
	return q.resend(ctx)
}

func (q *queue) isQuiet() bool {
	_, fault := q.progress.position()
	return fault == watchlist.WebhookGone || q.now().Before(q.quietUntil)
}

// isDue reports whether the head is to be tried. A new message does not wait for the pause of a refused one.
func (q *queue) isDue() (bool, error) {
	if !q.now().Before(q.retryAt) {
		return true, nil
	}
	if q.failures < refusalTries {
		return false, nil
	}
	untried, err := q.findAfter(q.newest)
	return untried != nil, err
}

// sendBatch sends the next messages in order, until one has to wait.
func (q *queue) sendBatch(ctx context.Context) error {
	from, _ := q.progress.position()
	maps.DeleteFunc(q.taken, func(p place, _ bool) bool { return !isBefore(from, p) })
	news, err := q.changes.readAfter(from, batchSize)
	if err != nil {
		return err
	}
	if len(news) == 0 { // The record that failed may have been erased.
		q.progress.setFault("")
	}
	var proof place // The receiver has taken the change at proof out of turn, a moment ago.
	for i := range news {
		a := &news[i]
		var fault *Fault
		if !q.taken[placeOf(a)] {
			fault = q.send(ctx, a)
		}
		// The proof also covers the refusals between the first head and itself, while their list has room. If the receiver has
		// only gone down again, those messages are therefore late but not lost.
		covered := fault != nil && isBefore(placeOf(a), proof) && !fault.suggestsOutage() &&
			len(q.progress.listSetAside()) < watchlist.MaxSetAside
		if fault != nil && !covered {
			if proof, err = q.handleFailure(ctx, a, fault); err != nil || proof == (place{}) {
				return err
			}
			if fault = q.send(ctx, a); fault != nil && fault.throttles() {
				return nil
			}
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		q.progress.advance(a, fault)
		q.failures, q.retryAt, q.quietUntil = 0, time.Time{}, time.Time{}
	}
	return nil
}

// handleFailure schedules the next try of the head. If the head has failed often enough it sends one later message, and
// returns that message's place if the receiver takes it.
func (q *queue) handleFailure(ctx context.Context, a *change, fault *Fault) (proof place, err error) {
	if q.head != placeOf(a) {
		q.head, q.failures, q.newest, q.probed = placeOf(a), 0, placeOf(a), placeOf(a)
	}
	q.failures++
	q.progress.setFault(fault.Code)
	q.retryAt = q.now().Add(min(pollInterval<<min(q.failures, 16), maxBackoff))
	tries := refusalTries
	if fault.retryAfter > 0 {
		q.retryAt = q.quietUntil
	} else if fault.suggestsOutage() {
		q.quietUntil, tries = q.retryAt, outageTries
	}
	if fault.throttles() || q.failures < tries {
		return place{}, nil
	}
	// Messages that were never tried come first. After them the others take turns.
	for _, from := range []place{q.newest, q.probed, q.head} {
		later, err := q.findAfter(from)
		if err != nil {
			return place{}, err
		} else if later == nil {
			continue
		}
		if q.probed = placeOf(later); isBefore(q.newest, q.probed) {
			q.newest = q.probed
		}
		if q.send(ctx, later) == nil {
			proof, q.taken[q.probed] = q.probed, true
		}
		break
	}
	return proof, nil
}

// findAfter returns the first change after from that the receiver has not taken, or nil.
func (q *queue) findAfter(from place) (*change, error) {
	list, err := q.changes.readAfter(from, len(q.taken)+1)
	return watchlist.FindPointer(list, func(a *change) bool { return !q.taken[placeOf(a)] }), err
}

// resend tries the next of the messages that were set aside. If it is taken, the one after it is due at once.
func (q *queue) resend(ctx context.Context) error {
	q.resendAt = q.now().Add(maxBackoff)
	list := q.progress.listSetAside()
	if len(list) == 0 {
		return nil
	}
	m := list[max(0, slices.IndexFunc(list, func(m watchlist.WebhookMessage) bool { return !isBefore(placeBefore(m), q.resent) }))]
	q.resent = place{Index: m.Index, Place: m.Place}
	found, err := q.changes.readAfter(placeBefore(m), 1)
	if err != nil {
		return err
	}
	// A record that has left its place was erased, or has changed again and has a newer message.
	if len(found) == 0 || placeOf(&found[0]) != q.resent || q.send(ctx, &found[0]) == nil {
		q.progress.settle(m)
		q.resendAt = time.Time{}
	}
	return nil
}

// send posts the message about a change, and obeys a receiver that asks to be left alone.
func (q *queue) send(ctx context.Context, a *change) *Fault {
	err := q.post(ctx, a.ref.ID(), a.message)
	if err == nil {
		return nil
	}
	fault, ok := errors.AsType[*Fault](err)
	if !ok {
		fault = &Fault{Code: "unreachable", err: err}
	}
	switch {
	case fault.Code == watchlist.WebhookGone:
		q.progress.setFault(fault.Code)
	case fault.retryAfter > 0:
		q.quietUntil = q.now().Add(fault.retryAfter)
	case fault.throttles():
		q.quietUntil = q.retryAt
	}
	return fault
}
