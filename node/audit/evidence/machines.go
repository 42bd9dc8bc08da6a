package evidence

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

const (
	// maxSilence is well above the two minutes by which the recorded contact of a linked post may lag.
	maxSilence = 5 * time.Minute
	// reportLife is how long an edge post's report of unsent work may be out of date.
	reportLife = time.Minute
)

// machine is an edge post, or a member of which this node holds copies.
type machine struct {
	id   watchlist.NodeID
	name string
	// post is nil for a member.
	post *watchlist.EdgePost
	// logs are the copies from the oldest to the newest, and advances those that only repeat events of hits.
	logs, advances []heldLog
	// goneAt is when the machine was removed, or lost before a restore if isLost is set. It is 0 for a machine in service.
	goneAt int64
	isLost bool
}

// groupCopies returns the machines of which this node holds events, without reading who they are.
func (s *Service) groupCopies() (all []*machine) {
	for _, c := range s.Trails.List() {
		if c.First() > c.Count() {
			continue
		}
		if len(all) == 0 || all[len(all)-1].id != c.Source {
			all = append(all, &machine{id: c.Source, name: c.Post()})
		}
		m := all[len(all)-1]
		log := heldLog{Log: c.Log, id: c.ID(), copy: c, post: m.name}
		if c.IsAdvance() {
			m.advances = append(m.advances, log)
		} else {
			m.logs = append(m.logs, log)
		}
	}
	for _, m := range all {
		if m.name == "" && len(m.logs) == 1 && m.id != s.Cluster.ID() && s.continuesCheckpoints(m.logs[0].copy) {
			m.logs[0].id = m.id
		}
	}
	return all
}

// continuesCheckpoints reports whether a member's own checkpoints prove a copy. Any other copy gets checkpoints under its own id.
func (s *Service) continuesCheckpoints(c *TrailCopy) bool {
	last, err := s.Cluster.Registry().LastCheckpoint(c.Source)
	if errors.Is(err, watchlist.ErrNotFound) {
		return c.First() == 1
	}
	return err == nil && c.Holds(last.Last, last.Head)
}

// listMachines also returns the edge posts that have sent nothing.
func (s *Service) listMachines() ([]*machine, error) {
	all := s.groupCopies()
	find := func(id watchlist.NodeID) int {
		return slices.IndexFunc(all, func(m *machine) bool { return m.id == id })
	}
	posts, errPosts := s.Cluster.Registry().EdgePosts()
	for _, p := range posts {
		id := watchlist.NodeID(p.Feed)
		if p.JoinedAt == 0 {
			continue
		}
		if find(id) < 0 {
			all = append(all, &machine{id: id})
		}
		m := all[find(id)]
		m.name, m.post, m.goneAt = p.Name, &p, p.RemovedAt
	}
	former, errFormer := registry.FormerLogs.Get(s.Cluster.Registry())
	for _, l := range former {
		if i := find(l.Node); i >= 0 {
			all[i].name, all[i].goneAt, all[i].isLost = l.Name, l.Until, l.Backup != 0
		}
	}
	for _, m := range all {
		m.name = cmp.Or(m.name, s.Trails.NameMember(m.id))
	}
	return all, errors.Join(errPosts, errFormer)
}

// findEnd returns until when this node has a machine's events, in Unix milliseconds, or 0 if it has none. isCurrent tells that the
// machine is a linked edge post which owes at most those of the last minute. hasAll is false if another member may hold more.
func (s *Service) findEnd(m *machine, hasAll bool) (until int64, isCurrent bool) {
	for _, log := range m.logs {
		until = min(log.copy.ReadTime(log.Count()), s.Trails.Now().UnixMilli())
	}
	if m.post == nil || !m.post.Contact.HasState() || !hasAll {
		return until, false
	}
	contact, currentAt := m.post.Contact, s.Trails.FindCurrentAt(m.id)
	if contact.State.Unsent > 0 && currentAt < contact.At-reportLife.Milliseconds() {
		return until, false
	}
	isLinked := m.goneAt == 0 && s.Trails.Now().Sub(time.UnixMilli(contact.At)) < maxSilence
	return max(until, currentAt, contact.At-reportLife.Milliseconds()), isLinked
}

// isCounted reports whether the log's checkpoints tally its searches. Each search has one such log.
func (l heldLog) isCounted() bool {
	isPostsLog := l.post != "" && !l.copy.IsAdvance()
	return !IsCopyID(l.id) || isPostsLog
}

// isInCharge reports whether this node makes a log's regular checkpoints. The leader does so for machines that are no members.
func (s *Service) isInCharge(log heldLog) bool {
	if log.copy == nil {
		return true
	}
	_, err := s.Cluster.Registry().Member(log.id)
	return s.Cluster.Leads() && log.isCounted() && errors.Is(err, watchlist.ErrNotFound)
}
