package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"vigie/cluster/disk"
	"vigie/cluster/fsm"
	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/seam"
	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/cluster/snapshot"
	"vigie/watchlist"
)

const (
	// walSegment is the size of one log file, preallocated. What was erased leaves the disk
	// with the last entry of its file.
	walSegment = 4 << 20
	// logCache is how many decoded log entries stay in memory, at most 64 KiB
	// each.
	logCache = 256
	// keptSnapshots survive on disk.
	keptSnapshots = 2
)

// replica is the replicated state of a node without any network of its own:
// registry, state machine, log and raft.
type replica struct {
	raft *raft.Raft
	fsm  *fsm.FSM
	reg  *registry.Store
	log  *disk.Log
	// logs is log as raft sees it.
	logs *raftLog
	// snaps are raft's snapshots.
	snaps *snapshotStore
	// opening is the log until start takes it.
	opening *openingLog
	// failures counts writes to the log that failed.
	failures atomic.Uint64
}

// replicaConfig is what openReplica needs.
type replicaConfig struct {
	dir     datadir.Layout
	id      *datadir.Identity
	timing  timing
	cfg     *Config
	indexes []fsm.Index
	logger  *slog.Logger
	disk    *disk.Monitor // nil: nobody watches
	tel     *telemetry    // nil: nobody counts
	// log is being opened already; nil: start opens it.
	log *openingLog
	// repairing: the log was set aside, so it need not reach as far as the registry.
	repairing bool
}

// openingLog is a raft log that is opened while something else goes on.
type openingLog struct {
	done chan struct{}
	log  *disk.Log
	err  error
}

// beginLog opens the raft log, which reads all of it, beside what the caller does.
func beginLog(rc replicaConfig) *openingLog {
	o := &openingLog{done: make(chan struct{})}
	go func() {
		defer close(o.done)
		if err := os.MkdirAll(rc.dir.Raft(), 0o700); err != nil {
			o.err = fmt.Errorf("making the raft folder: %w", err)
			return
		}
		o.log, o.err = openLog(rc, newRaftLogger(rc.logger).Named("wal"))
	}()
	return o
}

// drop closes a log that nobody took.
func (o *openingLog) drop() error {
	if o == nil {
		return nil
	}
	<-o.done
	if o.log == nil {
		return nil
	}
	return o.log.Close()
}

// openState opens the registry and the state machine, which rebuilds the
// indexes. The node can answer from here on.
func openState(rc replicaConfig) (r *replica, err error) {
	defer func() {
		if err != nil {
			err = errors.Join(err, rc.log.drop())
		}
	}()
	reg, err := registry.Open(rc.dir.Registry(), rc.id.NodeKey)
	if err != nil {
		return nil, err
	}
	if err := knowsCommands(reg); err != nil {
		return nil, errors.Join(err, reg.Close())
	}
	reg.Watch(rc.disk.Begin)
	for _, ix := range rc.indexes {
		if w, ok := ix.(*blobWatch); ok {
			w.own = rc.id.Setup.Origin.Country
			w.remote = func() bool { _, err := reg.Home(); return err == nil }
			w.exhibits = func() ([]watchlist.BlobID, error) { return reg.ExhibitPhotos(rc.id.Setup.Origin.Country) }
		}
	}
	f, err := fsm.New(reg, rc.id.ClusterKey, rc.indexes, rc.logger)
	if err != nil {
		return nil, errors.Join(err, reg.Close())
	}
	return &replica{fsm: f, reg: reg, opening: rc.log}, nil
}

// start opens the log and runs raft over trans. A bootstrap configuration is
// written first when given. On an error the caller closes the replica.
func (r *replica) start(rc replicaConfig, trans raft.Transport, bootstrap *raft.Configuration) error {
	logger := newRaftLogger(rc.logger)
	opening := r.opening
	if opening == nil {
		opening = beginLog(rc)
	}
	<-opening.done
	w, err := opening.log, opening.err
	r.opening = nil
	if err != nil {
		return err
	}
	r.log = w
	var store seam.Log = countedLog{w, &r.failures}
	if wrap := rc.cfg.Seams.Log; wrap != nil {
		store = wrap(store)
	}
	logs, err := newRaftLog(store)
	if err != nil {
		return err
	}
	r.logs = logs
	snaps, err := openSnapshots(rc, logger.Named("snapshot"))
	if err != nil {
		return err
	}
	r.snaps = snaps
	conf := rc.raftConfig()
	// The registry is durable, so a snapshot is restored at start only when the
	// registry is older: a crash between receiving and restoring one.
	behind, err := r.takeOver(rc, snaps)
	if err != nil {
		return err
	}
	conf.NoSnapshotRestoreOnStart = !behind && !planted.Alive(planted.Rollback)
	list, err := snaps.List()
	if err != nil {
		return fmt.Errorf("listing snapshots: %w", err)
	}
	if err := r.logCovers(list); err != nil && !rc.repairing {
		return err
	}
	if err := r.startBase(snaps, store); err != nil {
		return err
	}
	if bootstrap != nil {
		if err := raft.BootstrapCluster(conf, logs, store, snaps, trans, *bootstrap); err != nil {
			return fmt.Errorf("bootstrapping raft: %w", err)
		}
	}
	if r.raft, err = raft.NewRaft(conf, rc.watched(r.fsm), logs, store, snaps, trans); err != nil {
		return fmt.Errorf("starting raft: %w", err)
	}
	return nil
}

// openLog opens the raft log.
func openLog(rc replicaConfig, logger hclog.Logger) (*disk.Log, error) {
	opt := disk.Options{Dir: rc.dir.Raft(), Monitor: rc.disk, Segment: cmp.Or(rc.cfg.segment, walSegment), Logger: logger}
	if seams := rc.cfg.Seams; seams.Disk != nil {
		opt.Files, opt.Meta = seams.Disk()
		opt.Segment = cmp.Or(seams.SegmentSize, opt.Segment)
	}
	return disk.OpenLog(opt)
}

func (rc replicaConfig) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(rc.id.Node)
	c.HeartbeatTimeout = max(rc.timing.heartbeat, rc.timing.lease)
	c.ElectionTimeout = rc.timing.election
	c.LeaderLeaseTimeout = rc.timing.lease
	c.CommitTimeout = rc.timing.commit
	c.MaxAppendEntries = rc.timing.batch
	c.BatchApplyCh = true
	c.SnapshotThreshold = rc.cfg.SnapshotThreshold
	c.SnapshotInterval = rc.cfg.SnapshotInterval
	c.TrailingLogs = rc.cfg.TrailingLogs
	c.Logger = newRaftLogger(rc.logger)
	c.NoLegacyTelemetry = true
	// A leader that is removed goes on like every other removed node. Raft would end by
	// itself, and leave its transport open.
	c.ShutdownOnRemove = false
	return c
}

// takeOver restores the newest snapshot if that is ahead of the registry. With no room for that the
// node goes on from the list that it has, if its log does: it can answer, and a leader offers its
// state again. After another failure raft is left to try older snapshots, and behind is true.
func (r *replica) takeOver(rc replicaConfig, snaps *snapshotStore) (behind bool, err error) {
	if behind, err = r.behindSnapshot(snaps, rc.id.ClusterKey); err != nil || !behind {
		return false, err
	}
	list, err := snaps.List()
	if err != nil {
		return false, fmt.Errorf("listing snapshots: %w", err)
	}
	_, in, err := snaps.Open(list[0].ID)
	if err != nil {
		return false, fmt.Errorf("opening a snapshot: %w", err)
	}
	err = rc.watched(r.fsm).Restore(in)
	if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
		return err != nil, nil
	}
	applied, _, _ := r.reg.Position()
	if applied == 0 || r.logCovers(list[1:]) != nil {
		return false, fmt.Errorf("%w: the node can't start without room for a second registry: %w", watchlist.ErrDiskFull, err)
	}
	rc.logger.Error("there is no room to take over the state that another node has sent; the list stays as it was", "event", "restore_put_off", "index", applied, "error", err)
	if err := snaps.forgo(list[0].Index, list[0].Term); err != nil {
		return false, err
	}
	return r.takeOver(rc, snaps)
}

// behindSnapshot reports whether the newest snapshot on disk holds a later state
// than the registry. The file is opened only if its raft index lies ahead, which
// is also so when the last entries were no commands.
func (r *replica) behindSnapshot(snaps raft.SnapshotStore, key snapshot.Sealer) (bool, error) {
	list, err := snaps.List()
	if err != nil {
		return false, fmt.Errorf("listing snapshots: %w", err)
	}
	applied, _, _ := r.reg.Position()
	if len(list) == 0 || list[0].Index <= applied {
		return false, nil
	}
	_, rc, err := snaps.Open(list[0].ID)
	if err != nil {
		return false, fmt.Errorf("opening a snapshot: %w", err)
	}
	in, err := snapshot.NewReader(rc, key)
	if err != nil {
		return false, errors.Join(fmt.Errorf("reading a snapshot: %w", err), rc.Close())
	}
	if err := rc.Close(); err != nil {
		return false, fmt.Errorf("closing a snapshot: %w", err)
	}
	return in.State().Index > applied, nil
}

// logCovers refuses a log that ends before what the registry holds: this node
// would vote for a leader without entries that it has acknowledged. It refuses one, too, that
// begins behind what the snapshots hold: raft would end the process.
func (r *replica) logCovers(list []*raft.SnapshotMeta) error {
	first, err := r.log.FirstIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	end, err := r.log.LastIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	covered := uint64(0)
	if len(list) > 0 {
		covered = list[0].Index
	}
	if first > covered+1 {
		return fmt.Errorf("the raft log begins at %d, the snapshots that can be read end at %d: %w", first, covered, disk.ErrCorrupt)
	}
	end = max(end, covered)
	if applied, _, _ := r.reg.Position(); applied > end {
		return fmt.Errorf("the raft log ends at %d, the registry is at %d: %w", end, applied, fsm.ErrDiverged)
	}
	return nil
}

// startBase brings the log in line with the newest snapshot.
func (r *replica) startBase(snaps raft.SnapshotStore, store seam.Log) error {
	list, err := snaps.List()
	if err != nil {
		return fmt.Errorf("listing snapshots: %w", err)
	}
	if len(list) == 0 {
		return nil
	}
	r.logs.setBase(list[0].Index, list[0].Term)
	return dropReplaced(store, list[0])
}

// stop ends raft, then what it stood on: the log, then the registry. raft closes
// its transport.
func (r *replica) stop() error {
	var errs []error
	// First, so that a state machine waiting for disk space lets raft end.
	r.fsm.Close()
	if r.log != nil {
		r.log.Release()
	}
	if r.raft != nil {
		if err := r.raft.Shutdown().Error(); err != nil {
			errs = append(errs, fmt.Errorf("stopping raft: %w", err))
		}
	}
	if r.log != nil {
		if err := r.log.Close(); err != nil {
			errs = append(errs, fmt.Errorf("closing the raft log: %w", err))
		}
	}
	return errors.Join(append(errs, r.opening.drop(), r.reg.Close())...)
}

// lastCommand is the highest index up to index whose entry reaches the state
// machine: a new leader's first entry and barriers do not reach it. index must
// not lie past this node's log.
func (r *replica) lastCommand(index uint64) (uint64, error) {
	applied := r.fsm.Applied()
	for index > applied {
		var l raft.Log
		switch err := r.log.GetLog(index, &l); {
		case errors.Is(err, raft.ErrLogNotFound):
			// Compacted: a snapshot covers it, so the state machine does too.
			return applied, nil
		case err != nil:
			return 0, fmt.Errorf("reading the raft log: %w", err)
		case l.Type == raft.LogCommand || l.Type == raft.LogConfiguration:
			return index, nil
		}
		index--
	}
	return index, nil
}

// awaitLeader waits until this node leads; for a cluster of one.
func (r *replica) awaitLeader(ctx context.Context) error {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for r.raft.State() != raft.Leader {
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for the first election: %w", errors.Join(watchlist.ErrNoLeader, ctx.Err()))
		case <-tick.C:
		}
	}
	return nil
}
