package audit_test

import (
	"context"
	"errors"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/node/audit"
	"vigie/watchlist"
)

// TestReseal: a log that was sealed anew while events came in is whole under the new key
// alone, with the hashes that it had.
func TestReseal(t *testing.T) {
	key, err := seal.NewKey()
	testkit.Must(t, err)
	dir := filepath.Join(t.TempDir(), "audit")
	l, err := audit.Open(dir, audit.Options{Sealer: key, Node: "n1", SegmentSize: 4096})
	testkit.Must(t, err)
	event := watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Principal: "u1", Role: watchlist.RoleOfficer, Outcome: "ok"}
	for range 100 {
		if _, err := l.Append(t.Context(), event); err != nil {
			t.Fatal(err)
		}
	}
	count, head := l.Head()
	next, err := key.Renewed()
	testkit.Must(t, err)
	key.Become(next)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var beside atomic.Int64
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			if _, err := l.Append(context.Background(), event); err != nil {
				t.Error(err)
				return
			}
			beside.Add(1)
		}
	}()
	why := event
	why.Operation = "sealAnew"
	segments := 0
	testkit.Must(t, l.Reseal(t.Context(), why, key.Current, func(n int) { segments += n }))
	stop()
	<-done
	if segments < 3 {
		t.Errorf("only %d segments", segments)
	}
	testkit.Must(t, l.Close())
	alone, err := key.Alone()
	testkit.Must(t, err)
	r, err := audit.Verify(dir, alone)
	testkit.Must(t, err)
	if want := count + uint64(beside.Load()) + 1; r.Events < want || r.Events > want+2 {
		t.Errorf("%d events, want %d", r.Events, want)
	}
	again, err := audit.Open(dir, audit.Options{Sealer: alone, Node: "n1"})
	testkit.Must(t, err)
	defer again.Close()
	list, err := again.Read(count+1, 1)
	if err != nil || len(list) != 1 || string(list[0].Prev) != string(head) {
		t.Errorf("the chain changed: %v", err)
	}
}

// pausingSealer calls pause, if set, before it opens the next record.
type pausingSealer struct {
	*seal.Key
	pause atomic.Pointer[func()]
}

func (s *pausingSealer) Open(sealed, ad []byte) ([]byte, error) {
	if pause := s.pause.Load(); pause != nil && string(ad) == "vigie/audit/event/1" && s.pause.CompareAndSwap(pause, nil) {
		(*pause)()
	}
	return s.Key.Open(sealed, ad)
}

// TestResealWaitsForReaders: a reader that opened a segment before it was replaced still needs the old key.
// If that key is destroyed under it, an intact log is reported as damaged.
func TestResealWaitsForReaders(t *testing.T) {
	for name, read := range map[string]func(*audit.Log) error{
		"Read":   func(l *audit.Log) error { _, err := l.Read(1, 1); return err },
		"Verify": func(l *audit.Log) error { _, err := l.Verify(); return err },
	} {
		t.Run(name, func(t *testing.T) {
			key, err := seal.NewKey()
			testkit.Must(t, err)
			sealer := &pausingSealer{Key: key}
			l, err := audit.Open(filepath.Join(t.TempDir(), "audit"), audit.Options{Sealer: sealer, Node: "n1"})
			testkit.Must(t, err)
			defer l.Close()
			event := watchlist.AuditEvent{Kind: watchlist.AuditSearch, Operation: "match", Principal: "u1", Outcome: "ok"}
			_, appendErr := l.Append(t.Context(), event)
			next, renewErr := key.Renewed()
			alone, aloneErr := next.Alone()
			testkit.Must(t, errors.Join(appendErr, renewErr, aloneErr))
			key.Become(next)
			rotated := make(chan struct{})
			sealer.pause.Store(new(func() {
				go func() {
					defer close(rotated)
					if err := l.Reseal(t.Context(), event, key.Current, func(int) {}); err != nil {
						t.Error(err)
					}
					key.Become(alone)
				}()
				select {
				case <-rotated:
				case <-time.After(2 * time.Second): // Reseal waits, as it should
				}
			}))
			if err := read(l); err != nil {
				t.Error(err)
			}
			<-rotated
		})
	}
}
