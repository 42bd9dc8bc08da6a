package feedserve

import (
	"log/slog"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestPatience: nothing ends a connection before the longest wait for news is over.
// Without HTTP/2, a read timeout runs while the answer is waited for.
func TestPatience(t *testing.T) {
	s, err := New(Config{Logger: slog.New(slog.DiscardHandler)})
	testkit.Must(t, err)
	if s.web.ReadTimeout <= maxWait || s.web.WriteTimeout != 0 {
		t.Errorf("a wait may take %v, and the connection ends after %v", maxWait, s.web.ReadTimeout)
	}
}

// SetMaxRevocations sets how many records a revocation set names.
func SetMaxRevocations(n int) (before int) {
	before, maxRevocations = maxRevocations, n
	return before
}

// SetWholeWait sets how long a new recipient waits for the whole list.
func SetWholeWait(d time.Duration) (before time.Duration) {
	before, wholeWait = wholeWait, d
	return before
}

// SetMaxTold sets how many answers with records a partner gets, and none from then on.
func SetMaxTold(n int) (undo func()) {
	before, pace := maxTold, toldPace
	maxTold, toldPace = n, 0
	return func() { maxTold, toldPace = before, pace }
}

// SetMaxMirrors sets how many bytes all mirrors may take.
func SetMaxMirrors(n int) (before int) {
	before, maxMirrors = maxMirrors, n
	return before
}

// TestPostsConfirmNoHit: whatever roles an edge post claims for its accounts, they confirm no
// hit for arrest by themselves.
func TestPostsConfirmNoHit(t *testing.T) {
	a := watchlist.Adjudication{Action: watchlist.ActionArrest, Status: watchlist.VerdictPossible}
	for _, by := range []string{"awa", "binta"} {
		f := []watchlist.Finding{{Step: &watchlist.VerdictStep{ID: by, By: by, Role: watchlist.RoleSupervisor, Verdict: watchlist.VerdictConfirmed}}}
		ofPost(&watchlist.EdgePost{Name: "kidira"}, f)
		a.Take(*f[0].Step, 1)
	}
	if len(a.Steps) != 2 || a.Steps[0].By != "kidira/awa" || a.DecidedAt != 0 || a.Status != watchlist.VerdictPossible {
		t.Fatalf("%+v", a)
	}
	a.Take(watchlist.VerdictStep{ID: "omar", By: "omar", Role: watchlist.RoleSupervisor, Verdict: watchlist.VerdictConfirmed}, 2)
	if a.Status != watchlist.VerdictConfirmed {
		t.Errorf("with the second line at home: %+v", a)
	}
}

// TestMirrorRests: the memory of a recipient that asks no more is given back.
func TestMirrorRests(t *testing.T) {
	s, err := New(Config{Logger: slog.New(slog.DiscardHandler)})
	testkit.Must(t, err)
	h := s.held("post/kidira")
	h.mu.Lock()
	h.m = newMirror(1)
	h.mu.Unlock()
	h.rest.Reset(time.Millisecond)
	for end := time.Now().Add(time.Minute); ; time.Sleep(time.Millisecond) {
		h.mu.Lock()
		gone := h.m == nil
		h.mu.Unlock()
		if gone {
			return
		}
		if time.Now().After(end) {
			t.Fatal("it is held for good")
		}
	}
}
