package registry

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"vigie/internal/durable"
)

// Replace puts a whole new state in place of the present one. fill hands over
// every record and then returns the state that they must add up to. The records
// go to a new file beside the old; once it is complete, checked and on the disk,
// one rename makes it the registry, so that a crash leaves the old or the new
// state and never a mix. Readers go on with the old state meanwhile. On any
// error the old state stays.
func (s *Store) Replace(fill func(add func(Record) error) (State, error)) error {
	s.writer.Lock()
	defer s.writer.Unlock()
	n, err := s.successor(newSuffix)
	if err != nil {
		return err
	}
	want, err := fill(n.Add)
	if err == nil {
		err = n.Finish(want)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("registry: replace: %w", err), n.Drop())
	}
	return s.adopt(n)
}

// Successor is a whole new state on its way into a file beside the registry. It is for
// one goroutine at a time.
type Successor struct {
	path     string
	g        *generation
	load     *loader
	ended    bool
	follower Follower // nil for none
}

// Follower is told what goes into a Successor, by the same goroutine.
type Follower interface {
	// Add gets every record, which stays as it is.
	Add(r Record)
	// End: these were all, and Finish will say whether they add up.
	End()
	// Drop: the state was given up, also after End.
	Drop()
}

// Follow has f told of all that is added from now on.
func (n *Successor) Follow(f Follower) { n.follower = f }

// ID is what Store.ID says once the state was adopted.
func (n *Successor) ID() string { return n.g.id() }

// Prepare begins a state for Adopt, beside everything else. It must be adopted or
// dropped.
func (s *Store) Prepare() (*Successor, error) { return s.successor(nextSuffix) }

func (s *Store) successor(suffix string) (*Successor, error) {
	if s.current.Load() == nil {
		return nil, ErrClosed
	}
	path := s.path + suffix
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("registry: replace: %w", err)
	}
	g, err := openGeneration(path, s.sealer)
	if err != nil {
		return nil, err
	}
	// The file grows without being synced each time, since all of it is at the end.
	g.db.NoSync, g.db.NoGrowSync = true, true
	return &Successor{path: path, g: g, load: newLoader(g)}, nil
}

// Add takes a record over. An error may be that of an earlier one.
func (n *Successor) Add(r Record) error {
	if n.follower != nil {
		n.follower.Add(r)
	}
	return n.load.add(r, false)
}

// AddAll is Add for records that were added up before, to sum: whoever got them over a
// network has.
func (n *Successor) AddAll(records []Record, sum Sum) error {
	if n.follower != nil {
		for _, r := range records {
			n.follower.Add(r)
		}
	}
	return n.load.addAll(records, sum)
}

// Finish checks that the records add up to a state and brings them to the disk.
func (n *Successor) Finish(want State) error {
	n.ended = true
	if n.follower != nil {
		n.follower.End()
	}
	got, err := n.load.end()
	if err != nil {
		return err
	}
	if got.Hash != want.Hash || got.Records != want.Records || got.Entries != want.Entries {
		return fmt.Errorf("the records do not add up to the state hash: %w", ErrCorrupt)
	}
	if err := n.load.begin(); err != nil {
		return err
	}
	tx := n.load.tx
	if err := errors.Join(n.g.putState(tx, want), n.g.putChecksum(tx, n.load.checksum, want), n.g.resetTouched(tx, want.Index)); err != nil {
		return err
	}
	n.load.tx = nil
	if err := tx.Commit(); err != nil {
		return err
	}
	if err := syncFile(n.path); err != nil {
		return err
	}
	n.g.db.NoSync, n.g.db.NoGrowSync = false, false
	n.g.state.Store(&want)
	n.g.index.alertChange = want.Index
	return nil
}

// State is what Finish was given, the zero value before.
func (n *Successor) State() State { return *n.g.state.Load() }

// Drop gives the state up and removes its file.
func (n *Successor) Drop() error {
	if n.follower != nil {
		n.follower.Drop()
	}
	if !n.ended {
		_, _ = n.load.end() // nobody wants it
	}
	return errors.Join(n.load.rollback(), n.g.db.Close(), os.Remove(n.path))
}

// Adopt is Replace by a state that was finished before. On an error the old state stays,
// unless the new one is there and may not be durable.
func (s *Store) Adopt(n *Successor) error {
	s.writer.Lock()
	defer s.writer.Unlock()
	return s.adopt(n)
}

func (s *Store) adopt(n *Successor) error {
	old := s.current.Load()
	if old == nil {
		return errors.Join(ErrClosed, n.Drop())
	}
	if err := os.Rename(n.path, s.path); err != nil {
		return errors.Join(fmt.Errorf("registry: replace: %w", err), n.Drop())
	}
	// From here the new file is the registry: go on with it whatever follows.
	s.current.Store(n.g)
	return errors.Join(durable.SyncDir(filepath.Dir(s.path)), old.release())
}

// syncFile brings a file to the disk, with its length.
func syncFile(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Verify reads every record and compares what they add up to with the stored
// state hash and counts. It gives ErrCorrupt when they differ, and stops early
// when ctx ends. It runs beside everything else.
func (s *Store) Verify(ctx context.Context) error {
	v, err := s.View()
	if err != nil {
		return err
	}
	return errors.Join(v.verify(ctx), v.Close())
}

func (v *View) verify(ctx context.Context) error {
	if v.hasUnknownBucket() {
		return fmt.Errorf("registry: a bucket has a name that no release gives: %w", ErrCorrupt)
	}
	var sum Sum
	var records, entries uint64
	for r, err := range v.scanBuckets(func(bucket) bool { return true }) {
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		if r.Bucket == bucketLogins.name {
			continue // It has opened, and the state hash leaves it out.
		}
		sum.Add(r)
		records++
		if r.Bucket == bucketEntries.name {
			entries++
		}
	}
	if st := v.state; sum != st.Hash || records != st.Records || entries != st.Entries {
		return fmt.Errorf("registry: the records do not add up to the state hash: %w", ErrCorrupt)
	}
	return nil
}
