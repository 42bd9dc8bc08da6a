package stop

import (
	"context"
	"slices"
	"time"

	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/watchlist"
)

// maxResendAge is the age of the oldest finding that an edge post resends. The home cluster recognises a duplicate
// only while it keeps the record, so an older finding would reopen the case. One month is left as a margin for wrong
// clocks.
const maxResendAge = time.Duration(watchlist.KeepOpen)*time.Millisecond - 30*24*time.Hour

// resendState tracks the findings that an edge post's home cluster may have lost by restoring a backup or losing the
// end of its log. The post still has them in its audit log, and the home ignores duplicates.
type resendState struct {
	// confirmed is the last epoch of the home's feed in which the home had all earlier findings, or 0 until it is looked
	// up.
	confirmed uint64
	// epoch is the epoch for which findings are being resent, or 0 if none are. pending holds those still to send.
	epoch   uint64
	pending []item
}

// resendNext resends the next batch that the home cluster may have lost, if any. Completion is recorded only after the
// last batch, so a post that stops earlier begins again.
func (o *Outbox) resendNext(ctx context.Context) (hasMore bool) {
	l := &o.resend
	if o.isHomeRestored() {
		if err := o.beginResend(); err != nil {
			o.log.Error("what the restored home has lost can't be read; it is tried again", "event", "audit_unread", "error", err)
			wait.Beat(ctx, time.Minute)
			return true
		}
	}
	if l.epoch == 0 {
		return false
	}
	if next, n := takeBatch(l.pending); n > 0 {
		if !o.deliver(ctx, next) {
			return true // The batch may not have arrived.
		}
		if l.pending = l.pending[n:]; len(l.pending) > 0 {
			return true
		}
	}
	if err := o.upstream.NoteToldHome(l.epoch); err != nil {
		o.log.Warn("what was found at this post is sent to its home again after the next start, too", "error", err)
	}
	// Always log this, and without a count, so that nobody learns whether there were discreet alerts.
	o.log.Info("the home may have lost what was found at this post, and has it again", "event", "home_told_again")
	*l = resendState{confirmed: l.epoch}
	return false
}

// isHomeRestored reports whether the home cluster has lost data since it last had everything, or since the resending began.
func (o *Outbox) isHomeRestored() bool {
	l := &o.resend
	if l.confirmed == 0 {
		l.confirmed = o.upstream.ToldHome()
		if l.confirmed == 0 || l.confirmed > o.upstream.HomeEpoch() {
			l.confirmed = 1 // The file is damaged. Sending a finding twice is harmless.
		}
	}
	return o.upstream.HomeEpoch() > max(l.confirmed, l.epoch)
}

// beginResend loads the findings to resend from the audit log.
func (o *Outbox) beginResend() error {
	epoch := o.upstream.HomeEpoch()
	// Events after this point reach the restored home cluster in the ordinary way.
	list, _, err := o.readFindings(1, o.Count())
	if err != nil {
		return err
	}
	oldest := o.node.Now().Add(-maxResendAge).UnixMilli()
	o.reportGaps(func(g audit.Gap) bool { return g.Until >= oldest })
	o.resend.epoch, o.resend.pending = epoch, slices.DeleteFunc(list, func(x item) bool { return x.at < oldest })
	return nil
}
