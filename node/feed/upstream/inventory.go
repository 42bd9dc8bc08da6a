package upstream

import (
	"errors"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// inventory compares the photos that the list names with the copies on the disk. It is for one goroutine.
type inventory struct {
	// index is the raft index up to which listed is complete.
	index  uint64
	listed map[watchlist.EntryID][]PhotoKey
	// Each copy is in one of three sets: listed and on the disk, only listed, or only on the disk.
	held     map[PhotoKey]bool
	missing  map[PhotoKey]retry
	unlisted map[PhotoKey]bool
}

// retry says when to ask again for a photo that the home did not have. The zero value means at once.
type retry struct {
	at    time.Time
	pause time.Duration
}

// takeInventory reads the whole list and every copy, and erases the files that are no sound copy.
func takeInventory(store *PhotoStore, reg *registry.Store) (*inventory, error) {
	in := &inventory{
		listed: map[watchlist.EntryID][]PhotoKey{}, held: map[PhotoKey]bool{}, missing: map[PhotoKey]retry{}, unlisted: map[PhotoKey]bool{},
	}
	keys, useless, err := store.List()
	if err != nil {
		return nil, err
	}
	for _, k := range keys {
		if _, err := store.Read(k); errors.Is(err, ErrPhotoDamaged) {
			useless = append(useless, k.fileName())
		} else {
			in.unlisted[k] = true
		}
	}
	for _, name := range useless {
		if err := store.erase(name); err != nil {
			return nil, err
		}
	}
	return in, in.readList(reg)
}

// After each page of the list, readList rests several times as long as it took. It runs just after a start, when officers wait.
const entriesPerPage, restFactor = 128, 4

// readList reads the whole list. What changes meanwhile is left to followList.
func (in *inventory) readList(reg *registry.Store) error {
	index, _, _ := reg.Position()
	for id := range in.listed {
		in.setEntry(id, nil)
	}
	for after, more := watchlist.EntryID(""), true; more; more = after != "" {
		began := time.Now()
		page, next, err := reg.Outlines(after, entriesPerPage)
		if err != nil {
			return err
		}
		for _, e := range page {
			in.setEntry(e.ID, e)
		}
		after = next
		time.Sleep(restFactor * time.Since(began))
	}
	in.index = index
	return nil
}

// followList takes in the entries that have changed since the last call.
func (in *inventory) followList(reg *registry.Store) error {
	index, _, _ := reg.Position()
	if index == in.index {
		return nil
	}
	changes, isKnown := reg.ChangedSince(in.index)
	if !isKnown {
		return in.readList(reg)
	}
	for c, err := range changes {
		if err != nil {
			return err
		}
		in.setEntry(c.ID, c.Entry)
	}
	in.index = index
	return nil
}

// setEntry notes the photos that an entry has now. e is nil if the entry is gone.
func (in *inventory) setEntry(id watchlist.EntryID, e *watchlist.Entry) {
	for _, k := range in.listed[id] {
		if in.held[k] {
			in.unlisted[k] = true
		}
		delete(in.held, k)
		delete(in.missing, k)
	}
	delete(in.listed, id)
	if e == nil {
		return
	}
	for _, face := range e.Faces {
		k := PhotoKey{id, face.Photo}
		if !k.isValid() {
			continue
		}
		in.listed[id] = append(in.listed[id], k)
		if in.unlisted[k] || in.held[k] {
			in.markHeld(k)
		} else {
			in.missing[k] = retry{}
		}
	}
}

func (in *inventory) markHeld(k PhotoKey) {
	in.held[k] = true
	delete(in.missing, k)
	delete(in.unlisted, k)
}
