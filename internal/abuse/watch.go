package abuse

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"vigie/watchlist"
)

// Window is how far back is counted.
const Window = 24 * time.Hour

// Limits say what is unusual within Window; 0 is no limit.
type Limits struct {
	// Entries is how many different ones an account may be shown, Searches how often it
	// may search, Again how many of its searches may show it one and the same entry, Guesses
	// how often somebody may give a wrong password for it.
	Entries, Searches, Again, Guesses int
	// Stop is how many times beyond one of them, but for Guesses, an account's browsing is
	// stopped; 0: never.
	Stop int
}

// The kinds of alert.
const (
	Entries  = "entries"
	Searches = "searches"
	Again    = "again"
	Canary   = "canary"
	Guesses  = "guesses"
)

// Alert says that an account does what is unusual.
type Alert struct {
	// Kind is one of those above, Account whose doing it is, or whose password somebody
	// guesses at, Count how many entries, searches or passwords it was, Entry the canary, or the one that comes again and again.
	Kind, Account string
	Count         int
	Entry         watchlist.EntryID
	At            int64
	// Desk tells that Count is of border checks and the second line's queue, not of browsing.
	Desk bool
}

// Matter is the same for all alerts that are one matter: what was noticed, of whom.
func Matter(kind, account string) string { return kind + ":" + account }

// String says in words what was noticed.
func (a *Alert) String() string {
	where := ""
	if a.Desk {
		where = ", in its work on travellers"
	}
	switch a.Kind {
	case Entries:
		return fmt.Sprintf("account %s was shown %d different entries within a day%s", a.Account, a.Count, where)
	case Searches:
		return fmt.Sprintf("account %s searched %d times within a day%s", a.Account, a.Count, where)
	case Guesses:
		return fmt.Sprintf("%d wrong passwords were given for account %s within a day", a.Count, a.Account)
	case Again:
		return fmt.Sprintf("account %s searched until entry %s came up %d times within a day, as whoever wants to work out its face would", a.Account, a.Entry, a.Count)
	}
	return fmt.Sprintf("account %s came upon entry %s, which nobody has business with", a.Account, a.Entry)
}

// Title says what an alert of a kind is about.
func Title(kind string) string {
	if kind == Guesses {
		return "somebody guesses at the password of an account"
	}
	return "an account looks through the list"
}

// Advice says what to do about an alert of a kind.
func Advice(kind string) string {
	if kind == Guesses {
		return "Ask whose account it is. If it was not them, find out who: the network knows which machine reached this node. A passkey can't be guessed."
	}
	return "Ask them why, and end their sessions if there is no good reason: 'vigie audit list' on this node shows each search. " +
		"If the account was stopped and there is a good reason: 'vigie user lift-stop'."
}

// account is what one has done lately.
type account struct {
	// desk counts work on travellers, browsing everything else. Both are noticed at the same
	// limits, but the number of travellers stops nobody.
	desk, browsing tally
	guesses        []int64
	told           map[string]int64
}

// Watch counts. It is safe for concurrent use.
type Watch struct {
	limits    Limits
	canary    func(watchlist.EntryID) bool
	undecided func(watchlist.EntryID) bool

	mu   sync.Mutex
	seen map[string]*account // guarded by mu
	last int64               // when it was tidied up
}

// New makes a Watch; canary tells whether nobody has business with an entry, undecided
// whether it came up for a traveller on whom people still have to decide.
func New(l Limits, canary, undecided func(watchlist.EntryID) bool) *Watch {
	return &Watch{limits: l, canary: canary, undecided: undecided, seen: map[string]*account{}}
}

// baited gives the first canary that an account came upon by looking for it: in a search,
// also when it was not shown, by opening the entry, or by writing one like it. Lists and
// records of candidates show it to whoever does their work, and who has to decide on one
// opens the entry too.
func (w *Watch) baited(e *watchlist.AuditEvent) (watchlist.EntryID, bool) {
	for _, id := range e.Named {
		if w.canary(id) {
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
	for _, id := range ids {
		if w.canary(id) && (e.Operation == "match" || !w.undecided(id)) {
			return id, true
		}
	}
	return "", false
}

// Note counts an audit event and gives what is unusual now, each matter once in Window.
// An alert that is itself in the log is known from then on.
func (w *Watch) Note(e *watchlist.AuditEvent) []Alert {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tidy(e.Time)
	if e.Kind == watchlist.AuditAlert {
		if len(e.Changes) > 0 {
			told := w.of(e.Subject).told
			told[e.Changes[0]] = max(told[e.Changes[0]], e.Time) // those before a start come after newer ones
		}
		return nil
	}
	if e.Kind == watchlist.AuditLogin && e.Outcome == "invalid_credentials" && e.Role != "" { // without one, nobody's
		return w.guessed(e)
	}
	shown := e.Entries
	if e.Outcome != "ok" || e.Kind != watchlist.AuditSearch && e.Kind != watchlist.AuditRead && e.Kind != watchlist.AuditExport {
		if shown = e.Named; len(shown) == 0 {
			return nil
		}
	}
	a := w.of(e.Principal)
	desk, counts := isDeskWork(e), &a.browsing
	if desk {
		counts = &a.desk
	}
	// Namesakes come up again and again at a desk; only a face can be worked out that way.
	repeats := e.Kind == watchlist.AuditSearch && (!desk || slices.Contains(e.Evidence, watchlist.EvidenceFace))
	counts.add(e, shown, w.limits, repeats)

	var out []Alert
	untold := func(kind string) bool {
		at, told := a.told[kind]
		return !told || apart(at, e.Time) >= Window
	}
	tell := func(x Alert) {
		if untold(x.Kind) {
			x.Account, x.At, x.Desk, a.told[x.Kind] = e.Principal, e.Time, desk, e.Time
			out = append(out, x)
		}
	}
	// exceeds drops old counts only when an alert hangs on it: a gate's key has tens of thousands.
	exceeds := func(kind string, limit int, count func() int) bool {
		if limit == 0 || count() <= limit || !untold(kind) {
			return false
		}
		forget(a, e.Time)
		return count() > limit
	}
	for _, id := range shown {
		if repeats && exceeds(Again, w.limits.Again, func() int { return len(counts.again[id]) }) {
			tell(Alert{Kind: Again, Entry: id, Count: len(counts.again[id])})
		}
	}
	if id, ok := w.baited(e); ok {
		tell(Alert{Kind: Canary, Entry: id})
	}
	if exceeds(Entries, w.limits.Entries, func() int { return len(counts.shown) }) {
		tell(Alert{Kind: Entries, Count: len(counts.shown)})
	}
	if e.Kind == watchlist.AuditSearch && exceeds(Searches, w.limits.Searches, func() int { return len(counts.searches) }) {
		tell(Alert{Kind: Searches, Count: len(counts.searches)})
	}
	return out
}

// guessed counts a wrong password.
func (w *Watch) guessed(e *watchlist.AuditEvent) []Alert {
	a := w.of(e.Principal)
	a.guesses = append(a.guesses, e.Time)
	if w.limits.Guesses == 0 || len(a.guesses) <= w.limits.Guesses {
		return nil
	}
	forget(a, e.Time)
	if _, told := a.told[Guesses]; told || len(a.guesses) <= w.limits.Guesses {
		return nil
	}
	a.told[Guesses] = e.Time
	return []Alert{{Kind: Guesses, Account: e.Principal, Count: len(a.guesses), At: e.Time}}
}

// Untold leaves out what the log has an alert of already: counted from the log, the events
// that an alert is about come before it. told are the events of kind alert.
func Untold(noticed []Alert, told []watchlist.AuditEvent) []Alert {
	return slices.DeleteFunc(noticed, func(a Alert) bool {
		return slices.ContainsFunc(told, func(e watchlist.AuditEvent) bool {
			return e.Time >= a.At && Matter(e.Changes[0], e.Subject) == Matter(a.Kind, a.Account)
		})
	})
}

func (w *Watch) of(name string) *account {
	a := w.seen[name]
	if a == nil {
		a = &account{desk: newTally(), browsing: newTally(), told: map[string]int64{}}
		w.seen[name] = a
	}
	return a
}

// apart is the time between two moments, Unix milliseconds. What a wrong clock dated years
// ahead is as far away as what is years old.
func apart(a, b int64) time.Duration { return (time.Duration(a-b) * time.Millisecond).Abs() }

// forget drops what lies outside of Window.
func forget(a *account, now int64) {
	old := func(at int64) bool { return apart(at, now) >= Window }
	a.desk.drop(old)
	a.browsing.drop(old)
	a.guesses = slices.DeleteFunc(a.guesses, old)
	for what, at := range a.told {
		if old(at) {
			delete(a.told, what)
		}
	}
}

// tidy forgets accounts that do nothing any more, once an hour.
func (w *Watch) tidy(now int64) {
	if apart(now, w.last) < time.Hour {
		return
	}
	w.last = now
	for name, a := range w.seen {
		if forget(a, now); a.desk.isEmpty() && a.browsing.isEmpty() && len(a.guesses)+len(a.told) == 0 {
			delete(w.seen, name)
		}
	}
}
