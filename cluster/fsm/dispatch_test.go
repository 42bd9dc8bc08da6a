package fsm

import (
	"reflect"
	"testing"

	"vigie/watchlist/command"
)

// TestEveryKindHasAHandler: a command that decodes but has no handler would stop every node.
func TestEveryKindHasAHandler(t *testing.T) {
	bodies := command.ListBodies()
	if len(handlers) >= len(bodies) {
		t.Errorf("%d kinds are decoded and %d handled", len(bodies), len(handlers))
	}
	for _, body := range bodies {
		_, isHandled := handlers[reflect.TypeOf(body)]
		if _, isGroup := body.(command.Group); !isHandled && !isGroup {
			t.Errorf("handlers has no row for %T", body)
		}
	}
}
