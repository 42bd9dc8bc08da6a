package evidence

import (
	"context"
	"errors"
	"slices"
	"sync"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// maxLongReply limits an answer that holds audit events, in bytes.
const maxLongReply = 64 << 20

// searchAll sends q to every other member, and answers the same inquiry here. The result also names the logs that nobody can search.
func (s *Service) searchAll(ctx context.Context, path string, q any, own inquiry) ([]NodeEvidence, error) {
	asking, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	counted, err := s.CountSearches(ctx, true)
	if err != nil {
		return nil, err
	}
	others := s.Cluster.Directory.Others()
	out := make([]NodeEvidence, len(others)+1)
	var failed error
	var wg sync.WaitGroup
	wg.Go(func() { out[0], failed = s.searchHeld(ctx, own) })
	for i, m := range others {
		wg.Go(func() {
			err := transport.PostLimit(asking, s.Cluster.Net.Client(), m.ID, path, q, &out[i+1], maxLongReply)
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
		if err := s.addCheckpoints(ctx, &out[i]); err != nil {
			return nil, err
		}
		for _, c := range counted {
			if c.Node == out[i].Node && !c.Now && !out[i].Missing {
				out[i].Until, out[i].Missing = c.Until, c.Until == 0
			}
		}
	}
	return s.searchCopies(ctx, out, own)
}

// addCheckpoints adds this node's copies of the checkpoints that an answer uses. If one does not arrive here in time, the answer
// cannot be verified and is marked as missing.
func (s *Service) addCheckpoints(ctx context.Context, e *NodeEvidence) error {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	e.Checkpoints = nil
	for _, number := range e.listCheckpoints() {
		c, err := registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(e.Node, number))
		if errors.Is(err, watchlist.ErrNotFound) && s.Cluster.Linearizable(ctx) == nil {
			c, err = registry.Checkpoints.Get(s.Cluster.Registry(), registry.CheckpointKey(e.Node, number))
		}
		if errors.Is(err, watchlist.ErrNotFound) {
			*e = NodeEvidence{Node: e.Node, Missing: true}
			return nil
		} else if err != nil {
			return err
		}
		e.Checkpoints = append(e.Checkpoints, c)
	}
	return nil
}

// absentLogs lists the logs, from the time since on, that no member writes: those of removed nodes and of edge posts.
func (s *Service) absentLogs(since int64) (out []NodeEvidence, err error) {
	nodes, err := s.Cluster.Registry().CheckpointedNodes()
	if err != nil {
		return nil, err
	}
	for _, id := range slices.DeleteFunc(nodes, IsCopyID) {
		if _, err := s.Cluster.Registry().Member(id); !errors.Is(err, watchlist.ErrNotFound) {
			if err != nil {
				return nil, err
			}
			continue
		}
		last, err := s.Cluster.Registry().LastCheckpoint(id)
		if err != nil {
			return nil, err
		}
		if last.Until >= since {
			out = append(out, NodeEvidence{Node: id, Missing: true, Removed: true})
		}
	}
	posts, err := s.Cluster.Registry().EdgePosts()
	for _, p := range posts {
		if p.JoinedAt > 0 && (p.RemovedAt == 0 || p.RemovedAt >= since) {
			out = append(out, NodeEvidence{Node: watchlist.NodeID(p.Feed), Missing: true, Post: p.Name})
		}
	}
	return out, err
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
