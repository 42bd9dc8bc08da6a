package cluster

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
func (r *replica) afterSnapshot(req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	if req.PrevLogEntry == 0 || req.PrevLogEntry >= r.raft.LastIndex() {
		return req
	}
	if first, err := r.logs.FirstIndex(); err != nil || first != 0 && first <= req.PrevLogEntry {
		return req
	}
	stats := r.raft.Stats() // the only place where raft tells which snapshot counts
	index, errIndex := strconv.ParseUint(stats["last_snapshot_index"], 10, 64)
	term, errTerm := strconv.ParseUint(stats["last_snapshot_term"], 10, 64)
	if errIndex != nil || errTerm != nil {
		return req
	}
	return following(req, &raft.Log{Index: index, Term: term})
}

// following makes a request that goes on where a snapshot ends one that raft takes without a
// look for that entry: index and term are compared here. Others stay as they are.
func following(req *raft.AppendEntriesRequest, end *raft.Log) *raft.AppendEntriesRequest {
	rest := *behind(req, end)
	if rest.PrevLogEntry != end.Index || rest.PrevLogTerm != end.Term {
		return req
	}
	// What the log holds beyond these entries was not compared with the leader's (Raft, figure 2).
	rest.LeaderCommitIndex = min(rest.LeaderCommitIndex, end.Index+uint64(len(rest.Entries)))
	rest.PrevLogEntry, rest.PrevLogTerm = 0, 0
	return &rest
}
