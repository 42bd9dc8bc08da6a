package upstream

import (
	"errors"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestHomeLacksAPhoto: a photo that a post's home has lost too costs the link little, comes when the
// home has it again, and is asked for at once when somebody looks at it. A cut link is no answer.
func TestHomeLacksAPhoto(t *testing.T) {
	var l missingFiles
	asked, answer := 0, watchlist.ErrNotFound
	now := time.Now()
	try := func() error {
		_, _, err := l.fetch("photo", now, func() ([]byte, int, error) { asked++; return nil, 0, answer })
		return err
	}
	day := func() {
		asked = 0
		for end := now.Add(24 * time.Hour); now.Before(end); now = now.Add(30 * time.Second) { // as the store does
			if err := try(); !errors.Is(err, answer) && !errors.Is(err, watchlist.ErrNotFound) {
				t.Fatal(err)
			}
		}
	}
	if day(); asked < 24 || asked > 32 {
		t.Errorf("asked for %d times in a day", asked)
	}
	asked = 0
	l.retryNow("photo")
	if _ = try(); asked != 1 {
		t.Errorf("asked for %d times when somebody looks", asked)
	}
	now, answer = now.Add(maxBackoff), watchlist.ErrNoLeader
	if day(); asked != 24*120 {
		t.Errorf("without a link, tried %d times", asked)
	}
	answer = nil
	if err := try(); err != nil {
		t.Errorf("the home has it again: %v", err)
	}
}
