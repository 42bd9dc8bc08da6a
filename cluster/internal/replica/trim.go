package replica

import (
	"strconv"

	"github.com/hashicorp/raft"
)

// afterSnapshot lets raft take entries that follow this node's newest snapshot.
//
// Raft looks for the entry before a leader's at the end of its log and inside of it, never in
// its snapshot. So a node whose log was dropped up to the snapshot, and goes on with entries
// that no majority took, refuses what is to replace them, wherever the leader begins. It would
// get nothing until the leader's snapshot is newer than its own (simulated seed 5301).
func (r *Replica) afterSnapshot(req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	if req.PrevLogEntry == 0 || req.PrevLogEntry >= r.Raft.LastIndex() {
		return req
	}
	if first, err := r.Store.FirstIndex(); err != nil || first != 0 && first <= req.PrevLogEntry {
		return req
	}
	stats := r.Raft.Stats() // the only place where raft tells which snapshot counts
	index, errIndex := strconv.ParseUint(stats["last_snapshot_index"], 10, 64)
	term, errTerm := strconv.ParseUint(stats["last_snapshot_term"], 10, 64)
	if errIndex != nil || errTerm != nil {
		return req
	}
	return rebaseOnSnapshot(req, &raft.Log{Index: index, Term: term})
}

// following makes a request that goes on where a snapshot ends one that raft takes without a
// look for that entry: index and term are compared here. Others stay as they are.
func rebaseOnSnapshot(req *raft.AppendEntriesRequest, end *raft.Log) *raft.AppendEntriesRequest {
	rest := *trimCovered(req, end)
	if rest.PrevLogEntry != end.Index || rest.PrevLogTerm != end.Term {
		return req
	}
	// What the log holds beyond these entries was not compared with the leader's (Raft, figure 2).
	rest.LeaderCommitIndex = min(rest.LeaderCommitIndex, end.Index+uint64(len(rest.Entries)))
	rest.PrevLogEntry, rest.PrevLogTerm = 0, 0
	return &rest
}

// behindBase cuts off what a leader sends of entries that the snapshot holds. A leader that has
// not noticed a repair goes on where the node was before; refused, it would go back through its
// whole log, one entry a round trip.
func (l *LogStore) trimToBase(req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	b := l.base.Load()
	if b == nil || req.PrevLogEntry >= b.Index || len(req.Entries) == 0 || l.holds(req.PrevLogEntry, req.PrevLogTerm) {
		return req
	}
	return trimCovered(req, b)
}

// behind cuts off the entries up to b, the last one of a snapshot.
//
// Entries before the snapshot's last one are taken for held only if they are of no later term. Then
// they are those of the leader that made it, or of an earlier term than the sender's, and by such
// entries no leader commits anything (Raft §5.4.2).
func trimCovered(req *raft.AppendEntriesRequest, b *raft.Log) *raft.AppendEntriesRequest {
	if len(req.Entries) == 0 || req.PrevLogEntry >= b.Index {
		return req
	}
	rest := *req
	if covered := b.Index - req.PrevLogEntry; covered <= uint64(len(req.Entries)) {
		rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries = b.Index, req.Entries[covered-1].Term, req.Entries[covered:]
		if len(rest.Entries) == 0 {
			rest.LeaderCommitIndex = 0 // raft would take it for all that its log holds
		}
		return &rest
	}
	if req.Entries[len(req.Entries)-1].Term > b.Term {
		return req
	}
	rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries, rest.LeaderCommitIndex = b.Index, b.Term, nil, 0
	return &rest
}
