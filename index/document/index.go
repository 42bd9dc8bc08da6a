package document

import (
	"cmp"
	"context"
	"fmt"
	"hash/maphash"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
)

// Index finds entries by document number. Apply and Rebuild belong to one
// goroutine; all other methods are safe for concurrent use and never wait for
// it.
type Index struct {
	seed maphash.Seed
	view atomic.Pointer[view]
	w    store // the writer's
	// reports is the index of the reported documents; nil within it.
	reports atomic.Pointer[reported]
}

// view is one consistent state. Nothing in it changes, save that records die.
type view struct {
	table   records
	runs    []run
	seq     uint64
	live    int
	applied uint64
}

// New makes an empty index.
func New() *Index {
	x := newIndex()
	x.reports.Store(newReported())
	return x
}

// newIndex makes an index of entries alone.
func newIndex() *Index {
	x := &Index{seed: maphash.MakeSeed()}
	x.w = store{seed: x.seed}
	x.view.Store(&view{})
	return x
}

// Applied is the raft index that searches include.
func (x *Index) Applied() uint64 { return x.view.Load().applied }

// Size is the number of documents, and of keys of objects, that can be found.
func (x *Index) Size() int { return x.view.Load().live }

// Search returns every indexed document whose number equals that of one of docs
// (Exact, whatever its issuer), or is near it and has the same issuer or none.
// With the same issuer or none, a number that lacks only its leading zeros is Exact too.
// A document that several of docs find is listed for the first with the best
// result. Exact matches come first; within them the order is by entry id and
// position. Numbers without letters and digits find nothing. It fails only when
// ctx ends.
func (x *Index) Search(ctx context.Context, docs []watchlist.Document) ([]watchlist.DocumentMatch, error) {
	v := x.view.Load()
	best := map[*record]watchlist.DocumentMatch{}
	for q, d := range docs {
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("document search: %w", err)
		}
		v.scan(x.seed, docnum.Read(d.Number), func(rec *record, likeness docnum.Likeness) {
			if likeness != docnum.Same && otherIssuer(rec.issuer, d.Issuer) {
				return
			}
			exact := likeness >= docnum.Padded
			if old, ok := best[rec]; !ok || exact && !old.Exact {
				best[rec] = watchlist.DocumentMatch{Entry: rec.entry, Document: rec.pos, Query: q, Exact: exact}
			}
		})
	}
	out := slices.AppendSeq(make([]watchlist.DocumentMatch, 0, len(best)), maps.Values(best))
	slices.SortFunc(out, compare)
	return out, nil
}

// scan calls found with every visible record whose number is like the given one, with some
// of them more than once.
func (v *view) scan(seed maphash.Seed, number docnum.Number, found func(*record, docnum.Likeness)) {
	lookupStrings(number, func(s []byte) {
		h := hashOf(seed, s)
		for _, r := range v.runs {
			for i := range r.with(h) {
				rec := v.table.at(i)
				if rec.pos == objectPos {
					continue
				}
				if likeness := docnum.Compare(rec.number, number); likeness != docnum.Different && rec.visible(v.seq) {
					found(rec, likeness)
				}
			}
		}
	})
}

// otherIssuer reports whether two issuers are both known and differ.
func otherIssuer(a, b watchlist.Country) bool { return a != "" && b != "" && !country.Same(a, b) }

func compare(a, b watchlist.DocumentMatch) int {
	if a.Exact != b.Exact {
		if a.Exact {
			return -1
		}
		return 1
	}
	return cmp.Or(strings.Compare(string(a.Entry), string(b.Entry)), a.Document-b.Document)
}

// Apply takes over changed entries, in order, and publishes them all at once. It
// fails when index lies before Applied.
func (x *Index) Apply(changes []watchlist.Change, index uint64) error {
	if now := x.Applied(); index < now {
		return fmt.Errorf("document index: change at index %d, but %d is applied", index, now)
	}
	x.w.seq++
	first := x.w.table.n
	// Searches see none of the states in between, so only an entry's last change counts.
	done := make(map[watchlist.EntryID]bool, len(changes))
	for _, c := range slices.Backward(changes) {
		if !done[c.ID] {
			done[c.ID] = true
			x.w.replace(c.ID, listItems(c.Entry))
		}
	}
	x.w.push(x.w.listKeys(first))
	x.w.compact()
	x.view.Store(x.w.view(index))
	return nil
}

// Outlined tells that Rebuild reads nothing of an entry but its id, its status, its
// documents and its objects.
func (x *Index) Outlined() bool { return true }

// Rebuild replaces the index by the active entries of a registry, as of index.
// Searches go on with the old state until the new one is whole. When entries
// yields an error, nothing changes and the error is returned, wrapped.
func (x *Index) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	w := store{seed: x.seed, seq: x.w.seq + 1}
	for e, err := range entries {
		if err != nil {
			return fmt.Errorf("rebuild the document index: %w", err)
		}
		w.add(e.ID, listItems(e))
	}
	w.push(w.listKeys(0))
	x.w = w
	x.view.Store(w.view(index))
	return nil
}
