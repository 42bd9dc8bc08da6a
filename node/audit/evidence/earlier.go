package evidence

import (
	"cmp"
	"context"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// unopened stands for the node of a log from before a restore that does not open.
const unopened watchlist.NodeID = "audit-before"

// FormerLog is the audit log of a node that was removed, or lost before a restore.
type FormerLog struct {
	command.FormerLog
	// Log is this node's copy from a backup, or nil. With a copy, Backup is the time of its last event.
	Log *audit.Log
	// Damaged means that this node has a copy that does not open.
	Damaged bool
}

// FormerLogs lists the logs of former members. Those of which this node has a copy come first, from the newest to the oldest.
func (s *Service) FormerLogs() ([]FormerLog, error) {
	known, err := registry.FormerLogs.Get(s.Cluster.Registry())
	if err != nil {
		return nil, err
	}
	var out []FormerLog
	next := s.Audit
	for _, e := range s.Earlier {
		l := FormerLog{Log: e.Log, Damaged: e.Err != nil}
		if i := slices.IndexFunc(known, func(k command.FormerLog) bool { return k.Node == e.Node }); i >= 0 {
			l.FormerLog = known[i]
			known = slices.Delete(known, i, i+1)
		} else if first, err := next.Read(1, 1); err == nil && len(first) > 0 {
			l.Until = first[0].Time // Earlier releases noted a restore only as the first event of the next log.
		}
		l.Node, l.Backup = cmp.Or(e.Node, unopened), cmp.Or(e.LastTime, l.Backup)
		l.Name = cmp.Or(l.Name, string(l.Node))
		out, next = append(out, l), cmp.Or(e.Log, next)
	}
	for _, k := range known {
		out = append(out, FormerLog{FormerLog: k})
	}
	return out, nil
}

// endsBefore reports whether the log is known to have no event from the time from on.
func (l *FormerLog) endsBefore(from int64) bool { return l.Until != 0 && max(l.Until, l.Backup) < from }

// searchHeld searches this node's log and its logs from before a restore, and signs each result.
func (s *Service) searchHeld(ctx context.Context, q inquiry) (NodeEvidence, error) {
	out, err := s.searchLog(ctx, s.ownLog(), q)
	if err != nil {
		return out, err
	}
	former, err := s.FormerLogs()
	if err != nil {
		return out, err
	}
	for _, l := range former {
		isAbsent := l.Log == nil && !l.Damaged
		if isAbsent || l.endsBefore(q.from) {
			continue
		}
		found := NodeEvidence{Node: l.Node, Missing: true, Damaged: l.Damaged}
		if l.Log != nil {
			if got, err := s.searchEarlier(ctx, &l, q); err != nil {
				s.Log.Warn("the audit log from before a restore could not be searched", "event", "audit_unread", "error", err)
			} else {
				found = got
			}
		}
		found.KeptBy, found.Name = s.Cluster.ID(), l.Name
		if q.until == 0 || q.until > min(l.Backup, l.Until) {
			found.LostFrom, found.LostUntil = l.Backup, l.Until
		}
		if found, err = s.signEvidence(found); err != nil {
			return out, err
		}
		out.Earlier = append(out.Earlier, found)
	}
	return s.signEvidence(out)
}

// searchEarlier searches a log from before a restore. The log's last events get their checkpoint first, since their own
// node did not live to make it.
func (s *Service) searchEarlier(ctx context.Context, l *FormerLog, q inquiry) (NodeEvidence, error) {
	old := heldLog{Log: l.Log, id: l.Node}
	if last, err := s.Cluster.Registry().LastCheckpoint(l.Node); err != nil || last.Last < l.Log.Count() {
		ctx, cancel := context.WithTimeout(ctx, checkpointTimeout)
		defer cancel()
		if _, err := s.checkpointLog(ctx, old, true); err != nil {
			return NodeEvidence{}, err
		}
	}
	return s.searchLog(ctx, old, q)
}

// addMissing adds to found the logs, from the time since on, that no member has searched.
func (s *Service) addMissing(found []NodeEvidence, since int64) ([]NodeEvidence, error) {
	former, err := s.FormerLogs()
	if err != nil {
		return nil, err
	}
	var missing []NodeEvidence
	for _, l := range former {
		if l.endsBefore(since) {
			continue
		}
		e := NodeEvidence{Node: l.Node, Name: l.Name, Missing: true, Removed: true}
		if l.Backup != 0 {
			e.LostFrom, e.LostUntil = l.Backup, l.Until
		}
		missing = append(missing, e)
	}
	absent, err := s.absentLogs(since)
	for _, e := range append(missing, absent...) {
		if !slices.ContainsFunc(found, func(x NodeEvidence) bool { return x.Node == e.Node }) {
			found = append(found, e)
		}
	}
	return found, err
}
