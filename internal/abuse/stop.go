package abuse

// spent reports whether an account is so far beyond a limit that its browsing must stop. The account may go on when
// enough activity has left the window, or after lift.
func (w *tracker) spent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool {
		b := &a.browsing
		return w.stops(len(b.shown), w.limits.Entries) || w.stops(len(b.searches), w.limits.Searches) ||
			w.stops(max(b.mostRepeats(), a.desk.mostRepeats()), w.limits.Again)
	})
}

// facesSpent reports whether the faces of an account's border checks have brought up one entry so often that the
// account may send no more faces. Such an account is also spent.
func (w *tracker) facesSpent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool { return w.stops(a.desk.mostRepeats(), w.limits.Again) })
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
	return w.limits.Stop > 0 && limit > 0 && count > limit*w.limits.Stop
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
