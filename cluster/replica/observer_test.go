package replica

import (
	"errors"
	"log/slog"
	"os"
	"testing"

	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
)

// TestApplyingLeavesADamagedRegistry: a node that ends over a damaged record does not meet it again.
func TestApplyingLeavesADamagedRegistry(t *testing.T) {
	t.Parallel()
	for why, aside := range map[error]bool{registry.ErrCorrupt: true, errors.New("another fault"): false} {
		w := observedFSM{log: slog.New(slog.DiscardHandler), dir: datadir.Layout(t.TempDir())}
		must(t, os.WriteFile(w.dir.Registry(), nil, 0o600))
		func() {
			defer func() {
				if v := recover(); v != why {
					t.Errorf("the panic became %v", v)
				}
			}()
			defer w.quarantineOnPanic()
			panic(why)
		}()
		if got := w.dir.Quarantined(w.dir.Registry()); got != aside {
			t.Errorf("%v: set aside %v", why, got)
		}
	}
}
