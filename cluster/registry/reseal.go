package registry

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/internal/wait"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

const (
	// resealSome is how many values one transaction looks at, so that changes wait for
	// milliseconds.
	resealSome = 512
	// resealRest is the pause between two that changed something.
	resealRest = 5 * time.Millisecond
)

// Reseal seals every value anew that current does not accept. Reads and changes go on
// meanwhile; the state stays what it is. told counts the values that were looked at. Pages
// of the file that held the old ones stay until something is written over them.
func (s *Store) Reseal(ctx context.Context, current func(sealed []byte) bool, told func(n int)) error {
	names := [][]byte{metaBucket}
	for _, b := range buckets() {
		names = append(names, []byte(b.name))
	}
	for _, name := range names {
		for from := []byte{}; from != nil; {
			next, n, changed, err := s.resealFrom(name, from, current)
			if err != nil {
				return err
			}
			told(n)
			from = next
			if !changed {
				continue
			}
			if wait.Sleep(ctx, resealRest) != nil {
				return fmt.Errorf("registry: seal anew: %w", ctx.Err())
			}
		}
	}
	return ctx.Err()
}

// resealFrom does some values of a bucket, from a key on; next is nil at the end.
func (s *Store) resealFrom(name, from []byte, current func([]byte) bool) (next []byte, n int, changed bool, err error) {
	s.writer.Lock()
	defer s.writer.Unlock()
	g := s.current.Load()
	if g == nil {
		return nil, 0, false, ErrClosed
	}
	tx, err := g.db.Begin(true)
	if err != nil {
		return nil, 0, false, fmt.Errorf("registry: begin: %w", err)
	}
	defer func() {
		if rerr := tx.Rollback(); rerr != nil && !errors.Is(rerr, bolterrors.ErrTxClosed) {
			err = errors.Join(err, rerr)
		}
	}()
	b := tx.Bucket(name)
	if b == nil {
		return nil, 0, false, nil // of a format that the file has not reached
	}
	old, next, n := oldValues(b, from, current, bytes.Equal(name, metaBucket))
	for _, kv := range old {
		ad := associated(string(name), kv[0])
		plain, err := g.sealer.Open(kv[1], ad)
		if err != nil {
			return nil, n, false, fmt.Errorf("registry bucket %s: %w: %w", name, ErrCorrupt, err)
		}
		sealed, err := g.sealer.Seal(plain, ad)
		if err == nil {
			err = b.Put(kv[0], sealed)
		}
		if err != nil {
			return nil, n, false, fmt.Errorf("registry bucket %s: %w", name, err)
		}
	}
	if len(old) == 0 {
		return next, n, false, nil
	}
	end := s.watch(true)
	err = tx.Commit()
	end(err)
	if err != nil {
		return nil, n, false, fmt.Errorf("registry: commit: %w", err)
	}
	return next, n, true, nil
}

// oldValues copies the keys and values, among the next some, that are to be sealed anew.
func oldValues(b *bolt.Bucket, from []byte, current func([]byte) bool, meta bool) (old [][2][]byte, next []byte, n int) {
	c := b.Cursor()
	for k, v := c.Seek(from); k != nil; k, v = c.Next() {
		if n == resealSome {
			return old, bytes.Clone(k), n
		}
		n++
		if !(meta && bytes.Equal(k, metaFormat)) && !current(v) {
			old = append(old, [2][]byte{bytes.Clone(k), bytes.Clone(v)})
		}
	}
	return old, nil, n
}
