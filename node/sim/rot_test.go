package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"vigie/cluster"
)

// planRot adds up to two lost logs to every other schedule. They are drawn apart from the other
// faults, whose seeds keep their meaning.
func (s *schedule) planRot(u time.Duration) {
	r := rand.New(rand.NewPCG(s.Seed, 0x726f74))
	for range max(0, r.IntN(4)-1) {
		e := event{At: s.Length/20 + time.Duration(r.Int64N(int64(s.Length*16/20))), Kind: rot, A: leader, Amount: r.Float64()}
		if r.IntN(2) == 0 {
			e.A = r.IntN(s.Nodes)
		}
		if r.IntN(2) == 0 { // in the midst of another fault, when few nodes hold the last writes
			other := s.Events[r.IntN(len(s.Events))]
			e.At = min(other.At+time.Duration(r.Int64N(int64(other.For))), s.Length*17/20)
		}
		e.For = time.Duration(r.Int64N(int64(4 * u)))
		s.Events = append(s.Events, e)
	}
}

// rot takes a node's raft log away, unless another node is without its own: two of three would
// rightly wait for ever.
func (c *simulation) rot(e event, m *member) {
	c.mu.Lock()
	busy := slices.ContainsFunc(c.members, func(o *member) bool { return o.rotten.Load() || cluster.LogSetAside(o.dir) })
	if busy = busy || m.current() == nil; !busy {
		m.rotten.Store(true)
	}
	c.mu.Unlock()
	if busy {
		return
	}
	m.crash(e.Amount < 0.5)
	time.Sleep(e.For)
	m.start()
}

// loseFiles leaves nothing of the log but raft-wal's notes.
func (d *disk) loseFiles() {
	d.mu.Lock()
	defer d.mu.Unlock()
	clear(d.files)
}

// setAside does to the disk in memory what the node has done to its folder, and opens it again.
// Only a node whose log was taken away may need that.
func (m *member) setAside(why error) {
	if !m.rotten.Swap(false) {
		m.c.history.violated("node %d does not trust its log: %v", m.i, why)
	}
	m.c.history.count(&m.c.history.res.Repairs)
	mark := m.disk.mark
	m.disk = newDisk(m.rng)
	m.disk.mark = mark
	m.open()
}
