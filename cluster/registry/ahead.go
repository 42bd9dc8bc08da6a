package registry

import (
	"iter"
	"runtime"

	"vigie/watchlist"
)

// aheadRun entries are opened at a time by one goroutine.
const aheadRun = 256

// EachAhead is Each for whom somebody waits, as at a start: while entries are taken, the
// next ones are opened on all cores.
func (s *Store) EachAhead() iter.Seq2[*watchlist.Entry, error] {
	return ahead(s, bucketEntries, func(v *View, key, sealed []byte) (*watchlist.Entry, error) {
		return v.openEntry(key, sealed, (*entryDecoder).readUsualField)
	})
}

// EachReportAhead is EachReport with the reports opened on all cores, for a node that starts.
func (s *Store) EachReportAhead() iter.Seq2[*watchlist.ReportedDocument, error] {
	return ahead(s, bucketReports, func(v *View, key, sealed []byte) (*watchlist.ReportedDocument, error) {
		return openAs[*watchlist.ReportedDocument](v, bucketReports, key, sealed)
	})
}

// ahead iterates over a bucket's records of one moment, in the order of ids, as open makes them.
// It stops after an error.
func ahead[T any](s *Store, b bucket, open func(v *View, key, sealed []byte) (*T, error)) iter.Seq2[*T, error] {
	return iterate(s, func(v *View) iter.Seq2[*T, error] {
		s.runInBackground(s.readAhead)
		return each(v, b, open)
	})
}

// scanAhead is scan from the beginning, for whom somebody waits.
func (v *View) scanAhead(b bucket) iter.Seq2[Record, error] {
	return each(v, b, func(v *View, key, sealed []byte) (Record, error) { return v.open(b, key, sealed) })
}

// opened is a run of values that one goroutine opens.
type opened[T any] struct {
	keys, sealed [][]byte // in the file's memory, as long as the view is open
	values       []T
	err          error // of the value behind the last
	done         chan struct{}
}

// each iterates over a bucket in the order of the file's keys, as open makes its values on
// all cores. It stops after an error.
func each[T any](v *View, b bucket, open func(v *View, key, sealed []byte) (T, error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		bb := v.table(b)
		if bb == nil {
			return // of a format that the file has not reached
		}
		var runs []*opened[T]
		defer func() {
			for _, r := range runs {
				<-r.done
			}
		}()
		c := bb.Cursor()
		k, sealed := c.First()
		for {
			for k != nil && len(runs) <= runtime.GOMAXPROCS(0) {
				r := &opened[T]{done: make(chan struct{})}
				for ; k != nil && len(r.keys) < aheadRun; k, sealed = c.Next() {
					v.noteScanned(sealed)
					r.keys, r.sealed = append(r.keys, k), append(r.sealed, sealed)
				}
				go r.run(v, open)
				runs = append(runs, r)
			}
			if len(runs) == 0 {
				return
			}
			r := runs[0]
			<-r.done
			for _, x := range r.values {
				if !yield(x, nil) {
					return
				}
			}
			if r.err != nil {
				var none T
				yield(none, r.err)
				return
			}
			runs = runs[1:]
		}
	}
}

func (r *opened[T]) run(v *View, open func(v *View, key, sealed []byte) (T, error)) {
	defer close(r.done)
	r.values = make([]T, 0, len(r.keys))
	for i, k := range r.keys {
		x, err := open(v, k, r.sealed[i])
		if err != nil {
			r.err = err
			return
		}
		r.values = append(r.values, x)
	}
}
