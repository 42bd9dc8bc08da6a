package repair

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/disk"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// An edge post has no peer that could mend its raft log, and needs none. A write is answered only once the registry has it, and the
// home sends the list on from where the registry stands. So a sound registry becomes the snapshot of a new log.

// replacedLog is the name under which the damaged log stays in quarantine until its loss has an incident.
const replacedLog = "raft-replaced"

// canReplaceLog reports whether the node is an edge post whose registry is known to be whole and its latest.
func (q *Quarantine) canReplaceLog(reg *registry.Store) bool {
	_, err := registry.Home.Get(reg)
	members, errMembers := reg.Members()
	return err == nil && errMembers == nil && len(members) == 1 && !q.dir.Quarantined(q.dir.Registry())
}

// replaceLog gives an edge post a new raft log in the place of the quarantined one. A start that is cut short does it again.
func (q *Quarantine) replaceLog(rc replica.Config, reg *registry.Store) error {
	begin := time.Now()
	if err := os.RemoveAll(q.dir.Raft()); err != nil {
		return fmt.Errorf("removing an unfinished raft log: %w", err)
	}
	v, err := reg.View()
	if err != nil {
		return err
	}
	index := v.State().Index
	if err := errors.Join(replica.Seed(q.dir, rc.Identity, v), v.Close(), durable.SyncDir(string(q.dir))); err != nil {
		return fmt.Errorf("replacing the raft log: %w", err)
	}
	if err := q.dir.RenameQuarantined(q.dir.Raft(), replacedLog); err != nil {
		return err
	}
	q.repairing.Store(false)
	q.disk.Mended(partRepair)
	q.reportRepair("the raft log was made anew from the registry", disk.PartLog, index, begin)
	return nil
}

// DropReplacedLog reports that an edge post's raft log was replaced, if it was, and then deletes the damaged one.
func (q *Quarantine) DropReplacedLog(ctx context.Context, losses *Losses) {
	if !q.dir.Quarantined(replacedLog) {
		return
	}
	l := watchlist.Loss{Kind: watchlist.LostLastChanges, Place: "the raft log before " + losses.Now().UTC().Format(time.RFC3339)}
	for losses.Report(l); !losses.isRecorded(l); {
		if !transport.Pause(ctx, reviewLossesEvery) {
			return
		}
	}
	if err := q.dir.DropQuarantined(replacedLog); err != nil {
		q.log.Warn("the damaged raft log could not be deleted", "error", err)
	}
}

// CheckPostVotes fails if raft does not know an edge post as its one voter, which would never be elected. A snapshot names the voters
// in a file without a checksum.
func (q *Quarantine) CheckPostVotes(rep *replica.Replica, self watchlist.NodeID) error {
	servers := rep.Raft.GetConfiguration().Configuration().Servers
	votes := slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == raft.ServerID(self) && s.Suffrage == raft.Voter })
	if votes || !q.canReplaceLog(rep.Registry) {
		return nil
	}
	return fmt.Errorf("raft's configuration lacks this node: %w", disk.ErrCorrupt)
}
