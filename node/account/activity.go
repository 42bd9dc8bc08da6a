package account

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"vigie/watchlist/command"
)

const (
	// reportsPerLimit is how often the cluster hears of a busy session within its idle limit. Another node may therefore end the session
	// a tenth of that limit too early, and never too late.
	reportsPerLimit = 10
	// screenReports is how often, at least, the cluster hears of a busy screen. Another node may lock it that much too early.
	screenReports = time.Minute
	// LockAfter is how long a screen's session stays unlocked without its person. The console's page locks itself after the same time.
	LockAfter = 5 * time.Minute
	// ProofLife is how long a sign-in or an unlock counts as proof of who is there.
	ProofLife = 5 * time.Minute
	// importPause is the longest pause between two requests of an import that goes on behind the lock.
	importPause = 2 * time.Minute
)

var (
	// ErrScreenLocked refuses a request of a locked screen.
	ErrScreenLocked = errors.New("the screen is locked")
	// ErrProofRequired refuses a request for which the last sign-in or unlock is older than ProofLife.
	ErrProofRequired = errors.New("a fresh proof is required")
)

// Use describes a request of a session.
type Use struct {
	// IsActivity tells that it keeps the session from ending, and IsBackground that a screen has sent it by itself.
	IsActivity, IsBackground bool
	// ServesLockedScreen and NeedsProof are those of its operation.
	ServesLockedScreen, NeedsProof bool
	// IsImport and IsReferral tell that it is a step of an import or of a referral, which go on behind the lock.
	IsImport, IsReferral bool
}

// Activity knows when sessions were last used, and which are locked. It remembers each use at this node, which is all that a cut-off
// node needs, and tells the cluster now and then. It is safe for concurrent use.
type Activity struct {
	*link

	mu   sync.Mutex
	uses map[string]sessionUse // by token hash; guarded by mu
}

// sessionUse holds times in Unix milliseconds.
type sessionUse struct {
	// workedAt is the last request that keeps the session from ending, and attendedAt the last one that keeps it from locking.
	workedAt, attendedAt int64
	provedAt, importedAt int64
	// isLocked tells that its person has locked the screen.
	isLocked bool
	// reportedAt is when this node last tried to tell the cluster.
	reportedAt int64
	// endsAt is when the session ends at the latest.
	endsAt int64
}

// IsIdle reports whether a session has gone unused for too long, here and as far as the cluster has told.
func (a *Activity) IsIdle(who *Identity) bool {
	if who.Terms.IdleLimit == 0 {
		return false
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	last := max(who.Terms.ActiveAt, a.uses[who.TokenHash].workedAt)
	return a.now().UnixMilli()-last >= who.Terms.IdleLimit
}

// Admit notes a request, or refuses it with ErrScreenLocked or ErrProofRequired.
// A request that is no activity still brings the cluster up to date after an outage.
func (a *Activity) Admit(ctx context.Context, who *Identity, request Use) (err error) {
	if who.Machine {
		return nil
	}
	a.changeUse(ctx, who, func(use *sessionUse, now int64) {
		isUnattended := now-max(who.Terms.ActiveAt, use.attendedAt) >= LockAfter.Milliseconds()
		isLocked := who.Terms.IsScreen && (use.isLocked || isUnattended)
		wasBegun := request.IsReferral || (request.IsImport && now-use.importedAt < importPause.Milliseconds())
		switch {
		case isLocked && request.ServesLockedScreen:
			return
		case isLocked && !wasBegun:
			err = ErrScreenLocked
			return
		case request.NeedsProof && now-max(who.SignedInAt, use.provedAt) >= ProofLife.Milliseconds():
			err = ErrProofRequired
		}
		if request.IsImport {
			use.importedAt = now
		}
		if request.IsActivity {
			use.workedAt = now
		}
		isOfScreenAlone := who.Terms.IsScreen && request.IsBackground
		if request.IsActivity && !isLocked && !isOfScreenAlone {
			use.attendedAt = now
		}
	})
	return err
}

// Lock locks a screen's session at this node, until its next proof. Other sessions have no lock.
func (a *Activity) Lock(ctx context.Context, who *Identity) {
	a.changeUse(ctx, who, func(use *sessionUse, _ int64) { use.isLocked = true })
}

// NoteProof unlocks a session whose person has just proved who they are.
func (a *Activity) NoteProof(ctx context.Context, who *Identity) {
	a.changeUse(ctx, who, func(use *sessionUse, now int64) {
		use.workedAt, use.attendedAt, use.provedAt, use.isLocked = now, now, now, false
	})
}

// changeUse changes what this node knows of a session, and tells the cluster if that is due.
func (a *Activity) changeUse(ctx context.Context, who *Identity, change func(use *sessionUse, now int64)) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.now().UnixMilli()
	use, isKnown := a.uses[who.TokenHash]
	if !isKnown {
		a.forgetEnded(now)
	}
	change(&use, now)
	use.endsAt = who.ExpiresAt
	interval := findReportInterval(who)
	isNews := interval > 0 && use.attendedAt-who.Terms.ActiveAt >= interval
	hasPaused := now-use.reportedAt >= min(interval, HandoverPause.Milliseconds())
	if isNews && hasPaused && a.consensus.Stamp().Connected {
		use.reportedAt = now
		go a.report(context.WithoutCancel(ctx), command.New(who.ID, command.SessionTouch{TokenHash: who.TokenHash, At: use.attendedAt}))
	}
	a.uses[who.TokenHash] = use
}

// findReportInterval returns how often the cluster hears of a busy session, in milliseconds, or 0 for never.
func findReportInterval(who *Identity) int64 {
	interval := who.Terms.IdleLimit / reportsPerLimit
	if who.Terms.IsScreen && (interval == 0 || interval > screenReports.Milliseconds()) {
		return screenReports.Milliseconds()
	}
	return interval
}

// forgetEnded makes room for another session. The caller holds mu.
func (a *Activity) forgetEnded(now int64) {
	if a.uses == nil {
		a.uses = map[string]sessionUse{}
	}
	maps.DeleteFunc(a.uses, func(_ string, use sessionUse) bool { return use.endsAt <= now })
}

// report runs beside the request, because a search must not wait for the link.
func (a *Activity) report(ctx context.Context, touch command.Envelope) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	_, _ = a.consensus.Propose(ctx, touch) // After a failure the use is still news, and a later request tries again.
}
