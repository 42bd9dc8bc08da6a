package evidence

import (
	"encoding/hex"
	"log/slog"
	"strings"
	"testing"

	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/watchlist"
)

// TestVerifiedAgainstOthers: a log that is whole, and not the one that the other nodes remember,
// is told from the true one.
func TestVerifiedAgainstOthers(t *testing.T) {
	l := emptyAudit(t)
	for range 3 {
		if _, err := l.Append(t.Context(), watchlist.AuditEvent{Kind: watchlist.AuditRead, Outcome: "ok"}); err != nil {
			t.Fatal(err)
		}
	}
	events, err := l.Read(1, 3)
	if err != nil {
		t.Fatal(err)
	}
	whole, err := l.Verify()
	if err != nil {
		t.Fatal(err)
	}
	end, err := hex.DecodeString(whole.Head)
	if err != nil {
		t.Fatal(err)
	}
	for name, x := range map[string]struct {
		last watchlist.AuditCheckpoint
		err  error
		same bool
	}{
		"nothing remembered": {watchlist.AuditCheckpoint{}, watchlist.ErrNotFound, true},
		"a part":             {watchlist.AuditCheckpoint{Last: 2, Head: events[2].Prev}, nil, true},
		"all":                {watchlist.AuditCheckpoint{Last: 3, Head: end}, nil, true},
		"another part":       {watchlist.AuditCheckpoint{Last: 2, Head: events[1].Prev}, nil, false},
		"another end":        {watchlist.AuditCheckpoint{Last: 3, Head: events[2].Prev}, nil, false},
		"more than there is": {watchlist.AuditCheckpoint{Last: 4, Head: end}, nil, false},
	} {
		got, err := CheckedLog{l, func() (watchlist.AuditCheckpoint, error) { return x.last, x.err }}.Verify()
		if err != nil || (got.Damage == "") != x.same || !x.same && !strings.Contains(got.Damage, "other nodes remember") ||
			x.same && got.Remembered != x.last.Last {
			t.Errorf("%s: %+v %v", name, got, err)
		}
	}
}

// emptyAudit is an audit log of its own.
func emptyAudit(t *testing.T) *audit.Log {
	t.Helper()
	key, err := seal.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	l, err := audit.Open(t.TempDir(), audit.Options{Sealer: key, Node: "n1", Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}
