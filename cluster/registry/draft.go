package registry

import (
	"iter"

	"github.com/tidwall/btree"

	"vigie/watchlist"
)

// Draft takes changes on top of the registry as it was at one moment, and keeps them in memory. It holds up no Update, and nobody
// else sees its changes. It is for one goroutine at a time.
type Draft struct {
	// Before is the registry without the changes. Tx reads and writes with them.
	Before *View
	Tx     *Tx
}

// Draft begins a draft of the present state. The caller must close it.
func (s *Store) Draft() (*Draft, error) {
	before, err := s.View()
	if err != nil {
		return nil, err
	}
	tx := &Tx{View: *before, index: before.state.Index + 1}
	tx.overlay = &overlay{written: map[string]*btree.Map[string, []byte]{}}
	return &Draft{Before: before, Tx: tx}, nil
}

// Close throws the changes away. It may be called once.
func (d *Draft) Close() error { return d.Before.Close() }

// Size returns about how many bytes the changes take.
func (d *Draft) Size() int { return d.Tx.overlay.bytes }

// WrittenEntries iterates over the entries that the draft has stored or deleted.
func (d *Draft) WrittenEntries() Written[watchlist.Entry] {
	return walkWritten[watchlist.Entry](d, bucketEntries)
}

// WrittenReports is WrittenEntries for reported documents.
func (d *Draft) WrittenReports() Written[watchlist.ReportedDocument] {
	return walkWritten[watchlist.ReportedDocument](d, bucketReports)
}

// WrittenHitReports is WrittenEntries for hit reports.
func (d *Draft) WrittenHitReports() Written[watchlist.HitReport] {
	return walkWritten[watchlist.HitReport](d, HitReports.bucket)
}

// WrittenClearances is WrittenEntries for clearances.
func (d *Draft) WrittenClearances() Written[watchlist.Clearance] {
	return walkWritten[watchlist.Clearance](d, Clearances.bucket)
}

func walkWritten[T any](d *Draft, b bucket) iter.Seq2[ChangePair[T], error] {
	return func(yield func(ChangePair[T], error) bool) {
		d.Tx.overlay.cover(b, nil).written.Scan(func(key string, _ []byte) bool {
			var pair ChangePair[T]
			var err error
			if pair.Before, err = readByFileKey[T](d.Before, b, []byte(key)); err == nil {
				pair.After, err = readByFileKey[T](&d.Tx.View, b, []byte(key))
			}
			if err == nil && pair.Before == nil && pair.After == nil {
				return true
			}
			return yield(pair, err) && err == nil
		})
	}
}

// readByFileKey returns nil for a record that is absent.
func readByFileKey[T any](v *View, b bucket, fileKey []byte) (*T, error) {
	records := v.table(b)
	if records == nil || records.Get(fileKey) == nil {
		return nil, nil
	}
	return openAs[*T](v, b, fileKey, records.Get(fileKey))
}
