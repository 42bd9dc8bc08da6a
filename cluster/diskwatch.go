package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	// diskEvery is how often a leader looks at its disk's state, handEvery how long
	// it waits between two tries to give leadership away.
	diskEvery = 100 * time.Millisecond
	handEvery = 2 * time.Second
)

// watchDisk begins to watch the disk of the data folder.
func (n *Node) watchDisk() error {
	var err error
	n.Disk, err = disk.Watch(string(n.Dir), n.Config.DiskLimits, n.Log)
	n.veto = &veto{disk: n.Disk, healthier: n.healthier, patience: softVeto * n.timing.election}
	return err
}

// choosePace returns the pace of the loops that serve the other members. They sleep only on a node that is alone, such as an edge post.
func choosePace(n *Node) *wait.Pace {
	if len(n.Directory.Others()) > 0 || !n.Leads() {
		return nil
	}
	return n.Disk.Pace()
}

// healthy reports whether a member may take over for its disk. One that says
// nothing is of a release that does not know its disk.
func (p progressReply) healthy() bool {
	return p.Disk == "" || p.Disk == disk.Healthy.String()
}

// diskLoop gives leadership to a voter with a healthy disk while this node's is
// not. A leader whose disk hangs has lost it by then, see veto. Damage that anybody comes
// across has everything read back, and mended.
func (n *Node) diskLoop(ctx context.Context) {
	var tried time.Time
	was := n.Disk.State()
	for n.Disk.Pace().Pause(ctx, diskEvery) {
		state := n.Disk.State()
		if state == disk.Corrupt && was != state {
			n.scrubber.Wake() // unless it is asked for already
		}
		was = state
		if state == disk.Healthy || !n.Leads() || !n.Replica.HasOtherVoter() || time.Since(tried) < handEvery {
			continue
		}
		tried = time.Now()
		hctx, cancel := context.WithTimeout(ctx, n.ElectionWait())
		err := n.handOver(hctx, "", progressReply.healthy)
		cancel()
		if err != nil {
			n.Log.Warn(
				"leadership could not be given to a voter with a healthy disk", "event", "disk_handover_failed", "disk", state.String(),
				"error", err,
			)
			continue
		}
		n.Log.Warn("leadership was given to a voter with a healthy disk", "event", "disk_handover", "disk", state.String())
	}
}

// writable refuses what this node's disk can't take, as the leader: at once, and
// before anything is proposed. While another voter can take over, the refusal
// wraps watchlist.ErrNoLeader besides: another try finds that one.
func (n *Node) writable() error {
	err := n.Disk.Writable()
	if err != nil && n.healthier() {
		return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	}
	return err
}

// alone adds what this node's own disk has to do with the lack of a leader: with
// a hung disk it can't follow one.
func (n *Node) alone(err error) error {
	if errors.Is(err, watchlist.ErrNoLeader) && n.Disk.State() == disk.Hung {
		return disk.ErrHung
	}
	return err
}
