package cluster

import (
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/clock"
	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// maxUnpaused is how much further than the uptime the wall clock may run before it tells of a
// pause: a clock is put right by seconds now and then.
const maxUnpaused = time.Minute

// freshness keeps when the node last knew that its list was current. Within a
// run it counts in uptime, which goes on while the machine is suspended. The wall
// clock bridges a restart, and the pause of a virtual machine, of which the uptime
// knows nothing.
type freshness struct {
	path    string
	now     func() time.Time
	uptime  func() time.Duration
	applied func() uint64 // the index that the node's answers cover
	last    int64         // the time of the last command at the start

	mu     sync.Mutex
	start  time.Duration // the uptime at which the age was before
	before time.Duration
	told   bool // by the wall clock

	known   bool // current was set in this run
	current time.Duration
	offset  time.Duration // of current's confirmation
	// waits is the earliest confirmation that is not applied yet.
	waits   confirmation
	waiting bool
}

// confirmation says that everything committed at the moment at, in this node's
// uptime, has an index of at most index.
type confirmation struct {
	index, term uint64
	at          time.Duration
	// offset is ahead before anybody was asked, 0 for unknown.
	offset time.Duration
}

// newFreshness reads when the last run was current. last is the time of the last
// command in the registry, Unix milliseconds. The age at start is never
// flattering: without a note it is the time since that command, and clock.UnknownAge
// while the clock contradicts what is on the disk.
func newFreshness(dir datadir.Layout, now func() time.Time, last int64, uptime func() time.Duration, applied func() uint64) *freshness {
	f := &freshness{
		path: dir.IdentityFile(datadir.CurrentFile), now: now, uptime: uptime, applied: applied, last: last, start: uptime(),
		before: clock.UnknownAge,
	}
	f.bridge()
	return f
}

// bridge tells by the wall clock how old the list is that the last run left.
func (f *freshness) bridge() {
	wall := f.now().UnixMilli()
	if f.last == 0 || wall < f.last {
		return // no list yet, or a clock that is behind
	}
	noted := f.last
	if b, err := os.ReadFile(f.path); err == nil {
		if ms, err := strconv.ParseInt(string(b), 10, 64); err == nil {
			noted = ms
		}
	}
	if noted <= wall {
		f.start, f.before, f.told = f.uptime(), min(clock.UnknownAge, clock.Millis(wall-noted)), true
	}
}

// confirmed takes a confirmation, from this node as the leader or from the
// leader's answer.
func (f *freshness) confirmed(c confirmation) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.settle()
	if c.index <= f.applied() {
		f.advance(c.at, c.offset)
		return
	}
	if !f.waiting {
		f.waits, f.waiting = c, true
	}
}

// settle uses the waiting confirmation once its index is applied.
func (f *freshness) settle() {
	if f.waiting && f.waits.index <= f.applied() {
		f.waiting = false
		f.advance(f.waits.at, f.waits.offset)
	}
}

func (f *freshness) advance(to, offset time.Duration) {
	if !f.known || to > f.current {
		f.current, f.known, f.offset = to, true, offset
	}
}

// ahead is what the wall clock is ahead of the uptime, 0 while it contradicts the list.
func (f *freshness) ahead() time.Duration {
	wall := f.now().UnixMilli()
	if wall < f.last {
		return 0
	}
	return clock.Millis(wall) - f.uptime()
}

// paused is for how long this machine stood still since the list was current, if its clock was
// put right since.
func (f *freshness) paused() time.Duration {
	if f.offset == 0 {
		return 0
	}
	if gap := clock.Millis(f.now().UnixMilli()) - f.uptime() - f.offset; gap > maxUnpaused {
		return min(gap, clock.UnknownAge)
	}
	return 0
}

// age is the time since the node last knew that its list was current.
func (f *freshness) age() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.settle()
	if f.known {
		return f.uptime() - f.current + f.paused()
	}
	if !f.told {
		f.bridge() // the clock may have been set right since
	}
	return f.before + f.uptime() - f.start
}

// maxUsualLag is the age up to which a list counts as whole although the node has not applied all that is committed.
const maxUsualLag = 10 * time.Second

// isCatchingUp reports whether the node knows of commands that it has not applied, and has not been current lately.
func (f *freshness) isCatchingUp() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.settle()
	return f.waiting && (!f.known || f.uptime()-f.current > maxUsualLag)
}

// save notes on disk, as wall time, when the list was last current, so that the
// age survives a restart. It is best effort: without it, or with a clock that was
// wrong, the next run shows too high an age. Before the list was current in this
// run, the note of the last one stays.
func (f *freshness) save(now time.Time) {
	f.mu.Lock()
	known := f.known
	f.mu.Unlock()
	if known {
		_ = durable.WriteFile(f.path, strconv.AppendInt(nil, now.Add(-f.age()).UnixMilli(), 10), 0o600)
	}
}

// IsConnected reports whether this node hears a leader, or leads.
func (n *Node) IsConnected() bool {
	switch n.Replica.Raft.State() {
	case raft.Leader:
		return true // without a quorum it steps down after the lease
	case raft.Follower:
		return n.Replica.Leader() != "" && time.Since(n.Replica.Raft.LastContact()) < 2*n.timing.heartbeat
	default:
		return false
	}
}

// Stamp says which list this node's answers are from and how old it is.
// AppliedIndex and StateHash belong together. AgeMillis is an upper bound: at
// that time before the call, everything committed anywhere was in the list. An
// age of 100 years means unknown.
func (n *Node) Stamp() watchlist.ListStamp {
	// The age first: the list is at least as new as when its age was taken.
	age, connected := n.listAge(), n.IsConnected()
	isCatchingUp := connected && n.fresh.isCatchingUp()
	index, hash := n.Replica.FSM.Stamp()
	out := watchlist.ListStamp{
		Node: n.Identity.Node, AppliedIndex: index, StateHash: hash,
		AgeMillis: age.Milliseconds(), Connected: connected && n.hasOldestLevel(), Diverged: n.diverged(),
		Entries: n.Replica.Registry.Count(),
		Clock:   n.Clock.ClockDoubt(), Incomplete: isCatchingUp,
		Paused: n.Replica.FSM.ListPaused(),
	}
	n.services.CompleteStamp(&out)
	return out
}

// listAge is 0 for the only voter of a cluster: nobody else can commit anything.
func (n *Node) listAge() time.Duration {
	term := n.Replica.Raft.CurrentTerm()
	if n.Leads() && !n.Replica.HasOtherVoter() && n.barrier.Load() == term {
		n.fresh.confirmed(confirmation{index: n.Replica.FSM.Applied(), term: term, at: n.Config.uptime(), offset: n.fresh.ahead()})
	}
	return n.fresh.age()
}
