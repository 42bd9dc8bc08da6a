package accounts

import (
	"context"
	"maps"
	"sync"

	"vigie/api/auth"
	"vigie/api/internal/request"
	"vigie/watchlist/command"
)

// reportsPerLimit is how often the cluster hears of a busy session within its idle limit. Another node may therefore end the session
// a tenth of that limit too early, and never too late.
const reportsPerLimit = 10

// Activity knows when sessions were last used. It remembers each use at this node, which is all that a cut-off node needs, and tells
// the cluster now and then. It is safe for concurrent use.
type Activity struct {
	*request.Env

	mu   sync.Mutex
	uses map[string]sessionUse // by token hash; guarded by mu
}

// sessionUse holds times in Unix milliseconds.
type sessionUse struct {
	at, idleAt int64
	// reportedAt is when this node last tried to tell the cluster.
	reportedAt int64
}

// IsIdle reports whether a session has gone unused for too long, here and as far as the cluster has told.
func (a *Activity) IsIdle(who *auth.Identity) bool {
	if who.Terms.IdleLimit == 0 {
		return false
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	last := max(who.Terms.ActiveAt, a.uses[who.TokenHash].at)
	return a.Now().UnixMilli()-last >= who.Terms.IdleLimit
}

// NoteRequest implements request.Guard.NoteRequest. A request that is no activity still brings the cluster up to date after an outage.
func (a *Activity) NoteRequest(ctx context.Context, who *auth.Identity, isActivity bool) {
	if who.Terms.IdleLimit == 0 {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.Now().UnixMilli()
	use, isKnown := a.uses[who.TokenHash]
	if !isKnown {
		a.forgetIdle(now)
	}
	if isActivity {
		use.at, use.idleAt = now, now+who.Terms.IdleLimit
	}
	interval := who.Terms.IdleLimit / reportsPerLimit
	isNews := use.at-who.Terms.ActiveAt >= interval
	hasPaused := now-use.reportedAt >= min(interval, HandoverPause.Milliseconds())
	if isNews && hasPaused && a.Consistency.Stamp().Connected {
		use.reportedAt = now
		go a.report(context.WithoutCancel(ctx), command.New(who.ID, command.SessionTouch{TokenHash: who.TokenHash, At: use.at}))
	}
	a.uses[who.TokenHash] = use
}

// forgetIdle makes room for another session. The caller holds mu.
func (a *Activity) forgetIdle(now int64) {
	if a.uses == nil {
		a.uses = map[string]sessionUse{}
	}
	maps.DeleteFunc(a.uses, func(_ string, use sessionUse) bool { return use.idleAt <= now })
}

// report runs beside the request, because a search must not wait for the link.
func (a *Activity) report(ctx context.Context, touch command.Envelope) {
	ctx, cancel := context.WithTimeout(ctx, a.WriteTimeout)
	defer cancel()
	_, _ = a.Writer.Propose(ctx, touch) // After a failure the use is still news, and a later request tries again.
}
