package registry

import (
	"encoding/binary"
	"errors"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
)

// A posting names a record in a list of the index: eight bytes that order the list, and then the record's key.
type posting string

func makePosting(order uint64, key []byte) posting {
	return posting(append(binary.BigEndian.AppendUint64(nil, order), key...))
}

func (p posting) key() []byte { return []byte(p[8:]) }

// postings holds sorted lists by their terms. No element of a list is ever overwritten, so a reader may keep the list.
type postings map[term][]posting

func (all postings) add(t term, more []posting) {
	slices.Sort(more)
	list := all[t]
	if len(list) == 0 || list[len(list)-1] < more[0] {
		all[t] = append(list, more...)
		return
	}
	list = slices.Concat(list, more)
	slices.Sort(list)
	all[t] = slices.Compact(list)
}

func (all postings) remove(t term, gone []posting) {
	slices.Sort(gone)
	rest := all[t]
	kept := make([]posting, 0, len(rest))
	for _, p := range gone {
		if at, found := slices.BinarySearch(rest, p); found {
			kept = append(kept, rest[:at]...)
			rest = rest[at+1:]
		}
	}
	all[t] = append(kept, rest...)
	if len(all[t]) == 0 {
		delete(all, t)
	}
}

// index finds the records of indexedBuckets without reading the others. It lives in memory and belongs to one file. A list may name
// too many records, never too few, so readers check each record that they get.
type index struct {
	isStarted atomic.Bool

	mu    sync.RWMutex
	lists postings
	// isBuilt tells that the lists also have the records from before this file was opened. isBroken tells that they have missed a change.
	isBuilt, isBroken bool
	// deskChanges has the raft index of the last change under each term of a desk, and alertChange that of the last change of an alert.
	deskChanges map[term]uint64
	alertChange uint64
}

func newIndex() *index { return &index{lists: postings{}, deskChanges: map[term]uint64{}} }

// collectPostings reads a whole bucket and adds its records to lists, unsorted. It gives up when the store is closed.
func (s *Store) collectPostings(v *View, b bucket, lists postings) error {
	for r, err := range v.scan(b, nil) {
		if err != nil {
			return err
		}
		if s.isClosed() {
			return ErrClosed
		}
		lines, err := v.describe(b, r)
		if err != nil {
			return err
		}
		for _, l := range lines {
			lists[l.term] = append(lists[l.term], l.posting)
		}
	}
	return nil
}

// buildIndex adds the stored records to the index of a file. Transactions add their own meanwhile. After a failure the next reader
// starts it again.
func (s *Store) buildIndex(g *generation) {
	lists, x := postings{}, g.index
	isSameFile, err := read(s, func(v *View) (_ bool, err error) {
		for _, b := range indexedBuckets() {
			err = errors.Join(err, s.collectPostings(v, b, lists))
		}
		return v.g == g, err
	})
	if err != nil || !isSameFile {
		x.isStarted.Store(false)
		return
	}
	for _, list := range lists {
		slices.Sort(list)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for t, newer := range x.lists {
		lists.add(t, slices.Clone(newer))
	}
	x.lists, x.isBuilt = lists, true
}

// readIndexed runs fn over a view, with the lists of some terms that are complete for that view. They are nil until the index is built.
func readIndexed[T any](s *Store, terms []term, fn func(*View, postings) (T, error)) (out T, err error) {
	g := s.current.Load()
	if g == nil {
		return out, ErrClosed
	}
	x := g.index
	if x.isStarted.CompareAndSwap(false, true) {
		s.runInBackground(func() { s.buildIndex(g) })
	}
	var lists postings
	x.mu.RLock()
	v, err := s.begin()
	if err == nil && v.g == g && x.isBuilt && !x.isBroken {
		lists = postings{}
		for _, t := range terms {
			lists[t] = x.lists[t]
		}
	}
	x.mu.RUnlock()
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	return fn(v, lists)
}

// listNewest iterates over the records of a bucket that stand under a term, the last in its order first. It holds no view between two
// records, so the caller may read the store meanwhile.
func listNewest[T any](s *Store, b bucket, t term) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		list, err := readIndexed(s, []term{t}, func(v *View, lists postings) (_ []posting, err error) {
			if lists == nil {
				lists = postings{}
				err = s.collectPostings(v, b, lists)
				slices.Sort(lists[t])
			}
			return lists[t], err
		})
		seen := map[posting]bool{}
		for i := len(list) - 1; i >= 0 && err == nil; i-- {
			var x *T
			x, err = read(s, func(v *View) (*T, error) { return getOr[*T](v, b, list[i].key(), nil) })
			if err != nil || x == nil || seen[list[i][8:]] {
				continue
			}
			seen[list[i][8:]] = true
			if !yield(*x, nil) {
				return
			}
		}
		if err != nil {
			yield(*new(T), err)
		}
	}
}

// walkPostings iterates over the union of sorted lists, from beyond a posting, forwards or backwards.
func walkPostings(lists [][]posting, from posting, backwards bool) iter.Seq[posting] {
	return func(yield func(posting) bool) {
		for {
			var next posting
			for _, list := range lists {
				at, found := slices.BinarySearch(list, from)
				if backwards {
					at--
				} else if found {
					at++
				}
				if at < 0 || at >= len(list) {
					continue
				}
				if next == "" || (list[at] > next) == backwards {
					next = list[at]
				}
			}
			if next == "" || !yield(next) {
				return
			}
			from = next
		}
	}
}
