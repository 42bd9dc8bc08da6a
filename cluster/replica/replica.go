package replica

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
	"golang.org/x/sync/errgroup"

	"vigie/cluster/fsm"
	"vigie/cluster/member/transport"
	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/cluster/replica/snapshot"
	"vigie/cluster/seam"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// walSegment is the size of a preallocated log file. An erased record leaves the disk only with its whole file.
	walSegment = 4 << 20
	// logCache is how many decoded log entries, of at most 64 KiB each, stay in memory.
	logCache = 256
	// keptSnapshots is how many snapshots stay on disk.
	keptSnapshots = 2
)

// Replica is a node's copy of the replicated state: registry, state machine, raft log and raft itself.
// Open sets FSM and Registry, and Start sets the other fields.
type Replica struct {
	Raft     *raft.Raft
	FSM      *fsm.FSM
	Registry *registry.Store
	// Log is the raft log on disk, and Store the same log as raft sees it.
	Log       *disk.Log
	Store     *LogStore
	Snapshots *SnapshotStore

	cfg      Config
	opening  *openingLog   // the preloaded log, until Start takes it
	failures atomic.Uint64 // failed writes to the log
	pending  pendingFutures
}

// Config configures a Replica. Dir, Identity, Raft and Logger are required.
type Config struct {
	Dir      datadir.Layout
	Identity *datadir.Identity
	Raft     *raft.Config
	Logger   *slog.Logger
	Indexes  []fsm.Index
	Disk     *disk.Monitor
	Observer Observer
	Seams    seam.Seams
	// OnRegistry gets the registry before the indexes are rebuilt.
	OnRegistry func(*registry.Store)
	// SegmentSize is the size of a log file in bytes, or 0 for walSegment.
	SegmentSize int
	// PreloadLog makes Open read the raft log while it rebuilds the indexes.
	PreloadLog bool
	// VerifyRegistry makes Open check all records for damage meanwhile.
	VerifyRegistry bool
	// Repairing means that the log was quarantined, so the log may end before the registry does.
	Repairing bool
}

// openingLog is a raft log that is being opened in the background.
type openingLog struct {
	done chan struct{}
	log  *disk.Log
	err  error
}

// openLogAsync opens the raft log in the background, because opening reads the whole log.
func openLogAsync(rc Config) *openingLog {
	o := &openingLog{done: make(chan struct{})}
	go func() {
		defer close(o.done)
		if err := os.MkdirAll(rc.Dir.Raft(), 0o700); err != nil {
			o.err = fmt.Errorf("making the raft folder: %w", err)
			return
		}
		o.log, o.err = openLog(rc, NewLogger(rc.Logger).Named("wal"))
	}()
	return o
}

// discard closes a log that Start never took.
func (o *openingLog) discard() error {
	if o == nil {
		return nil
	}
	<-o.done
	if o.log == nil {
		return nil
	}
	return o.log.Close()
}

// Open opens the registry and the state machine, which rebuilds the indexes. The node can answer from then on.
func Open(rc Config) (r *Replica, err error) {
	var opening *openingLog
	if rc.PreloadLog {
		opening = openLogAsync(rc)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, opening.discard())
		}
	}()
	reg, err := registry.Open(rc.Dir.Registry(), rc.Identity.NodeKey)
	if err != nil {
		return nil, err
	}
	if err := checkFeatureLevel(reg); err != nil {
		return nil, errors.Join(err, reg.Close())
	}
	reg.Watch(rc.Disk.Begin)
	if rc.OnRegistry != nil {
		rc.OnRegistry(reg)
	}
	var verifying errgroup.Group
	if rc.VerifyRegistry {
		verifying.Go(func() error { return reg.Check(context.Background()) })
	}
	f, err := fsm.New(reg, rc.Identity.ClusterKey, rc.Indexes, rc.Logger)
	if err := errors.Join(err, verifying.Wait()); err != nil {
		return nil, errors.Join(err, reg.Close())
	}
	return &Replica{FSM: f, Registry: reg, cfg: rc, opening: opening}, nil
}

// Start opens the log and runs raft over trans. If bootstrap is not nil, it is written as the first configuration.
// After an error the caller must call Stop.
func (r *Replica) Start(trans raft.Transport, bootstrap *raft.Configuration) error {
	rc := r.cfg
	opening := r.opening
	if opening == nil {
		opening = openLogAsync(rc)
	}
	<-opening.done
	w, err := opening.log, opening.err
	r.opening = nil
	if err != nil {
		return err
	}
	r.Log = w
	var store seam.Log = countedLog{w, &r.failures}
	if wrap := rc.Seams.Log; wrap != nil {
		store = wrap(store)
	}
	logs, err := newLogStore(store)
	if err != nil {
		return err
	}
	r.Store = logs
	snaps, err := openSnapshots(rc, NewLogger(rc.Logger).Named("snapshot"))
	if err != nil {
		return err
	}
	r.Snapshots = snaps
	conf := rc.Raft
	// The registry is durable, so a start restores a snapshot only after a crash between receiving and restoring it.
	behind, err := r.restoreNewest(rc, snaps)
	if err != nil {
		return err
	}
	conf.NoSnapshotRestoreOnStart = !behind && !planted.Alive(planted.Rollback)
	list, err := snaps.List()
	if err != nil {
		return fmt.Errorf("listing snapshots: %w", err)
	}
	if err := r.checkLogCoverage(list); err != nil && !rc.Repairing {
		return err
	}
	if err := r.alignLog(snaps, store); err != nil {
		return err
	}
	if bootstrap != nil {
		if err := raft.BootstrapCluster(conf, logs, store, snaps, trans, *bootstrap); err != nil {
			return fmt.Errorf("bootstrapping raft: %w", err)
		}
	}
	logs.isStarting.Store(true)
	defer logs.isStarting.Store(false)
	r.Raft, err = raft.NewRaft(conf, rc.observed(r.FSM), logs, store, snaps, trans)
	return wrap.Error(err, "starting raft")
}

// OpenOffline opens the state and the log of a stopped node without running raft. It also returns the newest
// snapshot, or nil if there is none.
func OpenOffline(rc Config) (_ *Replica, newest *raft.SnapshotMeta, err error) {
	r, err := Open(rc)
	if err != nil {
		return nil, nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, r.Stop())
		}
	}()
	if r.Log, err = openLog(rc, NewLogger(rc.Logger)); err != nil {
		return nil, nil, err
	}
	snaps, err := raft.NewFileSnapshotStoreWithLogger(rc.Dir.Raft(), keptSnapshots, NewLogger(rc.Logger))
	if err != nil {
		return nil, nil, fmt.Errorf("opening the snapshots: %w", err)
	}
	list, err := snaps.List()
	if err != nil {
		return nil, nil, fmt.Errorf("listing snapshots: %w", err)
	}
	if err := r.checkLogCoverage(list); err != nil || len(list) == 0 {
		return r, nil, err
	}
	// As in Start: otherwise a recovery would commit the replaced entries and offer them to others.
	return r, list[0], dropReplaced(r.Log, list[0])
}

func openLog(rc Config, logger hclog.Logger) (*disk.Log, error) {
	opt := disk.Options{Dir: rc.Dir.Raft(), Monitor: rc.Disk, Segment: cmp.Or(rc.SegmentSize, walSegment), Logger: logger}
	if seams := rc.Seams; seams.Disk != nil {
		opt.Files, opt.Meta = seams.Disk()
		opt.Segment = cmp.Or(seams.SegmentSize, opt.Segment)
	}
	return disk.OpenLog(opt)
}

// restoreNewest restores the newest snapshot if the snapshot is ahead of the registry. If there is no room and the log
// continues from the registry, the snapshot is discarded: the node answers from its old list until a leader offers the
// state again. After any other failure behind is true, and raft tries the older snapshots.
func (r *Replica) restoreNewest(rc Config, snaps *SnapshotStore) (behind bool, err error) {
	if behind, err = r.behindSnapshot(snaps, rc.Identity.ClusterKey); err != nil || !behind {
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
	err = rc.observed(r.FSM).Restore(in)
	if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
		return err != nil, nil
	}
	applied, _, _ := r.Registry.Position()
	if applied == 0 || r.checkLogCoverage(list[1:]) != nil {
		return false, fmt.Errorf("%w: the node can't start without room for a second registry: %w", watchlist.ErrDiskFull, err)
	}
	rc.Logger.Error("there is no room to take over the state that another node has sent; the list stays as it was",
		"event", "restore_put_off", "index", applied, "error", err)
	if err := snaps.discard(list[0].Index, list[0].Term); err != nil {
		return false, err
	}
	return r.restoreNewest(rc, snaps)
}

// behindSnapshot reports whether the newest snapshot holds a later state than the registry. A higher raft index alone
// does not prove that, because the last entries may not be commands.
func (r *Replica) behindSnapshot(snaps raft.SnapshotStore, key registry.Sealer) (bool, error) {
	list, err := snaps.List()
	if err != nil {
		return false, fmt.Errorf("listing snapshots: %w", err)
	}
	applied, _, _ := r.Registry.Position()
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

// checkLogCoverage refuses a log that ends before the registry: the node could vote for a leader that lacks entries
// the node has acknowledged. It also refuses a gap between snapshot and log, on which raft would panic.
func (r *Replica) checkLogCoverage(list []*raft.SnapshotMeta) error {
	first, err := r.Log.FirstIndex()
	if err != nil {
		return fmt.Errorf("reading the raft log: %w", err)
	}
	end, err := r.Log.LastIndex()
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
	if applied, _, _ := r.Registry.Position(); applied > end {
		return fmt.Errorf("the raft log ends at %d, the registry is at %d: %w", end, applied, fsm.ErrDiverged)
	}
	return nil
}

// alignLog makes the log agree with the newest snapshot.
func (r *Replica) alignLog(snaps raft.SnapshotStore, store seam.Log) error {
	list, err := snaps.List()
	if err != nil {
		return fmt.Errorf("listing snapshots: %w", err)
	}
	if len(list) == 0 {
		return nil
	}
	r.Store.setBase(list[0].Index, list[0].Term)
	return dropReplaced(store, list[0])
}

// Stop shuts down raft, which closes its transport, and then closes the log and the registry.
func (r *Replica) Stop() error {
	var errs []error
	// The state machine closes first, because raft cannot stop while the state machine waits for disk space.
	r.FSM.Close()
	if r.Log != nil {
		r.Log.Release()
	}
	if r.Raft != nil {
		if err := r.Raft.Shutdown().Error(); err != nil {
			errs = append(errs, fmt.Errorf("stopping raft: %w", err))
		}
	}
	if r.Log != nil {
		if err := r.Log.Close(); err != nil {
			errs = append(errs, fmt.Errorf("closing the raft log: %w", err))
		}
	}
	return errors.Join(append(errs, r.opening.discard(), r.Registry.Close())...)
}

// LastCommand returns the highest index up to index whose entry reaches the state machine. Barriers and a new leader's
// first entry do not. The index must not lie past the end of this node's log.
func (r *Replica) LastCommand(index uint64) (uint64, error) {
	applied := r.FSM.Applied()
	for index > applied {
		var l raft.Log
		switch err := r.Log.GetLog(index, &l); {
		case errors.Is(err, raft.ErrLogNotFound):
			// The entry was compacted, so the state machine has applied it.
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

// Leader returns the leader that this node knows of, or "".
func (r *Replica) Leader() watchlist.NodeID {
	_, id := r.Raft.LeaderWithID()
	return watchlist.NodeID(id)
}

// Leads reports whether this node believes that it leads.
func (r *Replica) Leads() bool { return r.Raft.State() == raft.Leader }

// AwaitLeader waits until this node leads. It is meant for a cluster of one.
func (r *Replica) AwaitLeader(ctx context.Context) error {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for !r.Leads() {
		if !wait.Until(ctx, tick.C) {
			return fmt.Errorf("waiting for the first election: %w", errors.Join(watchlist.ErrNoLeader, ctx.Err()))
		}
	}
	return nil
}

// checkFeatureLevel refuses a registry whose cluster may write commands that this binary cannot read.
func checkFeatureLevel(reg *registry.Store) error {
	inForce, err := reg.Level()
	if err != nil {
		return fmt.Errorf("reading the feature level in force: %w", err)
	}
	if inForce > command.Level {
		return fmt.Errorf(
			"the cluster's commands need reader %d, this binary has %d: %w", inForce, command.Level, transport.ErrOlderRelease,
		)
	}
	return nil
}
