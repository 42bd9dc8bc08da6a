package fsm

import (
	"errors"
	"fmt"
	"sync"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// errDropped: the state that indexes were being built for is not coming.
var errDropped = errors.New("the state was given up before it was whole")

// errLate: the entries of a state did not come in one run.
var errLate = errors.New("an entry came after all others")

// ahead builds indexes of a state while its records go into the file that is to become the
// registry: on a new node that takes as long as fetching them. It implements
// registry.Follower.
type ahead struct {
	registry string // the file's id
	country  watchlist.Country
	run      *decoded
	queue    chan *decoded
	// begun and ended tell of the entries; late: one came when they had ended.
	begun, ended, late bool
	// given is closed once the state is given up.
	given sync.Once
	up    chan struct{}
	// done is closed when no index is being built any more; err is set before.
	done chan struct{}
	err  error
}

// aheadRuns may wait for the slowest index, so that it has work while the registry's file
// is written to the disk.
const aheadRuns = 32

// decoded is a run of entries that one goroutine decodes.
type decoded struct {
	records []registry.Record
	entries []*watchlist.Entry
	err     error // of the entry behind the last
	done    chan struct{}
}

// BuildAhead begins to build the indexes of a state of this country that is being written,
// of a raft index, if this node has none yet. Until the Restore that takes the state over
// nobody must be answered: indexes may show what the registry does not hold.
func (f *FSM) BuildAhead(next *registry.Successor, index uint64, country watchlist.Country) {
	f.turn.Lock()
	defer f.turn.Unlock()
	if at, _, _ := f.reg.Position(); at != 0 || f.isClosed() {
		return
	}
	if err := f.settle(); err != nil {
		f.log.Warn("indexes can't be built ahead", "error", err)
		return
	}
	a := &ahead{registry: next.ID(), country: country, queue: make(chan *decoded, aheadRuns), up: make(chan struct{}), done: make(chan struct{})}
	f.holders.country = country
	f.recallAll(a.registry)
	f.ahead.Store(a)
	next.Follow(a)
	go func() {
		defer close(a.done)
		a.err = rebuildAll(a.entries, index, f.indexes)
	}()
}

// settle ends what is being built ahead and has all indexes show the registry again, which
// has no state then. The caller holds turn.
func (f *FSM) settle() error {
	a := f.ahead.Swap(nil)
	if a == nil {
		return nil
	}
	a.Drop()
	<-a.done
	f.holders.country = f.about.origin.Country
	index, _, _ := f.reg.Position()
	return f.rebuildIndexes(index)
}

// built waits for what was built ahead, and reports whether it is of the registry that was
// just taken over. The caller holds turn.
func (f *FSM) built() bool {
	a := f.ahead.Swap(nil)
	if a == nil {
		return false
	}
	c, err := registry.Cluster.Get(f.reg)
	same := err == nil && a.registry == f.reg.ID() && a.country == c.Origin.Country
	if !same {
		a.Drop()
	}
	<-a.done
	if same && a.late {
		a.err = errLate
	}
	if same && a.err != nil {
		f.log.Warn("the indexes are built again", "error", a.err)
	}
	return same && a.err == nil
}

// Add implements registry.Follower.
func (a *ahead) Add(r registry.Record) {
	select {
	case <-a.up:
		return
	default:
	}
	switch {
	case r.Bucket != registry.BucketEntries:
		if a.begun { // a state comes bucket by bucket
			a.End()
		}
		return
	case a.ended:
		a.late = true
		return
	}
	a.begun = true
	if a.run == nil {
		a.run = &decoded{records: make([]registry.Record, 0, rebuildChunk), done: make(chan struct{})}
	}
	if a.run.records = append(a.run.records, r); len(a.run.records) == rebuildChunk {
		a.send()
	}
}

// send has the run decoded that was gathered.
func (a *ahead) send() {
	run := a.run
	a.run = nil
	go run.decode()
	select {
	case a.queue <- run:
	case <-a.up:
	}
}

// End implements registry.Follower.
func (a *ahead) End() {
	if a.ended {
		return
	}
	a.ended = true
	if a.run != nil {
		a.send()
	}
	close(a.queue)
}

// Drop implements registry.Follower.
func (a *ahead) Drop() { a.given.Do(func() { close(a.up) }) }

func (d *decoded) decode() {
	defer close(d.done)
	d.entries = make([]*watchlist.Entry, 0, len(d.records))
	for _, r := range d.records {
		e := new(watchlist.Entry)
		if err := command.Unmarshal(r.Value, e); err != nil {
			d.err = fmt.Errorf("an entry of the state: %w: %w", registry.ErrCorrupt, err)
			return
		}
		d.entries = append(d.entries, e)
	}
}

// entries gives what was added, in that order, until the state ends or is given up.
func (a *ahead) entries(yield func(*watchlist.Entry, error) bool) {
	for {
		select {
		case run, more := <-a.queue:
			if !more {
				return
			}
			<-run.done
			for _, e := range run.entries {
				if !yield(e, nil) {
					return
				}
			}
			if run.err != nil {
				yield(nil, run.err)
				return
			}
		case <-a.up:
			yield(nil, errDropped)
			return
		}
	}
}
