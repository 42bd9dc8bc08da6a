package upstream

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// TestEager: a link that comes back while a try to connect hangs is noticed within
// seconds, one that stays cut is given up, and no connection is left open.
func TestEager(t *testing.T) {
	refused := &net.OpError{Op: "dial", Err: errors.New("no route")}
	for name, c := range map[string]struct {
		// up is when tries begin to succeed, after a round trip of a second.
		up   time.Duration
		want time.Duration
	}{
		"up": {0, time.Second}, "back while it hangs": {3 * time.Second, 5 * time.Second}, "down": {time.Hour, 6*time.Second + dialTimeout},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				begin, open := time.Now(), 0
				conn, err := eager(func(ctx context.Context, _, _ string) (net.Conn, error) {
					wait := dialTimeout // what was sent into a cut link is lost
					if time.Since(begin) >= c.up {
						wait = time.Second
					}
					select {
					case <-time.After(wait):
					case <-ctx.Done():
						return nil, ctx.Err()
					}
					if wait == dialTimeout {
						return nil, refused
					}
					open++
					ours, _ := net.Pipe()
					return ours, nil
				})(t.Context(), "tcp", "partner")
				if took := time.Since(begin); took != c.want || (err == nil) != (c.up < time.Hour) {
					t.Errorf("%v after %v, want %v", err, took, c.want)
				}
				if err != nil && !unreachable(err) {
					t.Errorf("no reason to try again soon: %v", err)
				}
				synctest.Wait()
				if conn != nil && open != 1 {
					t.Errorf("%d connections", open)
				}
			})
		})
	}
	if patience(refused) > 3*time.Second || patience(&statusError{status: 404}) != lastPause {
		t.Error("the pauses")
	}
}
