package evidence

import (
	"context"
	"crypto/sha256"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxTallyYears is how far back an edge post's searches are counted in their own month, so that all its months fit one checkpoint.
const maxTallyYears = 8

// nextCopyCheckpoint is nextCheckpoint for a copy, which is never begun anew. It counts an edge post's searches under that post's name,
// whatever they claim.
func (s *Service) nextCopyCheckpoint(log heldLog, last watchlist.AuditCheckpoint, upTo uint64) (c command.Checkpoint, err error) {
	p := &c.Checkpoint
	if first := log.First(); first > last.Last+1 {
		// The events before the copy get a checkpoint that proves nothing. Unlike Anew, two nodes cannot both replicate it.
		*p = watchlist.AuditCheckpoint{Node: log.id, First: last.Last + 1, Last: first - 1, Root: make([]byte, sha256.Size)}
		p.Head, err = log.ReadHash(p.Last)
		return c, err
	}
	if last.Last >= upTo {
		return c, nil
	}
	if last.Last > 0 && !log.Holds(last.Last, last.Head) {
		return c, errOtherLog
	}
	events, err := log.Read(last.Last+1, int(min(checkpointPage, upTo-last.Last)))
	if err != nil || len(events) == 0 {
		return c, err
	}
	events = cutAtGap(events)
	if log.post != "" {
		now := s.Trails.Now()
		earliest := now.AddDate(-maxTallyYears, 0, 0).UnixMilli()
		for i := range events {
			events[i].Post, events[i].Time = log.post, min(max(events[i].Time, earliest), now.UnixMilli())
		}
	}
	if log.isCounted() {
		counted := tallySearches(events, &c, s.findHost())
		if log.post != "" && len(counted) < len(events) {
			// A post that makes up services must not make more checkpoints by it.
			counted = tallySearches(events, &c, "")
		}
		events = counted
	}
	end := events[len(events)-1].Seq
	*p = watchlist.AuditCheckpoint{Node: log.id, First: last.Last + 1, Last: end, Until: log.copy.ReadTime(end)}
	for i := range events {
		p.Until = max(p.Until, events[i].Time) // One early date at the end must not hide the other events from a search.
	}
	known, err := registry.PostsOfNodes.GetOr(s.Cluster.Registry(), log.id, registry.NodePosts{Node: log.id})
	c.Post = known.Post
	return c, err
}

// countCopies adds the searches that only copies hold to what the members have counted, and says how far each edge post is counted.
func (s *Service) countCopies(ctx context.Context, counted []Counted) (_ []Counted, tails []tail, _ error) {
	posts, err := s.Cluster.Registry().EdgePosts()
	if err != nil {
		return nil, nil, err
	}
	hasAll := len(posts) == 0 || s.Trails.CatchUp(ctx)
	machines, err := s.listMachines()
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	for _, m := range machines {
		at := slices.IndexFunc(counted, func(c Counted) bool { return c.Node == m.id })
		if at >= 0 && counted[at].Now {
			continue
		}
		until, isCurrent := s.findEnd(m, hasAll)
		for _, log := range m.logs {
			if !log.isCounted() {
				until = 0
			} else if r, err := s.checkpointLog(ctx, log, false); err == nil {
				tails = append(tails, tail{machine: m.id, log: log.id, CheckpointReply: r})
			} else {
				last, _ := s.Cluster.Registry().LastCheckpoint(log.id) // Without one, nothing is counted.
				until, isCurrent = last.Until, false
			}
		}
		if at >= 0 {
			counted[at].Until, counted[at].Now = max(counted[at].Until, until), isCurrent
		}
	}
	return counted, tails, err
}

// countPostActivity counts the edge posts' recent searches from this node's copies.
func (s *Service) countPostActivity(ctx context.Context, since int64) (out []NodeActivity, _ error) {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	machines, err := s.listMachines()
	machines = slices.DeleteFunc(machines, func(m *machine) bool { return !m.isPost() || m.isGoneBefore(since) })
	hasAll := len(machines) == 0 || s.Trails.CatchUp(ctx)
	for _, m := range machines {
		a := NodeActivity{Node: m.id}
		_, isCurrent := s.findEnd(m, hasAll)
		for _, log := range m.logs {
			hours, err := s.findState(log.id).hours.countSince(ctx, postLog{log, s.Trails.Now().UnixMilli()}, since)
			a.Hours = append(a.Hours, hours...)
			isCurrent = isCurrent && err == nil
		}
		if !isCurrent {
			a.Missing = "edge_post"
		}
		out = append(out, a)
	}
	return out, err
}

// postLog reads an edge post's events as done at that post, and not after now.
type postLog struct {
	heldLog
	now int64
}

// Read implements eventLog.
func (l postLog) Read(from uint64, limit int) ([]watchlist.AuditEvent, error) {
	events, err := l.heldLog.Read(from, limit)
	for i := range events {
		events[i].Post, events[i].Time = l.post, min(events[i].Time, l.now)
	}
	return events, err
}
