package server

import (
	"context"
	"log/slog"
	"time"

	"github.com/coreos/go-systemd/v22/daemon"

	"vigie/internal/wait"
)

// notifyReady tells the service manager, if there is one, that the node is ready, and feeds its watchdog while isAlive
// returns true. The returned function announces that the node is stopping.
func notifyReady(ctx context.Context, isAlive func() bool, log *slog.Logger) (stopping func()) {
	notify := func(state string) {
		if _, err := daemon.SdNotify(false, state); err != nil {
			log.Warn("the service manager could not be told", "state", state, "error", err)
		}
	}
	notify(daemon.SdNotifyReady)
	if every, err := daemon.SdWatchdogEnabled(false); err == nil && every > 0 {
		go func() {
			tick := time.NewTicker(every / 3)
			defer tick.Stop()
			for {
				if !wait.Until(ctx, tick.C) {
					return
				}
				if isAlive() {
					notify(daemon.SdNotifyWatchdog)
				}
			}
		}()
	}
	return func() { notify(daemon.SdNotifyStopping) }
}
