package fsm

import (
	"hash/maphash"
	"iter"
	"slices"
	"sync"

	"github.com/google/uuid"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// holders finds this country's entries by the numbers of their documents, for the rule on
// duplicates. It may name some that hold the number no more, and never leaves one out that
// does: whoever asks reads them. In memory it takes about 56 bytes a document
// (BenchmarkHolders), on disk nothing, where a key by chance for each would cost an import
// a page.
//
// It is an Index of the state machine's own.
type holders struct {
	// mu guards the maps, which drafts and the API read too.
	mu   sync.RWMutex
	seed maphash.Seed
	// country owns the entries; others are left out.
	country watchlist.Country
	// first has the first holder of each number, by hash, more the others.
	first map[uint64]uuid.UUID
	more  map[uint64][]uuid.UUID
	index uint64
}

func newHolders(seed maphash.Seed, country watchlist.Country) *holders {
	return &holders{seed: seed, country: country, first: map[uint64]uuid.UUID{}, more: map[uint64][]uuid.UUID{}}
}

// find gives the entries of its country that may hold a normalised number, in no order.
func (h *holders) find(country watchlist.Country, number string) []watchlist.EntryID {
	h.mu.RLock()
	defer h.mu.RUnlock()
	k := maphash.String(h.seed, number)
	id, ok := h.first[k]
	if !ok {
		return nil
	}
	out := []watchlist.EntryID{watchlist.NewEntryID(country, id.String())}
	for _, id := range h.more[k] {
		out = append(out, watchlist.NewEntryID(country, id.String()))
	}
	return out
}

// DocumentHolders returns the ids of a country's own entries that may hold a normalised document number. It is safe for
// concurrent use.
func (f *FSM) DocumentHolders(country watchlist.Country, number string) []watchlist.EntryID {
	return f.holders.find(country, number)
}

// put takes the documents of an entry in, or out once it is withdrawn. It files a linked entry under its Person too, which is no
// normalised number.
func (h *holders) put(e *watchlist.Entry) {
	if e.ID.Origin() != h.country || len(e.Documents) == 0 && e.Person == "" {
		return
	}
	id, err := uuid.Parse(string(e.ID)[len(h.country)+1:])
	if err != nil {
		return // no entry has such an id
	}
	if e.Person != "" {
		h.add(maphash.String(h.seed, string(e.Person)), id)
	}
	for _, d := range e.Documents {
		number := docnum.Normalise(d.Number)
		if !docnum.Identifies(number) {
			continue
		}
		if k := maphash.String(h.seed, number); e.Status == watchlist.StatusWithdrawn {
			h.drop(k, id)
		} else {
			h.add(k, id)
		}
	}
}

func (h *holders) add(k uint64, id uuid.UUID) {
	first, ok := h.first[k]
	switch {
	case !ok:
		h.first[k] = id
	case first != id && !slices.Contains(h.more[k], id):
		h.more[k] = append(h.more[k], id)
	}
}

func (h *holders) drop(k uint64, id uuid.UUID) {
	rest := slices.DeleteFunc(h.more[k], func(x uuid.UUID) bool { return x == id })
	if h.first[k] == id {
		delete(h.first, k)
		if len(rest) > 0 {
			h.first[k], rest = rest[0], rest[1:]
		}
	}
	if len(rest) == 0 {
		delete(h.more, k)
	} else {
		h.more[k] = rest
	}
}

// Apply implements Index.
func (h *holders) Apply(changes []watchlist.Change, index uint64) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range changes {
		if c.Entry != nil {
			h.put(c.Entry)
		}
	}
	h.index = index
	return nil
}

// Rebuild implements Index.
func (h *holders) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	clear(h.first)
	clear(h.more)
	for e, err := range entries {
		if err != nil {
			return err
		}
		h.put(e)
	}
	h.index = index
	return nil
}

// Applied implements Index.
func (h *holders) Applied() uint64 { return h.index }

// Outlined implements Outlined: an id, a status, the link and documents are read.
func (h *holders) Outlined() bool { return true }
