package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"vigie/cluster/disk"
	"vigie/cluster/fsm"
	"vigie/cluster/internal/datadir"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// ErrSetAside: Open found the raft log or the registry damaged and has moved it into the
// folder damaged. Open the node again, with new indexes: it repairs itself then. Each part is
// set aside once; while that lies there, further damage is an error like any other.
var ErrSetAside = errors.New("what is damaged was set aside")

// ErrRepairing: the node's raft log was set aside, and the node has not got the state of
// the others yet.
var ErrRepairing = errors.New("its raft log was damaged and is not repaired yet")

// LogSetAside reports whether the node in the data folder dir is without its raft log until it
// has got the state of the others.
func LogSetAside(dir string) bool { return datadir.Layout(dir).Quarantined(datadir.Layout(dir).Raft()) }

// registryFailed sets a registry aside that a start found damaged: snapshot and log hold all of it.
func (n *Node) registryFailed(err error) error {
	if !errors.Is(err, registry.ErrCorrupt) {
		return err
	}
	return n.giveUp(n.dir.Registry(), partRegistry, err)
}

// raftFailed sets log and snapshots aside that a start found damaged, if there are other voters
// to get the state from.
func (n *Node) raftFailed(ctx context.Context, err error) error {
	voter := func(m watchlist.Member) bool { return m.Role == watchlist.NodeVoter }
	if !slices.ContainsFunc(n.directory.Others(), voter) {
		return err
	}
	if logDamaged(err) || n.rep.Snapshots != nil && n.rep.VerifySnapshot(ctx) != nil && ctx.Err() == nil {
		return n.giveUp(n.dir.Raft(), disk.PartLog, err)
	}
	return err
}

// logDamaged reports whether an error of a start is that the raft log can't be trusted.
func logDamaged(err error) bool {
	return errors.Is(err, disk.ErrCorrupt) || errors.Is(err, disk.ErrLost) || errors.Is(err, fsm.ErrDiverged)
}

// giveUp sets a part aside, and gives the error that Open ends with.
func (n *Node) giveUp(path, part string, why error) error {
	if err := n.dir.Quarantine(path); err != nil {
		return errors.Join(why, err)
	}
	n.log.Error("data on the disk is damaged; it is set aside and made anew. Check the disk", "event", "disk_set_aside", "part", part, "error", why)
	return fmt.Errorf("%w: %w", ErrSetAside, why)
}
