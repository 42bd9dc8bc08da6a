package received

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// maxDuplicates is how many merged copies may wait for their entries. Any more go at once. It is part of the replicated behaviour.
const maxDuplicates = 1000

// noteEnd notes how an entry ended, if this call deletes its copy.
func (t *Taking) noteEnd(id string, end watchlist.AlertEnd) {
	p := place{id, feed.KindEntry}
	if c, ok := t.copies[p]; ok && end.Kind != "" {
		c.End = end
		t.copies[p] = c
	}
}

// revokeCopy deletes the copy that a revocation names. The copy of a merged duplicate waits instead, so that the person can be
// found at every moment.
func (t *Taking) revokeCopy(bucket, at int, r feed.Revocation) {
	if t.buckets[bucket][at].Bytes == 0 {
		t.noteLateEnd(r)
		return
	}
	t.end(bucket, at)
	t.noteEnd(r.Record, r.End)
	p := place{r.Record, feed.KindEntry}
	if c, ok := t.copies[p]; ok && r.End.Into != "" && len(t.State.Duplicates) < maxDuplicates {
		t.State.Duplicates = append(t.State.Duplicates, registry.ReceivedDuplicate{ID: c.ID, End: r.End, Expires: c.Ended})
		delete(t.copies, p)
	}
}

// noteLateEnd handles the revocation of a record without a copy. A duplicate that waits for that record ends as the record did.
func (t *Taking) noteLateEnd(r feed.Revocation) {
	if r.End.Kind != "" {
		t.LateEnds = append(t.LateEnds, r)
	}
	for i := range t.State.Duplicates {
		if d := &t.State.Duplicates[i]; string(d.End.Into) == r.Record {
			d.End = r.End
		}
	}
}

// settleDuplicates deletes each waiting duplicate whose merged entry has come or gone in this call, and all of them once the list
// is complete. An origin serves only the newest version of an entry, so whatever comes after the revocation includes the merge.
func (t *Taking) settleDuplicates(isComplete bool) {
	// Going backwards settles a chain of merges in one pass.
	for i := len(t.State.Duplicates) - 1; i >= 0; i-- {
		d := t.State.Duplicates[i]
		p := place{d.ID, feed.KindEntry}
		c, isBack := t.copies[p]
		_, isReplaced := t.copies[place{string(d.End.Into), feed.KindEntry}]
		if !isBack && !isReplaced && !isComplete && d.End.Into != "" {
			continue
		}
		if !isBack {
			c = Copy{ID: d.ID, Kind: feed.KindEntry, End: d.End}
		}
		c.Ended = d.Expires
		t.copies[p] = c
		t.State.Duplicates = slices.Delete(t.State.Duplicates, i, i+1)
	}
}
