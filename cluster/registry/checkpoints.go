package registry

import (
	"bytes"
	"encoding/binary"
	"errors"

	"vigie/watchlist"
)

// CheckpointKey names a checkpoint: those of one node lie together, in their order.
func CheckpointKey(node watchlist.NodeID, number uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte(string(node)+"/"), number)
}

// LastCheckpoint gives the newest checkpoint of a node's audit log, or
// watchlist.ErrNotFound.
func (s *Store) LastCheckpoint(node watchlist.NodeID) (watchlist.AuditCheckpoint, error) {
	return read(s, func(v *View) (watchlist.AuditCheckpoint, error) { return v.LastCheckpoint(node) })
}

// LastCheckpoint gives the newest checkpoint of a node's audit log, or
// watchlist.ErrNotFound.
func (v *View) LastCheckpoint(node watchlist.NodeID) (watchlist.AuditCheckpoint, error) {
	none := notFound(Checkpoints.bucket)
	bb := v.table(Checkpoints.bucket)
	if bb == nil {
		return watchlist.AuditCheckpoint{}, none
	}
	var k, sealed []byte
	for k, sealed = range bb.WalkBackward(CheckpointKey(node, ^uint64(0))) {
		break
	}
	if k == nil {
		return watchlist.AuditCheckpoint{}, none
	}
	p, err := openAs[watchlist.AuditCheckpoint](v, Checkpoints.bucket, k, sealed)
	if err == nil && p.Node != node {
		return watchlist.AuditCheckpoint{}, none
	}
	return p, err
}

// CheckpointedNodes lists the nodes whose audit logs are remembered, those that were removed
// from the cluster among them.
func (s *Store) CheckpointedNodes() ([]watchlist.NodeID, error) {
	return read(s, func(v *View) (out []watchlist.NodeID, err error) {
		bb := v.table(Checkpoints.bucket)
		if bb == nil {
			return nil, nil
		}
		c := bb.Cursor()
		for k, _ := c.First(); k != nil; {
			node := watchlist.NodeID(k[:bytes.LastIndexByte(k[:len(k)-8], '/')])
			out = append(out, node)
			k, _ = c.Seek(CheckpointKey(node, ^uint64(0)))
		}
		return out, nil
	})
}

// PutCheckpoint stores a checkpoint and gives its key for the expiry queue.
func (t *Tx) PutCheckpoint(p watchlist.AuditCheckpoint) ([]byte, error) {
	return Checkpoints.keyOf(p), Checkpoints.Put(t, p)
}

// CountedUpTo gives Tallies with the numbers of some nodes' last checkpoints, whose searches
// are the last that they count; 0 for none.
func (s *Store) CountedUpTo(nodes []watchlist.NodeID) (sums []watchlist.Tally, numbers []uint64, err error) {
	numbers = make([]uint64, len(nodes))
	sums, err = read(s, func(v *View) ([]watchlist.Tally, error) {
		for i, id := range nodes {
			c, err := v.LastCheckpoint(id)
			if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return nil, err
			}
			numbers[i] = c.Number
		}
		return Tallies.List(v)
	})
	return sums, numbers, err
}

// AddTally adds counts to those of their month, post and service.
func (t *Tx) AddTally(n watchlist.Tally) error {
	sum, err := Tallies.GetOr(t, Tallies.keyOf(n), watchlist.Tally{Month: n.Month, Post: n.Post, Service: n.Service})
	if err != nil {
		return err
	}
	sum.Add(n)
	return Tallies.put(t, sum)
}
