package replica

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"

	"vigie/watchlist"
)

func TestWriteDuringShutdownMayHaveBeenCommitted(t *testing.T) {
	if err := ClassifyError(raft.ErrRaftShutdown); !errors.Is(err, watchlist.ErrOutcomeUnknown) || errors.Is(err, watchlist.ErrNoLeader) {
		t.Errorf("a caller would repeat the write: %v", err)
	}
}
