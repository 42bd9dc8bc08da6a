package repair

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
)

// ErrSetAside means that a start has quarantined a damaged part. The next start rebuilds that part.
var ErrSetAside = errors.New("what is damaged was set aside")

// ErrRepairing: the node's raft log was set aside, and the node has not got the state of
// the others yet.
var ErrRepairing = errors.New("its raft log was damaged and is not repaired yet")

// Quarantine moves a damaged log or registry out of the way, and knows what is being rebuilt. It is safe for concurrent use.
type Quarantine struct {
	dir        datadir.Layout
	disk       *disk.Monitor
	log        *slog.Logger
	onRepaired func()

	repairing  atomic.Bool   // see IsRepairing
	remake     chan struct{} // see RebuildRequested
	remakeOnce sync.Once
}

// OpenQuarantine takes up what an earlier run has quarantined. Call it before raft starts. onRepaired counts the finished repairs.
func OpenQuarantine(dir datadir.Layout, monitor *disk.Monitor, log *slog.Logger, onRepaired func()) *Quarantine {
	q := &Quarantine{dir: dir, disk: monitor, log: log, onRepaired: onRepaired, remake: make(chan struct{})}
	if dir.Quarantined(dir.Raft()) {
		q.repairing.Store(true)
		monitor.Damage(partRepair, repairAdvice) // A node with a corrupt disk asks for no votes.
	}
	return q
}

// IsRepairing reports whether the raft log is in quarantine. The node takes no part in raft meanwhile.
func (q *Quarantine) IsRepairing() bool { return q.repairing.Load() }

// Guard lets no connection reach raft while the raft log is in quarantine.
func (q *Quarantine) Guard(stream raft.StreamLayer) raft.StreamLayer {
	return gate{stream, &q.repairing}
}

// RebuildRequested is closed when a scrub has found the registry damaged, and a restart can rebuild the registry.
func (q *Quarantine) RebuildRequested() <-chan struct{} { return q.remake }

func (q *Quarantine) requestRebuild() { q.remakeOnce.Do(func() { close(q.remake) }) }

// Close quarantines the registry if a rebuild was requested. Call it after the replica has stopped.
func (q *Quarantine) Close() error {
	select {
	case <-q.remake:
		return q.dir.Quarantine(q.dir.Registry())
	default:
		return nil
	}
}

// releaseLog deletes the damaged raft log, and lets the node take part in raft again.
func (q *Quarantine) releaseLog() {
	// If it stays, the next start repairs once more, which harms nobody.
	if err := q.dir.DropQuarantined(q.dir.Raft()); err != nil {
		q.log.Warn("the damaged raft log could not be deleted", "error", err)
	}
	q.repairing.Store(false)
	q.disk.Mended(partRepair)
}

// reportRepair tells the operator, who is to look at the disk. index is the last raft index applied.
func (q *Quarantine) reportRepair(text, part string, index uint64, begin time.Time) {
	q.onRepaired()
	q.log.Warn(text, "event", "repaired", "part", part, "index", index, "took_ms", time.Since(begin).Milliseconds())
}

// OpenReplica is replica.Open for a node that starts. It gives no replica whose registry is missing or damaged. The caller
// must stop a replica that comes with an error.
func (q *Quarantine) OpenReplica(rc replica.Config) (*replica.Replica, error) {
	if err := q.checkRegistryExists(); err != nil {
		return nil, err
	}
	rc.Repairing = q.IsRepairing()
	rc.PreloadLog = !rc.Repairing
	rc.VerifyRegistry = true
	rep, err := replica.Open(rc)
	if err != nil {
		return nil, err
	}
	if setup, err := registry.Cluster.Get(rep.Registry); err == nil && setup.Origin.Country != rc.Identity.Setup.Origin.Country {
		return rep, fmt.Errorf("%w: it names another country than the registry", datadir.ErrIdentityDamaged)
	}
	if !rc.Repairing || !q.canReplaceLog(rep.Registry) {
		return rep, nil
	}
	return rep, q.replaceLog(rc, rep.Registry)
}

// checkRegistryExists fails for a node that has run, and whose registry is gone or empty. It would otherwise answer from each state
// that it passes while it reads its log again.
func (q *Quarantine) checkRegistryExists() error {
	info, err := os.Stat(q.dir.Registry())
	isGone := errors.Is(err, fs.ErrNotExist) || (err == nil && info.Size() == 0)
	if _, err := os.Stat(q.dir.Audit()); err != nil || !isGone || q.dir.Quarantined(q.dir.Registry()) {
		return nil
	}
	// The empty file is what goes into quarantine.
	return errors.Join(fmt.Errorf("the registry is missing or empty: %w", registry.ErrCorrupt), os.WriteFile(q.dir.Registry(), nil, 0o600))
}

// HandleRegistryError sets a registry aside that a start found damaged: snapshot and log hold all of it.
func (q *Quarantine) HandleRegistryError(err error) error {
	if !errors.Is(err, registry.ErrCorrupt) {
		return err
	}
	return q.giveUp(q.dir.Registry(), partRegistry, err)
}

// HandleRaftError sets log and snapshots aside that a start found damaged, if there are other voters
// to get the state from, or if the node is an edge post.
func (q *Quarantine) HandleRaftError(ctx context.Context, rep *replica.Replica, others []watchlist.Member, err error) error {
	voter := func(m watchlist.Member) bool { return m.Role == watchlist.NodeVoter }
	isPost := len(others) == 0 && q.canReplaceLog(rep.Registry)
	if !slices.ContainsFunc(others, voter) && !isPost {
		return err
	}
	if logDamaged(err) || rep.Snapshots != nil && rep.VerifySnapshot(ctx) != nil && ctx.Err() == nil {
		return q.giveUp(q.dir.Raft(), disk.PartLog, err)
	}
	return err
}

// logDamaged reports whether an error of a start is that the raft log can't be trusted.
func logDamaged(err error) bool {
	return errors.Is(err, disk.ErrCorrupt) || errors.Is(err, disk.ErrLost) || errors.Is(err, fsm.ErrDiverged)
}

// giveUp sets a part aside, and gives the error that Open ends with.
func (q *Quarantine) giveUp(path, part string, why error) error {
	if err := q.dir.Quarantine(path); err != nil {
		return errors.Join(why, err)
	}
	q.log.Error("data on the disk is damaged; it is set aside and made anew. Check the disk",
		"event", "disk_set_aside", "part", part, "error", why)
	return fmt.Errorf("%w: %w", ErrSetAside, why)
}
