package upstream

import (
	"errors"
	"slices"
	mutex "sync" // A type of this package is called sync.
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// rescanAfter is how far a feed moves on before its dropped records are read again although their number is the same.
const rescanAfter = time.Hour

// isDropped reports whether the copy of a record was deleted for its end date, while the owner still shows it. The state root
// counts such a record, so comparing states does not reveal that the time here was wrong.
func isDropped(r registry.ReceivedRecord) bool { return r.Bytes == 0 && !r.Aside && r.Revoked == 0 }

// droppedRecords keeps in memory when the dropped records of each feed end. It is safe for concurrent use.
type droppedRecords struct {
	scanning mutex.Mutex
	scans    mutex.Map // The keys are countries, and the values are of type droppedScan.
}

// droppedScan is what one reading of a feed's records found.
type droppedScan struct {
	// uncounted and verified tell whether the feed has changed since.
	uncounted uint64
	verified  int64
	ends      []int64 // The ends are sorted Unix milliseconds.
}

func (d *droppedRecords) lastScan(origin watchlist.Country) droppedScan {
	found, _ := d.scans.Load(origin)
	scan, _ := found.(droppedScan)
	return scan
}

// count returns how many dropped records of a feed still hold at a time.
func (d *droppedRecords) count(origin watchlist.Country, at int64) uint64 {
	ends := d.lastScan(origin).ends
	ended, _ := slices.BinarySearch(ends, at+1)
	return uint64(len(ends) - ended)
}

// refresh reads the records of the feeds whose counters show that a copy may have been dropped or fetched again.
func (d *droppedRecords) refresh(reg *registry.Store) (err error) {
	d.scanning.Lock()
	defer d.scanning.Unlock()
	v, err := reg.View()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	all, err := registry.ReceivedFeeds.List(v)
	for _, k := range all {
		last := d.lastScan(k.Origin)
		scan := droppedScan{uncounted: k.Live - k.Entries - k.Reports - k.Aside - k.Revoked, verified: k.VerifiedAt}
		if scan.uncounted == last.uncounted && time.UnixMilli(scan.verified).Sub(time.UnixMilli(last.verified)).Abs() < rescanAfter {
			continue
		}
		for bucket := 0; scan.uncounted > 0 && bucket < feed.Buckets; bucket++ {
			list, err := v.ReceivedBucket(k.Origin, bucket)
			if err != nil {
				return err
			}
			for _, r := range list {
				if isDropped(r) {
					scan.ends = append(scan.ends, r.Expires)
				}
			}
		}
		slices.Sort(scan.ends)
		d.scans.Store(k.Origin, scan)
	}
	return err
}

// CountDropped returns how many records of an origin were deleted here for their end date, and still hold at a time in Unix
// milliseconds. It reads only memory, which Run keeps up to date on every node.
func (p *Puller) CountDropped(origin watchlist.Country, at int64) uint64 {
	return p.dropped.count(origin, at)
}
