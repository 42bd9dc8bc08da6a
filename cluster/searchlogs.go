package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"

	"vigie/cluster/audit"
	"vigie/cluster/internal/rpc"
	"vigie/watchlist"
)

// maxLongReply limits an answer that holds audit events, in bytes.
const maxLongReply = 16 << 20

// gather asks every member to search its log, this node by own. Logs since a time that
// nobody here can search are named.
func (n *Node) gather(ctx context.Context, path string, q any, since int64, own func() (NodeEvidence, error)) ([]NodeEvidence, error) {
	ctx, cancel := context.WithTimeout(ctx, evidencePatience)
	defer cancel()
	counted, err := n.CountSearches(ctx, true)
	if err != nil {
		return nil, err
	}
	others := n.book.others()
	out := make([]NodeEvidence, len(others)+1)
	var failed error
	var wg sync.WaitGroup
	wg.Go(func() { out[0], failed = own() })
	for i, m := range others {
		wg.Go(func() {
			if err := rpc.PostLimit(ctx, n.net.Client(), m.ID, path, q, &out[i+1], maxLongReply); err != nil || out[i+1].Node != m.ID || out[i+1].Signature == nil {
				n.log.Warn("a member's audit log could not be searched for evidence", "member", string(m.ID), "error", err)
				out[i+1] = NodeEvidence{Node: m.ID, Missing: true}
			}
		})
	}
	wg.Wait()
	if failed != nil {
		return nil, failed
	}
	for i := range out {
		known, err := n.checkpointsFor(ctx, &out[i])
		if err != nil {
			return nil, err
		}
		out[i].Checkpoints = slices.DeleteFunc(known, func(c watchlist.AuditCheckpoint) bool {
			return !out[i].Read.has(c.Number) && !slices.ContainsFunc(out[i].Events, func(e audit.Proved) bool { return e.Checkpoint == c.Number })
		})
		for _, c := range counted {
			if c.Node == out[i].Node && !c.Now && !out[i].Missing {
				out[i].Until, out[i].Missing = c.Until, c.Until == 0
			}
		}
	}
	absent, err := n.absentLogs(since)
	return append(out, absent...), err
}

// checkpointsFor gives this node's copies of the checkpoints of a member's log. The newest that
// its answer goes by may still be on its way here; without it nobody could check the answer,
// which then counts as missing.
func (n *Node) checkpointsFor(ctx context.Context, e *NodeEvidence) ([]watchlist.AuditCheckpoint, error) {
	need := uint64(0)
	if e.Read != nil {
		need = e.Read.Last
	}
	for i := range e.Events {
		need = max(need, e.Events[i].Checkpoint)
	}
	known, err := n.rep.Registry.Checkpoints(e.Node)
	here := func() bool { return need == 0 || len(known) > 0 && known[len(known)-1].Number >= need }
	if err != nil || here() {
		return known, err
	}
	ctx, cancel := context.WithTimeout(ctx, checkpointPatience)
	defer cancel()
	if n.Linearizable(ctx) == nil {
		known, err = n.rep.Registry.Checkpoints(e.Node)
	}
	if !here() {
		*e = NodeEvidence{Node: e.Node, Missing: true}
	}
	return known, err
}

// absentLogs names the logs since a time that are not with a member: those of nodes that were
// removed, which the cluster remembers, and those of edge posts.
func (n *Node) absentLogs(since int64) (out []NodeEvidence, err error) {
	nodes, err := n.rep.Registry.CheckpointedNodes()
	if err != nil {
		return nil, err
	}
	for _, id := range nodes {
		if _, err := n.rep.Registry.Member(id); !errors.Is(err, watchlist.ErrNotFound) {
			if err != nil {
				return nil, err
			}
			continue
		}
		last, err := n.rep.Registry.LastCheckpoint(id)
		if err != nil {
			return nil, err
		}
		if last.Until >= since {
			out = append(out, NodeEvidence{Node: id, Missing: true, Removed: true})
		}
	}
	posts, err := n.rep.Registry.EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && (p.RemovedAt == 0 || p.RemovedAt >= since) {
			out = append(out, NodeEvidence{Node: watchlist.NodeID(p.Feed), Missing: true, Post: p.Name})
		}
	}
	return out, err
}

// searchLog searches this node's log, page by page of its checkpoints, newest first, from a
// time on and, unless until is 0, before another. pick and trim are those of audit.Extract.
func (n *Node) searchLog(from, until int64, pick, trim func(*watchlist.AuditEvent) bool) (NodeEvidence, error) {
	out := NodeEvidence{Node: n.id.Node}
	all, err := n.rep.Registry.Checkpoints(n.id.Node)
	if err != nil {
		return out, err
	}
	// Times fall when a wrong clock is set right: a part is too old when all before it are.
	latest := make([]int64, len(all))
	for i := range all {
		latest[i] = max(all[i].Until, latest[max(i-1, 0)])
	}
	for i := len(all) - 1; i >= 0; i-- {
		if i+1 < len(all) && all[i].Last >= all[i+1].First {
			// What is before is of a log that was begun anew since.
			first, err := n.audit.Read(all[i+1].First, 1)
			out.Anew = err != nil || len(first) == 0 || first[0].Time > from
			break
		}
		if latest[i] < from {
			break
		}
		if until > 0 && i > 0 && all[i-1].Until >= until && all[i-1].Until <= all[i].Until {
			continue // it begins later
		}
		found, err := n.audit.Extract(&all[i], pick, trim)
		if parts := n.audit.Parts(); len(parts) > 0 && parts[0].First > all[i].First {
			out.Dropped = true
			break
		}
		if err != nil {
			n.log.Error("a part of the audit log can't be given as evidence; 'vigie audit verify' tells more", "event", "audit_unread", "from", all[i].First, "to", all[i].Last, "error", err)
			out.Damaged = true
			continue
		}
		out.Events = append(found, out.Events...)
		if out.Read == nil {
			out.Read = &CheckpointSpan{Last: all[i].Number}
		}
		out.Read.First = all[i].Number
	}
	return out, nil
}

// signEvidence puts this node's name to what it says of its log.
func (n *Node) signEvidence(out NodeEvidence) (NodeEvidence, error) {
	signed, err := out.Signed()
	if err != nil {
		return out, err
	}
	s, err := n.Sign(signed)
	out.Signature = &s
	return out, err
}
