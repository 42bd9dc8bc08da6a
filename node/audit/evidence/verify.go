package evidence

import (
	"cmp"
	"encoding/hex"
	"errors"
	"strings"

	"vigie/node/audit"
	"vigie/watchlist"
)

// CheckedLog is an audit log that is verified against its checkpoint. last returns this log's latest checkpoint as the cluster has
// replicated it, or watchlist.ErrNotFound.
type CheckedLog struct {
	*audit.Log
	last func() (watchlist.AuditCheckpoint, error)
}

// Verify reads the whole log. Damage is no error. It also compares the log with its replicated checkpoint, because a log with an intact
// chain may still be an older copy, or a forgery by somebody who has the node's key.
func (a CheckedLog) Verify() (LogProof, error) {
	last, err := a.last() // Read the checkpoint first, so that it is not ahead of the verified log.
	known := err == nil
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return LogProof{}, err
	}
	r, err := a.Log.Verify()
	if bad, ok := errors.AsType[*audit.CorruptError](err); ok {
		return LogProof{Events: max(bad.Seq, 1) - 1, Damage: describeDamage(err)}, nil
	}
	out := LogProof{Events: r.Events, LastTime: r.LastTime, Head: r.Head}
	if err != nil || !known {
		return out, err
	}
	head := r.Head
	if r.Events > last.Last {
		next, err := a.Read(last.Last+1, 1)
		if err != nil {
			return LogProof{}, err
		}
		if len(next) == 1 && next[0].Seq == last.Last+1 {
			head = hex.EncodeToString(next[0].Prev)
		}
	}
	if r.Events < last.Last || head != hex.EncodeToString(last.Head) {
		return LogProof{
			Damage: "whole in itself, but not the log that the other nodes remember: it was replaced by an older copy, begun anew, " +
				"or made again",
		}, nil
	}
	out.Remembered = last.Last
	return out, nil
}

// describeDamage names each damaged place, so that an old gap hides no new one.
func describeDamage(err error) string {
	reasons := watchlist.Map(audit.ListDamage(err), func(place *audit.CorruptError) string { return place.Reason })
	return cmp.Or(strings.Join(reasons, "; "), err.Error())
}

// LogProof is what a look at the whole audit log found.
type LogProof struct {
	// Events is how many were sound, from the first on.
	Events uint64
	// LastTime is when the last one happened, Unix milliseconds; Head its chain hash, hexadecimal. Both are zero in a damaged log.
	LastTime int64
	Head     string
	// Remembered is how many of them the other nodes remember as they are here.
	Remembered uint64
	// Damage says what is wrong after them, "" for nothing. It holds no event's content.
	Damage string
}

// OwnLog returns this node's audit log.
func (s *Service) OwnLog() CheckedLog { return s.CheckLog(s.Audit, s.Cluster.ID()) }

// CheckLog returns a node's audit log together with the checkpoint that the cluster has of it.
func (s *Service) CheckLog(log *audit.Log, node watchlist.NodeID) CheckedLog {
	return CheckedLog{log, func() (watchlist.AuditCheckpoint, error) { return s.Cluster.Registry().LastCheckpoint(node) }}
}
