package registry

import (
	"bytes"
	"errors"
	"iter"
	"slices"

	"vigie/watchlist"
)

// Span is a run of records of one View, in an order that is the same on every node
// with the same state. It says where they are and holds none of them.
type Span struct{ parts []part }

// part is the share of one bucket in a span: n records from the key from on, in the
// order of the file; or those of keys, where that order is this file's own.
type part struct {
	b    bucket
	from []byte
	n    int
	keys [][]byte
}

// Spans cuts the whole replicated state into spans. It hands over every record in
// turn; a span begins with the first and with each one for which begins says so. An error of
// begins ends it.
func (v *View) Spans(begins func(Record) (bool, error)) ([]Span, error) {
	if v.store != nil {
		v.store.runInBackground(v.store.readAhead)
	}
	var out []Span
	for _, b := range buckets() {
		if b.derived || v.tx.Bucket([]byte(b.name)) == nil {
			continue
		}
		runs, err := v.runs(b)
		if err != nil {
			return nil, err
		}
		for _, run := range runs {
			fresh := true
			for r, err := range run.records {
				if err != nil {
					return nil, err
				}
				begun, err := begins(r)
				if err != nil {
					return nil, err
				}
				if begun || len(out) == 0 {
					out, fresh = append(out, Span{}), true
				}
				s := &out[len(out)-1]
				if fresh {
					p, err := v.startAt(b, r, run.sorted)
					if err != nil {
						return nil, err
					}
					s.parts, fresh = append(s.parts, p), false
				}
				p := &s.parts[len(s.parts)-1]
				if p.n++; run.sorted {
					p.keys = append(p.keys, r.Key)
				}
			}
		}
	}
	return out, nil
}

// startAt begins a part with a record.
func (v *View) startAt(b bucket, r Record, sorted bool) (part, error) {
	if sorted {
		return part{b: b}, nil
	}
	from, err := v.g.fileKey(b, r.Key)
	return part{b: b, from: from}, err
}

// Span gives the records of a span of this view. They are the caller's.
func (v *View) Span(s Span) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for _, p := range s.parts {
			records := v.byKey(p.b, p.keys)
			if p.keys == nil {
				records = v.scan(p.b, p.from)
			}
			n := p.n
			for r, err := range records {
				if !yield(r, err) || err != nil {
					return
				}
				if n--; n == 0 {
					break
				}
			}
		}
	}
}

// byKey gives the records of logical keys, which must be there.
func (v *View) byKey(b bucket, keys [][]byte) iter.Seq2[Record, error] {
	return func(yield func(Record, error) bool) {
		for _, k := range keys {
			r, ok, err := v.get(b, k)
			if err == nil && !ok {
				err = corrupt(b, errors.New("a record lies under another key than its own"))
			}
			if !yield(r, err) || err != nil {
				return
			}
		}
	}
}

// run is a part of a bucket whose records lie in the order that all nodes share, or
// are sorted into it.
type run struct {
	records iter.Seq2[Record, error]
	sorted  bool
}

// runs gives the records of a bucket in the order of their keys, where a file keeps it;
// batch by batch, where the hash of the batch comes first; else sorted by keys, which
// are read before.
func (v *View) runs(b bucket) ([]run, error) {
	if !b.hidden {
		return []run{{records: v.scanAhead(b)}}, nil
	}
	if b.name == bucketUndo.name || b.name == bucketReportUndo.name {
		return v.batchRuns(b)
	}
	return v.sortedRun(b, sortAtOnce)
}

// sortAtOnce is how many bytes of records are sorted as a whole: each one that is looked up by
// its key costs as much as to read it twice.
const sortAtOnce = 64 << 20

// sortedRun gives all records of a bucket, sorted by their keys. It holds so many bytes of them
// at most; beyond that only the keys.
func (v *View) sortedRun(b bucket, most int) ([]run, error) {
	var all []Record
	var keys [][]byte // of all, once they are too many
	size := 0
	for r, err := range v.scanAhead(b) {
		if err != nil {
			return nil, err
		}
		if keys != nil {
			keys = append(keys, r.Key)
			continue
		}
		all = append(all, r)
		if size += len(r.Key) + len(r.Value); size > most {
			for _, r := range all {
				keys = append(keys, r.Key)
			}
			all = nil
		}
	}
	if keys != nil {
		slices.SortFunc(keys, bytes.Compare)
		return []run{{v.byKey(b, keys), true}}, nil
	}
	slices.SortFunc(all, func(x, y Record) int { return bytes.Compare(x.Key, y.Key) })
	return []run{{func(yield func(Record, error) bool) {
		for _, r := range all {
			if !yield(r, nil) {
				return
			}
		}
	}, true}}, nil
}

// batchRuns gives a run per batch, in the order of the batches' names.
func (v *View) batchRuns(b bucket) ([]run, error) {
	type batch struct{ name, prefix []byte }
	var all []batch
	c := v.tx.Bucket([]byte(b.name)).Cursor()
	for k, sealed := c.First(); k != nil; {
		r, err := v.open(b, k, sealed)
		if err != nil {
			return nil, err
		}
		name, _, err := splitUndoKey(r.Key)
		if err != nil || len(k) < undoPrefix {
			return nil, corrupt(b, errUndoKey)
		}
		prefix := bytes.Clone(k[:undoPrefix])
		all = append(all, batch{name, prefix})
		next := after(prefix)
		if next == nil {
			break
		}
		k, sealed = c.Seek(next)
	}
	slices.SortFunc(all, func(x, y batch) int { return bytes.Compare(x.name, y.name) })
	return watchlist.Map(all, func(x batch) run { return run{records: v.scanPrefix(b, x.prefix)} }), nil
}

// after is the first key behind all that begin with a prefix, nil for none.
func after(prefix []byte) []byte {
	next := bytes.Clone(prefix)
	for i := len(next) - 1; i >= 0; i-- {
		if next[i]++; next[i] != 0 {
			return next
		}
	}
	return nil
}
