package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"vigie/cluster/disk"
	"vigie/cluster/fsm"
	"vigie/cluster/registry"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// ErrSetAside: Open found the raft log or the registry damaged and has moved it into the
// folder damaged. Open the node again, with new indexes: it repairs itself then. Each part is
// set aside once; while that lies there, further damage is an error like any other.
var ErrSetAside = errors.New("what is damaged was set aside")

// ErrRepairing: the node's raft log was set aside, and the node has not got the state of
// the others yet.
var ErrRepairing = errors.New("its raft log was damaged and is not repaired yet")

// aside is where a part of the data folder lies while it is made anew. That it lies there is
// all that is noted of a repair: one rename begins it, and no crash leaves half of that.
func (l layout) aside(part string) string { return filepath.Join(l.damaged(), filepath.Base(part)) }

// isAside reports whether a part is being made anew. One that can't be looked for counts as such.
func (l layout) isAside(part string) bool {
	_, err := os.Lstat(l.aside(part))
	return !errors.Is(err, fs.ErrNotExist)
}

// LogSetAside reports whether the node in the data folder dir is without its raft log until it
// has got the state of the others.
func LogSetAside(dir string) bool { return layout(dir).isAside(layout(dir).raft()) }

// setAside moves a part out of the way. Nothing is deleted before it has been replaced: with
// all nodes damaged at once, this is what is left.
func (l layout) setAside(part string) error {
	if l.isAside(part) {
		return fmt.Errorf("an earlier %s lies in %s still", filepath.Base(part), l.damaged())
	}
	if err := os.MkdirAll(l.damaged(), 0o700); err != nil {
		return fmt.Errorf("making a folder for what is damaged: %w", err)
	}
	if err := os.Rename(part, l.aside(part)); err != nil {
		return fmt.Errorf("setting aside what is damaged: %w", err)
	}
	return errors.Join(durable.SyncDir(l.damaged()), durable.SyncDir(string(l)))
}

// dropAside deletes what was replaced: it holds records that may be erased since.
func (l layout) dropAside(part string) error {
	if err := os.RemoveAll(l.aside(part)); err != nil {
		return fmt.Errorf("deleting what was damaged: %w", err)
	}
	if err := durable.SyncDir(l.damaged()); err != nil {
		return err
	}
	_ = os.Remove(l.damaged()) // it stays while another part lies in it
	return nil
}

// registryFailed sets a registry aside that a start found damaged: snapshot and log hold all of it.
func (n *Node) registryFailed(err error) error {
	if !errors.Is(err, registry.ErrCorrupt) {
		return err
	}
	return n.giveUp(n.dir.registry(), partRegistry, err)
}

// raftFailed sets log and snapshots aside that a start found damaged, if there are other voters
// to get the state from.
func (n *Node) raftFailed(ctx context.Context, err error) error {
	voter := func(m watchlist.Member) bool { return m.Role == watchlist.NodeVoter }
	if !slices.ContainsFunc(n.book.others(), voter) {
		return err
	}
	if logDamaged(err) || n.rep.snaps != nil && n.readSnapshot(ctx) != nil && ctx.Err() == nil {
		return n.giveUp(n.dir.raft(), disk.PartLog, err)
	}
	return err
}

// logDamaged reports whether an error of a start is that the raft log can't be trusted.
func logDamaged(err error) bool {
	return errors.Is(err, disk.ErrCorrupt) || errors.Is(err, disk.ErrLost) || errors.Is(err, fsm.ErrDiverged)
}

// giveUp sets a part aside, and gives the error that Open ends with.
func (n *Node) giveUp(path, part string, why error) error {
	if err := n.dir.setAside(path); err != nil {
		return errors.Join(why, err)
	}
	n.log.Error("data on the disk is damaged; it is set aside and made anew. Check the disk", "event", "disk_set_aside", "part", part, "error", why)
	return fmt.Errorf("%w: %w", ErrSetAside, why)
}
