package upstream

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// maxRaced is how many rounds in a row may come to nothing for a reason that time
// mends, before it counts as a fault.
const maxRaced = 10

// quiet is how long a trouble of a partner is left out of the log after it was written, however
// often the partner comes and goes meanwhile.
const quiet = 10 * time.Minute

// troubles tell what of a partner's troubles belongs into the log: each kind once, until the
// feed goes on. A partner or a home may be away for weeks, and is tried every two seconds.
type troubles struct {
	open map[string]bool
	told map[string]time.Time
}

// begin reports whether a kind of trouble is to be written.
func (t *troubles) begin(kind string) bool {
	if last, ok := t.told[kind]; t.open[kind] || ok && time.Since(last) < quiet {
		return false
	}
	if t.open == nil {
		t.open, t.told = map[string]bool{}, map[string]time.Time{}
	}
	t.open[kind], t.told[kind] = true, time.Now()
	return true
}

// end reports whether one was written since the feed went on last.
func (t *troubles) end() bool {
	written := len(t.open) > 0
	clear(t.open)
	return written
}

// kindOf names what is wrong. The text of an error does not do: it has the address that was
// tried and often a port of this machine, which are others with each try.
func kindOf(err error) string {
	var s *statusError
	switch {
	case feed.ReasonOf(err) != "":
		return string(feed.ReasonOf(err))
	case errors.As(err, &s):
		return fmt.Sprint(s.status, s.word)
	case unreachable(err):
		return "unreachable"
	case errors.Is(err, errStranger):
		return "stranger"
	}
	return ""
}

// mend reports whether an error is none of the partner's, or may be none: it does what
// there is to do, and the next round comes at once.
func (f *follower) mend(err error) bool {
	if f.raced++; f.raced > maxRaced {
		return false
	}
	switch feed.ReasonOf(err) {
	case feed.Gap, feed.NeedsState, feed.BeyondCheckpoint:
		return true // another took the same part over, or the partner wrote meanwhile
	case feed.KeyNotValid, feed.BadSignature:
		// There may be a newer certificate.
		if time.Since(f.certAt) > time.Minute {
			f.certAt = time.Time{}
			return true
		}
	}
	return errors.Is(err, errRaced) || saidWord(err, "moved_on") || saidWord(err, "other_epoch")
}

// lagging reports whether a refusal may come from a node of the partner that is behind
// the others and has said nothing false: a checkpoint of the same leaves signed
// earlier, or an earlier certificate.
func (f *follower) lagging(err error) bool {
	switch feed.ReasonOf(err) {
	case feed.OldCertificate:
		return true
	case feed.Replay:
		k, kerr := f.in.kept()
		h, ok := k.r.HeadCheckpoint()
		return kerr == nil && ok && f.offered == h.Size
	}
	return false
}

// mark puts the feed in quarantine for the reason of a refusal, once.
func (f *follower) mark(ctx context.Context, err error) error {
	var r *feed.Rejection
	if !errors.As(err, &r) || f.lagging(err) {
		return nil
	}
	k, kerr := f.in.kept()
	if kerr != nil || k.Quarantine.Reason == string(r.Reason) {
		return kerr
	}
	if f.troubles.begin("quarantine " + string(r.Reason)) {
		f.log.Error("a partner's feed is in quarantine; its list stays as it was verified last", "event", "feed_quarantined", "reason", string(r.Reason), "detail", r.Detail)
	}
	_, perr := f.in.propose(ctx, command.ReceivedMark{Origin: f.in.origin, Reason: string(r.Reason), Detail: r.Detail})
	return perr
}
