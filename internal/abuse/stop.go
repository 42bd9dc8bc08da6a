package abuse

// Spent tells whether an account has gone so far beyond a limit that its browsing is to be
// stopped. It may go on once the last Window holds less, or after Lift.
func (w *Watch) Spent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool {
		b := &a.browsing
		return w.stops(len(b.shown), w.limits.Entries) || w.stops(len(b.searches), w.limits.Searches) ||
			w.stops(max(b.mostRepeats(), a.desk.mostRepeats()), w.limits.Again)
	})
}

// FacesSpent tells whether the faces of an account's border checks have brought up one entry so
// often that it is to send no more. Such an account is Spent too.
func (w *Watch) FacesSpent(name string, now int64) bool {
	return w.check(name, now, func(a *account) bool { return w.stops(a.desk.mostRepeats(), w.limits.Again) })
}

// check reports whether beyond holds of what an account did within Window.
func (w *Watch) check(name string, now int64, beyond func(*account) bool) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.seen[name]
	if a == nil || !beyond(a) {
		return false
	}
	forget(a, now)
	return beyond(a)
}

// stops reports whether a count is so far beyond its limit that the account is stopped.
func (w *Watch) stops(count, limit int) bool {
	return w.limits.Stop > 0 && limit > 0 && count > limit*w.limits.Stop
}

// Lift forgets what an account did up to a time, in Unix milliseconds, and that it was noticed
// for it: an account that goes on as before is noticed and stopped again.
func (w *Watch) Lift(name string, until int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.seen[name]
	if a == nil {
		return
	}
	lifted := func(at int64) bool { return at <= until }
	a.desk.drop(lifted)
	a.browsing.drop(lifted)
	for _, kind := range []string{Entries, Searches, Again} {
		if lifted(a.told[kind]) {
			delete(a.told, kind)
		}
	}
}
