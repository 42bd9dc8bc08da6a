package evidence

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
const maxLongReply = 64 << 20

// searchAll sends q to every other member and calls own for this node. The result also names the logs, from the time
// since on, that no member can search.
func (s *Service) searchAll(
	ctx context.Context, path string, q any, since int64, own func() (NodeEvidence, error),
) ([]NodeEvidence, error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	counted, err := s.CountSearches(ctx, true)
	if err != nil {
		return nil, err
	}
	others := s.Others()
	out := make([]NodeEvidence, len(others)+1)
	var failed error
	var wg sync.WaitGroup
	wg.Go(func() { out[0], failed = own() })
	for i, m := range others {
		wg.Go(func() {
			err := rpc.PostLimit(ctx, s.Net.Client(), m.ID, path, q, &out[i+1], maxLongReply)
			if err != nil || out[i+1].Node != m.ID || out[i+1].Signature == nil {
				s.Log.Warn("a member's audit log could not be searched for evidence", "member", string(m.ID), "error", err)
				out[i+1] = NodeEvidence{Node: m.ID, Missing: true}
			}
		})
	}
	wg.Wait()
	if failed != nil {
		return nil, failed
	}
	for i := range len(out) {
		out = append(out, out[i].Earlier...)
		out[i].Earlier = nil
	}
	for i := range out {
		known, err := s.checkpointsFor(ctx, &out[i])
		if err != nil {
			return nil, err
		}
		out[i].Checkpoints = slices.DeleteFunc(known, func(c watchlist.AuditCheckpoint) bool {
			proves := func(e audit.Proved) bool { return e.Checkpoint == c.Number }
			return !out[i].Read.has(c.Number) && !slices.ContainsFunc(out[i].Events, proves)
		})
		for _, c := range counted {
			if c.Node == out[i].Node && !c.Now && !out[i].Missing {
				out[i].Until, out[i].Missing = c.Until, c.Until == 0
			}
		}
	}
	return s.addMissing(out, since)
}

// checkpointsFor returns this node's copies of a member's checkpoints. If the newest checkpoint that the answer e uses
// does not arrive here in time, e cannot be verified and is marked as missing.
func (s *Service) checkpointsFor(ctx context.Context, e *NodeEvidence) ([]watchlist.AuditCheckpoint, error) {
	need := uint64(0)
	if e.Read != nil {
		need = e.Read.Last
	}
	for i := range e.Events {
		need = max(need, e.Events[i].Checkpoint)
	}
	known, err := s.Replica.Registry.Checkpoints(e.Node)
	here := func() bool { return need == 0 || len(known) > 0 && known[len(known)-1].Number >= need }
	if err != nil || here() {
		return known, err
	}
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	if s.Linearizable(ctx) == nil {
		known, err = s.Replica.Registry.Checkpoints(e.Node)
	}
	if !here() {
		*e = NodeEvidence{Node: e.Node, Missing: true}
	}
	return known, err
}

// absentLogs lists the logs, from the time since on, that no member holds: those of removed nodes and of edge posts.
func (s *Service) absentLogs(since int64) (out []NodeEvidence, err error) {
	nodes, err := s.Replica.Registry.CheckpointedNodes()
	if err != nil {
		return nil, err
	}
	for _, id := range nodes {
		if _, err := s.Replica.Registry.Member(id); !errors.Is(err, watchlist.ErrNotFound) {
			if err != nil {
				return nil, err
			}
			continue
		}
		last, err := s.Replica.Registry.LastCheckpoint(id)
		if err != nil {
			return nil, err
		}
		if last.Until >= since {
			out = append(out, NodeEvidence{Node: id, Missing: true, Removed: true})
		}
	}
	posts, err := s.Replica.Registry.EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && (p.RemovedAt == 0 || p.RemovedAt >= since) {
			out = append(out, NodeEvidence{Node: watchlist.NodeID(p.Feed), Missing: true, Post: p.Name})
		}
	}
	return out, err
}

// searchLog searches this node's log one checkpoint at a time, newest first, from the time from and, unless until is
// 0, before until. pick and trim are passed to audit.Log.Extract.
func (s *Service) searchLog(from, until int64, pick, trim func(*watchlist.AuditEvent) bool) (NodeEvidence, error) {
	out := NodeEvidence{Node: s.Self}
	all, err := s.Replica.Registry.Checkpoints(s.Self)
	if err != nil {
		return out, err
	}
	// Times can fall when a wrong clock is corrected, so a checkpoint is too old only if all earlier ones are too.
	latest := make([]int64, len(all))
	for i := range all {
		latest[i] = max(all[i].Until, latest[max(i-1, 0)])
	}
	for i := len(all) - 1; i >= 0; i-- {
		if i+1 < len(all) && all[i].Last >= all[i+1].First {
			// The earlier checkpoints belong to a log that was restarted since.
			first, err := s.Audit.Read(all[i+1].First, 1)
			out.Anew = err != nil || len(first) == 0 || first[0].Time > from
			break
		}
		if latest[i] < from {
			break
		}
		if until > 0 && i > 0 && all[i-1].Until >= until && all[i-1].Until <= all[i].Until {
			continue // the checkpoint begins after until
		}
		found, err := s.Audit.Extract(&all[i], pick, trim)
		if parts := s.Audit.Parts(); len(parts) > 0 && parts[0].First > all[i].First {
			out.Dropped = true
			break
		}
		if err != nil {
			s.Log.Error("a part of the audit log can't be given as evidence; 'vigie audit verify' tells more",
				"event", "audit_unread", "from", all[i].First, "to", all[i].Last, "error", err)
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

// signEvidence adds this node's signature to out.
func (s *Service) signEvidence(out NodeEvidence) (NodeEvidence, error) {
	signed, err := out.Signed()
	if err != nil {
		return out, err
	}
	sig, err := s.Sign(signed)
	out.Signature = &sig
	return out, err
}
