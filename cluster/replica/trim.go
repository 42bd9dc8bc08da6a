package replica

import (
	"strconv"

	"github.com/hashicorp/raft"
)

// afterSnapshot rewrites a request so that raft accepts entries that follow this node's newest snapshot.
//
// Raft looks for the previous entry in its log, never in its snapshot. A node whose log starts right after the
// snapshot with uncommitted entries would therefore refuse their replacements until the leader has a newer snapshot.
func (r *Replica) afterSnapshot(req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	if req.PrevLogEntry == 0 || req.PrevLogEntry >= r.Raft.LastIndex() {
		return req
	}
	if first, err := r.Store.FirstIndex(); err != nil || first != 0 && first <= req.PrevLogEntry {
		return req
	}
	stats := r.Raft.Stats() // the only way to learn which snapshot raft uses
	index, errIndex := strconv.ParseUint(stats["last_snapshot_index"], 10, 64)
	term, errTerm := strconv.ParseUint(stats["last_snapshot_term"], 10, 64)
	if errIndex != nil || errTerm != nil {
		return req
	}
	return rebaseOnSnapshot(req, &raft.Log{Index: index, Term: term})
}

// rebaseOnSnapshot compares a request's previous entry with end, the last entry of a snapshot. If they match, the
// result has no previous entry for raft to look up. Other requests are returned unchanged.
func rebaseOnSnapshot(req *raft.AppendEntriesRequest, end *raft.Log) *raft.AppendEntriesRequest {
	rest := *trimCovered(req, end)
	if rest.PrevLogEntry != end.Index || rest.PrevLogTerm != end.Term {
		return req
	}
	// Entries beyond the request were not compared with the leader's and must not be committed (Raft, figure 2).
	rest.LeaderCommitIndex = min(rest.LeaderCommitIndex, end.Index+uint64(len(rest.Entries)))
	rest.PrevLogEntry, rest.PrevLogTerm = 0, 0
	return &rest
}

// trimToBase drops the entries of a request that the base snapshot holds. A leader that has not noticed a repair
// continues at the node's old position. If refused, the leader would walk back through its log, one round trip per
// entry.
func (l *LogStore) trimToBase(req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	b := l.base.Load()
	if b == nil || req.PrevLogEntry >= b.Index || len(req.Entries) == 0 || l.holds(req.PrevLogEntry, req.PrevLogTerm) {
		return req
	}
	return trimCovered(req, b)
}

// trimCovered drops the entries up to b, the last entry of a snapshot.
//
// A batch that ends before b counts as held only if its term is not later than b's. Such entries are either those of
// the leader that wrote b, or older than the sender's term, and a leader commits nothing by entries of an older term
// (Raft §5.4.2).
func trimCovered(req *raft.AppendEntriesRequest, b *raft.Log) *raft.AppendEntriesRequest {
	if len(req.Entries) == 0 || req.PrevLogEntry >= b.Index {
		return req
	}
	rest := *req
	if covered := b.Index - req.PrevLogEntry; covered <= uint64(len(req.Entries)) {
		rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries = b.Index, req.Entries[covered-1].Term, req.Entries[covered:]
		if len(rest.Entries) == 0 {
			rest.LeaderCommitIndex = 0 // raft would commit everything in its log
		}
		return &rest
	}
	if req.Entries[len(req.Entries)-1].Term > b.Term {
		return req
	}
	rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries, rest.LeaderCommitIndex = b.Index, b.Term, nil, 0
	return &rest
}
