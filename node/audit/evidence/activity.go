package evidence

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/node/audit"
	"vigie/watchlist"
)

const hourMillis = int64(time.Hour / time.Millisecond)

// HourCount counts the searches of one post in one hour, as watchlist.TallySearch does. Hour is its start in Unix milliseconds.
type HourCount struct {
	Hour     int64  `cbor:"1,keyasint"`
	Post     string `cbor:"2,keyasint"`
	Searches uint64 `cbor:"3,keyasint"`
	Leads    uint64 `cbor:"4,keyasint"`
}

// NodeActivity is what one node has answered lately.
type NodeActivity struct {
	Node  watchlist.NodeID `cbor:"1,keyasint"`
	Hours []HourCount      `cbor:"2,keyasint,omitempty"`
	// Missing says why Hours may lack searches: "unreachable", "log_incomplete", "removed" or "edge_post".
	Missing string `cbor:"3,keyasint,omitempty"`
}

// CountActivity asks every member for its searches from the full hour since on, in Unix milliseconds. It also names the nodes that
// were removed meanwhile. It writes nothing and needs no leader.
func (s *Service) CountActivity(ctx context.Context, since int64) ([]NodeActivity, error) {
	ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
	defer cancel()
	others := s.Cluster.Directory.Others()
	out := make([]NodeActivity, len(others)+1)
	var wg sync.WaitGroup
	for i, m := range others {
		wg.Go(func() { out[i+1] = s.askActivity(ctx, m.ID, since) })
	}
	out[0] = s.countOwnActivity(ctx, since)
	posts, errPosts := s.countPostActivity(ctx, since)
	wg.Wait()
	// A removed node may have answered searches for one interval after its last checkpoint.
	absent, err := s.absentLogs(since - checkpointEvery.Milliseconds())
	for _, log := range absent {
		if log.Removed {
			out = append(out, NodeActivity{Node: log.Node, Missing: "removed"})
		}
	}
	// A node that was removed before its first checkpoint is known only as a former member.
	former, errFormer := registry.FormerLogs.Get(s.Cluster.Registry())
	for _, log := range former {
		if log.Until >= since && !slices.ContainsFunc(out, func(a NodeActivity) bool { return a.Node == log.Node }) {
			out = append(out, NodeActivity{Node: log.Node, Missing: "removed"})
		}
	}
	return append(out, posts...), errors.Join(err, errPosts, errFormer)
}

func (s *Service) askActivity(ctx context.Context, member watchlist.NodeID, since int64) (out NodeActivity) {
	if err := transport.PostLimit(ctx, s.Cluster.Net.Client(), member, pathActivity, since, &out, maxLongReply); err != nil {
		return NodeActivity{Node: member, Missing: "unreachable"}
	}
	return out
}

func (s *Service) countOwnActivity(ctx context.Context, since int64) NodeActivity {
	hours, err := s.findState(s.Cluster.ID()).hours.countSince(ctx, s.Audit, since)
	if err == nil {
		err = s.checkLogCovers(since)
	}
	if err != nil {
		s.Log.Warn("the audit log's recent searches could not all be counted", "error", err)
		return NodeActivity{Node: s.Cluster.ID(), Hours: hours, Missing: "log_incomplete"}
	}
	return NodeActivity{Node: s.Cluster.ID(), Hours: hours}
}

// checkLogCovers fails if the log begins after since although this node had logged events shortly before, as after a lost disk.
func (s *Service) checkLogCovers(since int64) error {
	first, err := s.Audit.Read(1, 1)
	if err != nil || len(first) > 0 && first[0].Time <= since {
		return err
	}
	g, err := s.readLedger(s.Cluster.ID())
	for _, end := range slices.Concat(g.replaced, g.ends) {
		precedesLog := len(first) == 0 || end.time < first[0].Time
		if precedesLog && end.time >= since-checkpointEvery.Milliseconds() {
			return errors.New("the log has lost its earlier events")
		}
	}
	return err
}

// eventLog is the part of audit.Log that hourCounter reads.
type eventLog interface {
	Read(from uint64, limit int) ([]watchlist.AuditEvent, error)
	Parts() []audit.Part
	Count() uint64
}

type postHour struct {
	post string
	hour int64
}

// hourCounter keeps the recent counts of one log in memory, so that each call decodes only the events that are new.
type hourCounter struct {
	mu     sync.Mutex
	counts map[postHour]HourCount
	since  int64  // the first hour that counts covers
	next   uint64 // the first event that is not counted
}

// countSince returns the counts from a full hour on. If ctx ends first, the next call goes on where this one stopped.
func (c *hourCounter) countSince(ctx context.Context, log eventLog, since int64) ([]HourCount, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	keep := since - hourMillis // The clocks of the members that ask do not turn the hour together.
	if c.counts == nil || since < c.since || keep > c.since+24*hourMillis {
		first, err := findSegmentAt(log, keep)
		if err != nil {
			return nil, err
		}
		c.counts, c.since, c.next = map[postHour]HourCount{}, keep, first
	}
	c.since = max(c.since, keep)
	maps.DeleteFunc(c.counts, func(at postHour, _ HourCount) bool { return at.hour < c.since })
	for last := log.Count(); c.next <= last; {
		events, err := log.Read(c.next, checkpointPage)
		if err = errors.Join(err, ctx.Err()); err != nil {
			return nil, err
		}
		if len(events) == 0 {
			break
		}
		for i := range events {
			c.addEvent(&events[i])
		}
	}
	return slices.DeleteFunc(slices.Collect(maps.Values(c.counts)), func(h HourCount) bool { return h.Hour < since }), nil
}

func (c *hourCounter) addEvent(e *watchlist.AuditEvent) {
	c.next = e.Seq + 1
	if t, ok := watchlist.TallySearch(e); ok && e.Time >= c.since {
		at := postHour{e.Post, e.Time - e.Time%hourMillis}
		sum := c.counts[at]
		c.counts[at] = HourCount{Hour: at.hour, Post: at.post, Searches: sum.Searches + t.Searches, Leads: sum.Leads + t.Leads}
	}
}

// findSegmentAt returns the first event of the newest segment that begins before a time, or 1 if none does.
func findSegmentAt(log eventLog, at int64) (uint64, error) {
	for _, part := range slices.Backward(log.Parts()) {
		first, err := log.Read(part.First, 1)
		if err != nil || len(first) > 0 && first[0].Time < at {
			return part.First, err
		}
	}
	return 1, nil
}
