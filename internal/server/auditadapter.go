package server

import (
	"encoding/hex"
	"errors"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/audit"
	"vigie/watchlist"
)

// auditAdapter implements api.AuditReader. last returns this log's latest checkpoint as the cluster has replicated it,
// or watchlist.ErrNotFound.
type auditAdapter struct {
	*audit.Log
	last func() (watchlist.AuditCheckpoint, error)
}

func newAuditAdapter(n *cluster.Node) auditAdapter {
	return auditAdapter{n.Audit(), func() (watchlist.AuditCheckpoint, error) { return n.Registry().LastCheckpoint(n.ID()) }}
}

// Verify implements api.AuditReader. It also compares the log with its replicated checkpoint, because a log with an
// intact chain may still be an older copy, or a forgery by somebody who has the node's key.
func (d auditAdapter) Verify() (api.AuditProof, error) {
	last, err := d.last() // Read the checkpoint first, so that it is not ahead of the verified log.
	known := err == nil
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return api.AuditProof{}, err
	}
	r, err := d.Log.Verify()
	var bad *audit.CorruptError
	if errors.As(err, &bad) {
		return api.AuditProof{Events: max(bad.Seq, 1) - 1, Damage: bad.Reason}, nil
	}
	out := api.AuditProof{Events: r.Events, LastTime: r.LastTime, Head: r.Head}
	if err != nil || !known {
		return out, err
	}
	head := r.Head
	if r.Events > last.Last {
		next, err := d.Read(last.Last+1, 1)
		if err != nil {
			return api.AuditProof{}, err
		}
		if len(next) == 1 && next[0].Seq == last.Last+1 {
			head = hex.EncodeToString(next[0].Prev)
		}
	}
	if r.Events < last.Last || head != hex.EncodeToString(last.Head) {
		return api.AuditProof{
			Damage: "whole in itself, but not the log that the other nodes remember: it was replaced by an older copy, begun anew, or made again",
		}, nil
	}
	out.Remembered = last.Last
	return out, nil
}
