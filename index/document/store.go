package document

import (
	"hash/maphash"
	"slices"

	"vigie/watchlist"
)

// keysBesideDeletions is how many keys a record has at most, besides one for each character of its number.
const keysBesideDeletions = 4

// store is the writer's side: what the next view is made of.
type store struct {
	seed  maphash.Seed
	table records
	runs  []run
	seq   uint64
	live  int
}

// add appends a record for each item of an entry. Nothing finds them before their keys are pushed.
func (w *store) add(id watchlist.EntryID, items []item) {
	for _, it := range items {
		r := w.table.next()
		r.entry, r.item = id, it
		w.live++
	}
}

// replace makes the store hold exactly the given items of an entry. A record that says the same as before is kept.
func (w *store) replace(id watchlist.EntryID, items []item) {
	for _, r := range w.findRecords(id) {
		if k := slices.Index(items, r.item); k >= 0 {
			items = slices.Delete(items, k, k+1)
			continue
		}
		r.died.Store(w.seq)
		w.live--
	}
	w.add(id, items)
}

// findRecords returns the living records of an entry whose keys were pushed, each once.
func (w *store) findRecords(id watchlist.EntryID) (found []*record) {
	hash := hashEntry(w.seed, id)
	for _, keys := range w.runs {
		for i := range keys.with(hash) {
			r := w.table.at(i)
			if r.entry == id && r.died.Load() == 0 && !slices.Contains(found, r) {
				found = append(found, r)
			}
		}
	}
	return found
}

// listKeys returns the sorted keys of the records from the given one to the last. A record is filed under its entry's id too,
// which takes far less memory than a map from ids to records.
func (w *store) listKeys(first int) run {
	size := 0
	for i := first; i < w.table.n; i++ {
		size += len(w.table.at(uint32(i)).number.Bare) + keysBesideDeletions
	}
	keys := make(run, 0, size)
	for i := first; i < w.table.n; i++ {
		file := func(hash uint32) { keys = append(keys, uint64(hash)<<32|uint64(i)) }
		r := w.table.at(uint32(i))
		file(hashEntry(w.seed, r.entry))
		if r.pos == objectPos {
			file(hashOf(w.seed, []byte(r.number.Bare)))
			continue
		}
		lookupStrings(r.number, func(s []byte) { file(hashOf(w.seed, s)) })
	}
	return sortKeys(keys)
}

// push adds a sorted run and merges runs until each is at least twice as long as
// the next: a key is merged about log2(n) times in its life, and a search looks
// through about log2(n) runs.
func (w *store) push(fresh run) {
	if len(fresh) == 0 {
		return
	}
	w.runs = append(slices.Clone(w.runs), fresh) // the old slice belongs to a view
	for n := len(w.runs); n > 1 && len(w.runs[n-2]) < 2*len(w.runs[n-1]); n = len(w.runs) {
		joined := merge(w.runs[n-2], w.runs[n-1], func(i uint32) bool { return w.table.at(i).died.Load() == 0 })
		w.runs = append(w.runs[:n-2], joined)
	}
}

// compact copies the living into a new table and one run once a third of the
// records are dead. It is linear in the number of keys.
func (w *store) compact() {
	if dead := w.table.n - w.live; dead < chunkSize || dead*3 < w.table.n {
		return
	}
	old := w.table
	w.table, w.runs, w.live = records{}, nil, 0
	for i := range uint32(old.n) {
		if r := old.at(i); r.died.Load() == 0 {
			w.add(r.entry, []item{r.item})
		}
	}
	w.push(w.listKeys(0))
}

// view is what readers may see of the store now.
func (w *store) view(applied uint64) *view {
	return &view{table: w.table, runs: w.runs, seq: w.seq, live: w.live, applied: applied}
}
