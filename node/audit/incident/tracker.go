package incident

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/node/config"
	"vigie/watchlist"
)

// window is how far back an account's activity is counted.
const window = 24 * time.Hour

// The kinds of alert. The values are stored in audit events and used as metric labels.
const (
	kindEntries  = "entries"
	kindSearches = "searches"
	kindRepeats  = "again"
	kindCanary   = "canary"
	kindGuesses  = "guesses"
)

// alert reports unusual activity of an account.
type alert struct {
	// Kind is one of the kinds above. Account is the account that acted, or whose password is being guessed. Count is the
	// number of entries, searches or passwords, and Entry is the canary or the entry that keeps coming up.
	Kind, Account string
	Count         int
	Entry         watchlist.EntryID
	At            int64
	// Desk reports that Count covers border checks and the second line's queue rather than browsing.
	Desk bool
}

// alertKey returns the key under which alerts of one kind about one account share an incident.
func alertKey(kind, account string) string { return kind + ":" + account }

// String describes the alert in words.
func (a *alert) String() string {
	where := ""
	if a.Desk {
		where = ", in its work on travellers"
	}
	switch a.Kind {
	case kindEntries:
		return fmt.Sprintf("account %s was shown %d different entries within a day%s", a.Account, a.Count, where)
	case kindSearches:
		return fmt.Sprintf("account %s searched %d times within a day%s", a.Account, a.Count, where)
	case kindGuesses:
		return fmt.Sprintf("%d wrong passwords were given for account %s within a day", a.Count, a.Account)
	case kindRepeats:
		return fmt.Sprintf("account %s searched until entry %s came up %d times within a day, as whoever wants to work out its face would",
			a.Account, a.Entry, a.Count)
	}
	return fmt.Sprintf("account %s came upon entry %s, which nobody has business with", a.Account, a.Entry)
}

// alertTitle returns the title of the incident for a kind of alert.
func alertTitle(kind string) string {
	if kind == kindGuesses {
		return "somebody guesses at the password of an account"
	}
	return "an account looks through the list"
}

// alertAdvice says what to do about a kind of alert.
func alertAdvice(kind string) string {
	if kind == kindGuesses {
		return "Ask whose account it is. If it was not them, find out who: " +
			"the network knows which machine reached the node. A passkey can't be guessed."
	}
	return "Ask them why, and end their sessions if there is no good reason: 'vigie audit list' on each node shows its searches. " +
		"If the account was stopped and there is a good reason: 'vigie user lift-stop'."
}

// account is the recent activity of one account.
type account struct {
	// desk counts work on travellers and browsing counts everything else. Both raise alerts at the same limits, but a high
	// number of travellers stops nobody.
	desk, browsing tally
	guesses        []int64
	// alerted holds the time of the last alert of each kind.
	alerted map[string]int64
}

// tracker counts the activity of all accounts. It is safe for concurrent use.
type tracker struct {
	limits      func() config.Watch
	isCanary    func(watchlist.EntryID) bool
	isUndecided func(watchlist.EntryID) bool
	owns        func(service string, id watchlist.EntryID) bool

	mu       sync.Mutex
	accounts map[string]*account // guarded by mu
	prunedAt int64               // prunedAt is the time of the last pruning.
}

// newTracker returns a tracker. isCanary reports whether an entry is a decoy, and isUndecided whether an entry came up
// for a traveller whose case is still open.
func newTracker(l func() config.Watch, isCanary, isUndecided func(watchlist.EntryID) bool) *tracker {
	return &tracker{limits: l, isCanary: isCanary, isUndecided: isUndecided, accounts: map[string]*account{}}
}

// findCanary returns the first canary that the account reached by looking for it: in a search, even if it was not
// shown, by opening the entry, or by writing a similar entry. Listings don't count, because they show a canary to
// anybody who does their job. Opening the entry of an open case doesn't count either.
func (w *tracker) findCanary(e *watchlist.AuditEvent) (watchlist.EntryID, bool) {
	for _, id := range e.Named {
		if w.isCanary(id) {
			return id, true
		}
	}
	ids := e.Entries
	switch e.Operation {
	case "match":
		for i := range e.Findings {
			ids = append(ids[:len(ids):len(ids)], e.Findings[i].Encounter.Entry)
		}
	case "searchEntries", "getEntry", "getFacePhoto", "previewPartnerEntry", "entryImpact":
	default:
		return "", false
	}
	return watchlist.Find(ids, func(id watchlist.EntryID) bool {
		return w.isCanary(id) && (e.Operation == "match" || !w.isUndecided(id))
	})
}

// record counts an audit event and returns the alerts that it raises, each at most once within window. An event that
// is itself an alert marks that alert as raised.
func (w *tracker) record(e *watchlist.AuditEvent) []alert {
	alerts, _ := w.take(e, true)
	return alerts
}

// hear counts another member's event, and reports whether it counted against its principal. It leaves the alerts to review.
func (w *tracker) hear(e *watchlist.AuditEvent) bool {
	_, isCounted := w.take(e, false)
	return isCounted
}

// take counts an event. Only this node's own events raise alerts.
func (w *tracker) take(e *watchlist.AuditEvent, isOwn bool) (_ []alert, isCounted bool) {
	if e.Operation == watchlist.SearchAgainOperation { // The node searches by itself, and shows nobody the result.
		return nil, false
	}
	discloses := e.Outcome == "ok" && (e.Kind == watchlist.AuditSearch || e.Kind == watchlist.AuditRead || e.Kind == watchlist.AuditExport)
	shown := e.Named
	if discloses {
		shown = e.Entries
	}
	shown = listOthers(e, shown, w.owns) // This reads the registry, so it comes before the lock.
	w.mu.Lock()
	defer w.mu.Unlock()
	w.prune(e.Time)
	if e.Kind == watchlist.AuditAlert {
		if len(e.Changes) > 0 {
			alerted := w.account(e.Subject).alerted
			alerted[e.Changes[0]] = max(alerted[e.Changes[0]], e.Time) // After a start, old events arrive after new events.
		}
		return nil, false
	}
	if e.Kind == watchlist.AuditLogin && e.Outcome == "invalid_credentials" && e.Role != "" { // An unknown login has no role.
		a := w.account(e.Principal)
		if a.guesses = append(a.guesses, e.Time); !isOwn {
			return nil, true
		}
		return w.judgeGuesses(a, e), true
	}
	if !discloses && len(e.Named) == 0 {
		return nil, false
	}
	a := w.account(e.Principal)
	desk, counts := isDeskWork(e), &a.browsing
	if desk {
		counts = &a.desk
	}
	// Namesakes come up again and again at a desk; only a face can be worked out that way.
	repeats := e.Kind == watchlist.AuditSearch && (!desk || slices.Contains(e.Evidence, watchlist.EvidenceFace))
	counts.add(e, shown, w.limits(), repeats)
	if !isOwn {
		return nil, true
	}

	var out []alert
	isNew := func(kind string) bool {
		at, alerted := a.alerted[kind]
		return !alerted || distance(at, e.Time) >= window
	}
	raise := func(x alert) {
		if isNew(x.Kind) {
			x.Account, x.At, x.Desk, a.alerted[x.Kind] = e.Principal, e.Time, desk, e.Time
			out = append(out, x)
		}
	}
	// exceeds expires old counts only when an alert depends on them, because a gate's key has tens of thousands.
	exceeds := func(kind string, limit int, count func() int) bool {
		if limit == 0 || count() <= limit || !isNew(kind) {
			return false
		}
		expire(a, e.Time)
		return count() > limit
	}
	for _, id := range shown {
		if repeats && exceeds(kindRepeats, w.limits().Again, func() int { return len(counts.again[id]) }) {
			raise(alert{Kind: kindRepeats, Entry: id, Count: len(counts.again[id])})
		}
	}
	if id, ok := w.findCanary(e); ok {
		raise(alert{Kind: kindCanary, Entry: id})
	}
	if exceeds(kindEntries, w.limits().Entries, func() int { return counts.countUnexplained(w.limits().Entries) }) {
		raise(alert{Kind: kindEntries, Count: len(counts.shown)})
	}
	if e.Kind == watchlist.AuditSearch && exceeds(kindSearches, w.limits().Searches, func() int { return len(counts.searches) }) {
		raise(alert{Kind: kindSearches, Count: len(counts.searches)})
	}
	return out, true
}

// review returns the alerts that an account's counts call for, and that nobody has raised within window.
func (w *tracker) review(name string, now int64) (out []alert) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(name)
	expire(a, now)
	judge := func(x alert, count, limit int) {
		if _, isRaised := a.alerted[x.Kind]; !isRaised && limit > 0 && count > limit {
			x.Account, x.At, a.alerted[x.Kind] = name, now, now
			out = append(out, x)
		}
	}
	for _, t := range []*tally{&a.browsing, &a.desk} {
		desk := t == &a.desk
		judge(alert{Kind: kindEntries, Count: len(t.shown), Desk: desk}, t.countUnexplained(w.limits().Entries), w.limits().Entries)
		judge(alert{Kind: kindSearches, Count: len(t.searches), Desk: desk}, len(t.searches), w.limits().Searches)
		for id, times := range t.again {
			judge(alert{Kind: kindRepeats, Count: len(times), Entry: id, Desk: desk}, len(times), w.limits().Again)
		}
	}
	judge(alert{Kind: kindGuesses, Count: len(a.guesses)}, len(a.guesses), w.limits().Guesses)
	return out
}

// listAccounts returns the accounts that have counts.
func (w *tracker) listAccounts() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Collect(maps.Keys(w.accounts))
}

// judgeGuesses returns the alert that a wrong password raises.
func (w *tracker) judgeGuesses(a *account, e *watchlist.AuditEvent) []alert {
	if w.limits().Guesses == 0 || len(a.guesses) <= w.limits().Guesses {
		return nil
	}
	expire(a, e.Time)
	if _, alerted := a.alerted[kindGuesses]; alerted || len(a.guesses) <= w.limits().Guesses {
		return nil
	}
	a.alerted[kindGuesses] = e.Time
	return []alert{{Kind: kindGuesses, Account: e.Principal, Count: len(a.guesses), At: e.Time}}
}

// dropLogged removes the alerts that the audit log already has. They are noticed again after a restart, because the
// events that raised an alert precede the alert in the log.
func dropLogged(noticed []alert, logged []watchlist.AuditEvent) []alert {
	return slices.DeleteFunc(noticed, func(a alert) bool {
		return slices.ContainsFunc(logged, func(e watchlist.AuditEvent) bool {
			return e.Time >= a.At && alertKey(e.Changes[0], e.Subject) == alertKey(a.Kind, a.Account)
		})
	})
}

func (w *tracker) account(name string) *account {
	a := w.accounts[name]
	if a == nil {
		a = &account{desk: newTally(), browsing: newTally(), alerted: map[string]int64{}}
		w.accounts[name] = a
	}
	return a
}

// distance returns the time between two instants in Unix milliseconds. An event that a wrong clock dated years ahead
// is thus as far away as an event that is years old.
func distance(a, b int64) time.Duration { return (time.Duration(a-b) * time.Millisecond).Abs() }

// expire drops the account's activity outside window.
func expire(a *account, now int64) {
	old := func(at int64) bool { return distance(at, now) >= window }
	a.desk.drop(old)
	a.browsing.drop(old)
	a.guesses = slices.DeleteFunc(a.guesses, old)
	for what, at := range a.alerted {
		if old(at) {
			delete(a.alerted, what)
		}
	}
}

// prune forgets idle accounts, once an hour.
func (w *tracker) prune(now int64) {
	if distance(now, w.prunedAt) < time.Hour {
		return
	}
	w.prunedAt = now
	for name, a := range w.accounts {
		if expire(a, now); a.desk.isEmpty() && a.browsing.isEmpty() && len(a.guesses)+len(a.alerted) == 0 {
			delete(w.accounts, name)
		}
	}
}

// spent reports whether an account is so far beyond a limit that its browsing must stop. The account may go on when
// enough activity has left the window, or after lift.
func (w *tracker) spent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool {
		b := &a.browsing
		return w.stops(len(b.shown), w.limits().Entries) || w.stops(len(b.searches), w.limits().Searches) ||
			w.stops(max(b.mostRepeats(), a.desk.mostRepeats()), w.limits().Again)
	})
}

// facesSpent reports whether the faces of an account's border checks have brought up one entry so often that the
// account may send no more faces. Such an account is also spent.
func (w *tracker) facesSpent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool { return w.stops(a.desk.mostRepeats(), w.limits().Again) })
}

// check reports whether beyond is true of the account's activity within window.
func (w *tracker) check(name string, now int64, beyond func(*account) bool) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.accounts[name]
	if a == nil || !beyond(a) {
		return false
	}
	expire(a, now)
	return beyond(a)
}

// stops reports whether a count is so far beyond its limit that the account is stopped.
func (w *tracker) stops(count, limit int) bool {
	return w.limits().StopAt > 0 && limit > 0 && count > limit*w.limits().StopAt
}

// lift forgets an account's activity and alerts up to a time in Unix milliseconds. An account that goes on as before
// is noticed and stopped again.
func (w *tracker) lift(name string, until int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.accounts[name]
	if a == nil {
		return
	}
	lifted := func(at int64) bool { return at <= until }
	a.desk.drop(lifted)
	a.browsing.drop(lifted)
	for _, kind := range []string{kindEntries, kindSearches, kindRepeats} {
		if lifted(a.alerted[kind]) {
			delete(a.alerted, kind)
		}
	}
}
