package registry

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"

	"vigie/watchlist"

	bolt "go.etcd.io/bbolt"
)

const (
	// loadRun is how many records are sealed together, loadBytes how much of them goes into
	// one transaction: bbolt keeps what one adds to a bucket in a single list. So much is
	// written before the file is synced.
	loadRun   = 256
	loadBytes = 2 << 20
	syncBytes = 16 << 20
	// holdBytes is how much of a bucket whose keys lie in no order is sorted before it goes
	// into the file.
	holdBytes = 64 << 20
	// loadAhead runs may wait for the writer, which stands still when a transaction ends.
	loadAhead = 32
)

// loader fills an empty generation. Records are sealed and added up on all cores while
// others are written, by one goroutine, in the order in which they came.
type loader struct {
	g      *generation
	run    *loadedRun
	queue  chan *loadedRun
	writer sync.WaitGroup
	syncer sync.WaitGroup

	// The writer's until end has waited for it.
	tx       *bolt.Tx
	checksum *checksum
	bytes    int // of tx
	fresh    int // bytes in the file that were not synced
	state    State
	last     map[string][]byte // the highest key of each bucket, by name
	held     held
	err      error
	// unsynced is why the file could not be brought to the disk: the kernel tells once.
	unsynced error
	// failed is closed with the first error.
	failed chan struct{}
}

// loadedRun is a run of records on the way into the file.
type loadedRun struct {
	records []loaded
	sum     Sum
	err     error
	sealed  chan struct{}
}

// held are records of one bucket that wait to be sorted by their keys in the file.
type held struct {
	b       bucket
	records []placed
	bytes   int
}

// placed is a record as it stands in the file.
type placed struct{ key, value []byte }

// loaded is a record, and then its key and value as they stand in the file.
type loaded struct {
	b      bucket
	record Record
	summed bool // in the run's sum
	placed
}

func newLoader(g *generation) *loader {
	l := &loader{g: g, queue: make(chan *loadedRun, loadAhead), failed: make(chan struct{}), last: map[string][]byte{}}
	l.checksum = newChecksum()
	l.writer.Go(l.write)
	return l
}

// gathering is the run that the next record goes to.
func (l *loader) gathering() *loadedRun {
	if l.run == nil {
		l.run = &loadedRun{records: make([]loaded, 0, loadRun+1), sealed: make(chan struct{})}
	}
	return l.run
}

// addAll takes records that add up to sum.
func (l *loader) addAll(records []Record, sum Sum) error {
	if len(records) == 0 {
		return nil
	}
	l.gathering().sum.Join(sum)
	for _, r := range records {
		if err := l.add(r, true); err != nil {
			return err
		}
	}
	return nil
}

// add takes a record; summed tells that it is in a sum that was joined. An error may be that
// of an earlier one.
func (l *loader) add(r Record, summed bool) error {
	b, ok := bucketByName(r.Bucket)
	if !ok || b.derived {
		return errors.New("record of an unknown bucket")
	}
	run := l.gathering()
	run.records = append(run.records, loaded{b: b, record: r, summed: summed})
	if b.name == Users.name {
		u, err := decodeAs[watchlist.User](b, r)
		if err != nil {
			return err
		}
		login := Record{Bucket: bucketLogins.name, Key: []byte(u.LoginKey()), Value: []byte(u.ID)}
		run.records = append(run.records, loaded{b: bucketLogins, record: login})
	}
	if len(run.records) < loadRun {
		return nil
	}
	return l.send()
}

// send hands the run over that is being gathered.
func (l *loader) send() error {
	run := l.run
	l.run = nil
	go func() {
		defer close(run.sealed)
		run.err = l.g.sealRun(run)
	}()
	select {
	case l.queue <- run:
		return nil
	case <-l.failed:
		<-run.sealed
		return l.err
	}
}

// sealRun makes what goes into the file, and adds the records up.
func (g *generation) sealRun(run *loadedRun) error {
	for i := range run.records {
		x := &run.records[i]
		var err error
		if x.key, err = g.fileKey(x.b, x.record.Key); err != nil {
			return err
		}
		if x.value, err = g.sealValue(x.b, x.record.Key, x.key, x.record.Value); err != nil {
			return err
		}
		if !x.b.derived && !x.summed {
			run.sum.Add(x.record)
		}
	}
	return nil
}

// write puts the runs into the file until there are no more, or one can't be put.
func (l *loader) write() {
	for run := range l.queue {
		<-run.sealed
		if l.err != nil {
			continue
		}
		if l.err = errors.Join(run.err, l.put(run)); l.err != nil {
			close(l.failed)
		}
	}
	if l.err == nil {
		l.err = l.putHeld()
	}
}

func (l *loader) put(run *loadedRun) error {
	if run.err != nil {
		return nil
	}
	for i := range run.records {
		x := &run.records[i]
		if x.b.name != l.held.b.name || l.held.bytes >= holdBytes {
			if err := l.putHeld(); err != nil {
				return err
			}
		}
		if !x.b.hidden {
			if err := l.putOne(x.b, x.placed); err != nil {
				return err
			}
			continue
		}
		l.held.b = x.b
		l.held.records = append(l.held.records, x.placed)
		l.held.bytes += len(x.key) + len(x.value)
	}
	l.state.Hash.Join(run.sum)
	return nil
}

// putHeld puts what was held back, sorted: here and there, each record would cost several
// times as much.
func (l *loader) putHeld() error {
	h := l.held
	l.held = held{}
	slices.SortFunc(h.records, func(x, y placed) int { return bytes.Compare(x.key, y.key) })
	for _, x := range h.records {
		if err := l.putOne(h.b, x); err != nil {
			return err
		}
	}
	return nil
}

var errTwice = errors.New("a record occurs twice")

// putOne puts a record into the file.
func (l *loader) putOne(b bucket, x placed) error {
	if err := l.begin(); err != nil {
		return err
	}
	bb, err := openForWriting(l.tx, b)
	if err != nil {
		return fmt.Errorf("bucket %s: %w", b.name, err)
	}
	bb.FillPercent = b.fill()
	if bytes.Compare(x.key, l.last[b.name]) > 0 {
		l.last[b.name] = x.key
	} else if bb.Get(x.key) != nil {
		return fmt.Errorf("bucket %s: %w", b.name, errTwice)
	}
	if err := bb.Put(x.key, x.value); err != nil {
		return fmt.Errorf("bucket %s: %w", b.name, err)
	}
	l.checksum.add(b, x.key, x.value)
	if !b.derived {
		l.state.Records++
	}
	if b.name == bucketEntries.name {
		l.state.Entries++
	}
	if l.bytes += len(x.key) + len(x.value); l.bytes >= loadBytes {
		return l.commit()
	}
	return nil
}

func (l *loader) begin() (err error) {
	if l.tx == nil {
		l.tx, err = l.g.db.Begin(true)
	}
	return err
}

// commit ends a transaction. What several wrote is brought to the disk while the next ones
// are filled.
func (l *loader) commit() error {
	tx := l.tx
	l.fresh += l.bytes
	l.tx, l.bytes = nil, 0
	if err := tx.Commit(); err != nil || l.fresh < syncBytes {
		return err
	}
	l.fresh = 0
	l.syncer.Wait()
	if l.unsynced != nil {
		return l.unsynced
	}
	l.syncer.Go(func() { l.unsynced = syncFile(l.g.db.Path()) })
	return nil
}

// end waits until all records are written, and gives the state that they add up to.
func (l *loader) end() (State, error) {
	var err error
	if l.run != nil {
		err = l.send()
	}
	close(l.queue)
	l.writer.Wait()
	l.syncer.Wait()
	return l.state, cmp.Or(l.err, err, l.unsynced)
}

// rollback drops the transaction under way, once end was called.
func (l *loader) rollback() error {
	if l.tx == nil {
		return nil
	}
	return l.tx.Rollback()
}
