package server

import (
	"context"
	"log/slog"
	"time"

	"github.com/coreos/go-systemd/v22/daemon"
)

// notifyReady tells the service manager, if there is one, that the node serves, and as
// long as it answers for itself that it lives. What it returns says that the node stops.
func notifyReady(ctx context.Context, answers func() bool, log *slog.Logger) (stopping func()) {
	say := func(state string) {
		if _, err := daemon.SdNotify(false, state); err != nil {
			log.Warn("the service manager could not be told", "state", state, "error", err)
		}
	}
	say(daemon.SdNotifyReady)
	if every, err := daemon.SdWatchdogEnabled(false); err == nil && every > 0 {
		go func() {
			tick := time.NewTicker(every / 3)
			defer tick.Stop()
			for {
				select {
				case <-tick.C:
				case <-ctx.Done():
					return
				}
				if answers() {
					say(daemon.SdNotifyWatchdog)
				}
			}
		}()
	}
	return func() { say(daemon.SdNotifyStopping) }
}
