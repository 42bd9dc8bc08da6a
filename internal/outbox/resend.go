package outbox

import (
	"context"
	"slices"
	"time"

	"vigie/watchlist"
)

// againFor is how old a finding may be that an edge post sends its home once more. The home knows
// one again for as long as it keeps the record, and an older one would open it anew; a month is for
// clocks that were wrong.
const againFor = time.Duration(watchlist.KeepOpen)*time.Millisecond - 30*24*time.Hour

// lost is what the home of an edge post may have lost: it was restored from a backup, or has lost
// the end of its log. The post has it in its audit log, and the home counts once what it still has.
type lost struct {
	// told is the epoch of the home's feed in which it had all that was found before, 0 until it
	// was looked up.
	told uint64
	// epoch is the one in which it gets that again, 0 while there is nothing to do; owed is what
	// it has not got yet.
	epoch uint64
	owed  []errand
}

// tellAgain sends the home the next part of what it may have lost, if it may have. Only when all of
// it is there, that is noted: a post that stops before then begins again.
func (e *Outbox) tellAgain(ctx context.Context) {
	l := &e.lost
	if l.epoch == 0 && !e.findLost() {
		return
	}
	if next, n := batch(l.owed); n > 0 {
		if e.deliver(ctx, next); ctx.Err() != nil {
			return // it may not have arrived
		}
		if l.owed = l.owed[n:]; len(l.owed) > 0 {
			return
		}
	}
	if err := e.node.NoteToldHome(l.epoch); err != nil {
		e.log.Warn("what was found at this post is sent to its home again after the next start, too", "error", err)
	}
	// Said in any case, and without a number: nobody is to learn that there were discreet alerts.
	e.log.Info("the home may have lost what was found at this post, and has it again", "event", "home_told_again")
	*l = lost{told: l.epoch}
}

// findLost reports whether the home has lost something since it was last told all, and reads from
// the audit log what that may be.
func (e *Outbox) findLost() bool {
	l, now := &e.lost, e.node.HomeEpoch()
	if now <= max(l.told, 1) {
		return false
	}
	if l.told == 0 {
		l.told = e.node.ToldHome()
	}
	if now <= l.told {
		return false
	}
	// What is written from here on goes to the home as it is now.
	list, _ := e.found(1, e.Count())
	oldest := e.node.Now().Add(-againFor).UnixMilli()
	l.epoch, l.owed = now, slices.DeleteFunc(list, func(x errand) bool { return x.at < oldest })
	return true
}
