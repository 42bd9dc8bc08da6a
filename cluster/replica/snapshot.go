package replica

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"vigie/cluster/fsm"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/cluster/store/datadir"
	"vigie/internal/wait"
)

// TakeSnapshot has raft write a snapshot and waits for it. While the caller waits, snapshots are written without the
// rests that otherwise leave the processor to searches.
func (r *Replica) TakeSnapshot(ctx context.Context) error {
	defer r.FSM.Hurry()()
	return r.Await(ctx, r.Raft.Snapshot())
}

// VerifySnapshot reads the newest snapshot to its end, if there is one. The check stops early when ctx ends.
func (r *Replica) VerifySnapshot(ctx context.Context) (err error) {
	list, err := r.Snapshots.List()
	if err != nil || len(list) == 0 {
		return err // raft says what it was doing
	}
	_, rc, err := r.Snapshots.Open(list[0].ID)
	if err != nil {
		return fmt.Errorf("opening a snapshot: %w", err)
	}
	defer func() { err = errors.Join(err, rc.Close()) }()
	in, err := snapshot.NewReader(rc, r.cfg.Identity.ClusterKey)
	for err == nil && ctx.Err() == nil {
		_, err = in.Next()
	}
	return wait.Ignore(err, io.EOF)
}

// Seed writes the snapshot and the term from which raft starts a cluster of one with the state v.
func Seed(dir datadir.Layout, id *datadir.Identity, v *registry.View) (err error) {
	st := v.State()
	if st.Index == 0 || st.Term == 0 {
		return errors.New("the backup holds no state")
	}
	if err := os.MkdirAll(dir.Raft(), 0o700); err != nil {
		return fmt.Errorf("making the raft folder: %w", err)
	}
	logger := NewLogger(slog.New(slog.DiscardHandler))
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir.Raft(), keptSnapshots, logger)
	if err != nil {
		return fmt.Errorf("opening the snapshots: %w", err)
	}
	addr := transport.RaftAddress(id.Node)
	_, trans := raft.NewInmemTransport(addr)
	sink, err := snaps.Create(1, st.Index, st.Term, OnlyVoter(id), 1, trans)
	if err != nil {
		return fmt.Errorf("making a snapshot: %w", err)
	}
	if err := fsm.WriteSnapshot(sink, id.ClusterKey, v); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	if err := sink.Close(); err != nil {
		return fmt.Errorf("making a snapshot: %w", err)
	}
	// New terms must follow those of the state.
	w, err := wal.Open(dir.Raft(), wal.WithSegmentSize(walSegment), wal.WithLogger(logger))
	if err != nil {
		return fmt.Errorf("opening the raft log: %w", err)
	}
	return errors.Join(w.SetUint64([]byte("CurrentTerm"), st.Term), w.Close())
}

// OnlyVoter returns the raft configuration of a cluster of one.
func OnlyVoter(id *datadir.Identity) raft.Configuration {
	self := raft.Server{ID: raft.ServerID(id.Node), Address: transport.RaftAddress(id.Node), Suffrage: raft.Voter}
	return raft.Configuration{Servers: []raft.Server{self}}
}
