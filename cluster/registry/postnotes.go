package registry

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"sync"
	"sync/atomic"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// NoteGroups is the number of groups into which notes fall by their keys. An edge post fetches only the groups that differ.
const NoteGroups = 256

// PostNotes holds the notes that a home has for its edge posts, or the copies that a post has of them. It is never changed.
type PostNotes struct {
	Groups [NoteGroups][]watchlist.PostNote
	// Sums has a checksum of each group, and Sum one of all. That of no notes is 0.
	Sums [NoteGroups]uint64
	Sum  uint64
}

// notesCache holds the notes until a transaction changes one of their buckets.
type notesCache struct {
	version atomic.Uint64

	mu    sync.Mutex
	at    uint64
	notes *PostNotes
}

// PostNotes returns the notes. It reads only memory while they have not changed.
func (s *Store) PostNotes() (*PostNotes, error) {
	g := s.current.Load()
	if g == nil {
		return nil, ErrClosed
	}
	cache := &g.notes
	cache.mu.Lock()
	defer cache.mu.Unlock()
	version := cache.version.Load() // What is read afterwards is at least as new.
	if cache.notes != nil && cache.at == version {
		return cache.notes, nil
	}
	list, err := read(s, (*View).listPostNotes)
	if err != nil {
		return nil, err
	}
	cache.at = version
	cache.notes, err = groupNotes(list)
	return cache.notes, err
}

func groupNotes(list []watchlist.PostNote) (*PostNotes, error) {
	notes := &PostNotes{}
	for _, n := range list {
		encoded, err := command.Marshal(n)
		if err != nil {
			return nil, err
		}
		group := sha256.Sum256([]byte(n.Key()))[0]
		digest := sha256.Sum256(encoded)
		sum := binary.BigEndian.Uint64(digest[:])
		notes.Groups[group] = append(notes.Groups[group], n)
		notes.Sums[group] += sum
		notes.Sum += sum
	}
	return notes, nil
}

// listPostNotes leaves out the reasons of decisions: a search does not need them, and a post may be stolen.
func (v *View) listPostNotes() ([]watchlist.PostNote, error) {
	_, err := Home.Get(v)
	isPost := err == nil
	if !isPost && !errors.Is(err, watchlist.ErrNotFound) {
		return nil, err
	}
	families, familiesErr := FamilyChanges.List(v)
	clearances, clearancesErr := Clearances.List(v)
	arrests, arrestsErr := Arrests.List(v)
	decoys, decoysErr := Canaries.List(v)
	terms, termsErr := allWithPrefix[watchlist.PostTerms](v, bucketPostTerms, nil)
	journal, journalErr := Journal.List(v)
	holds, holdsErr := Holds.List(v)
	if err := errors.Join(holdsErr, familiesErr, clearancesErr, arrestsErr, decoysErr, termsErr, journalErr); err != nil {
		return nil, err
	}
	notes := listFamilyNotes(families, isPost)
	for _, c := range clearances {
		c.By, c.Reason = watchlist.ByHome, ""
		if c.Unconfirmed {
			notes = append(notes, watchlist.PostNote{Unconfirmed: &c})
		} else {
			notes = append(notes, watchlist.PostNote{Clearance: &c})
		}
	}
	for _, d := range journal {
		notes = append(notes, watchlist.PostNote{Decision: &d})
	}
	for _, a := range arrests {
		notes = append(notes, watchlist.PostNote{Arrest: &a})
	}
	for _, h := range holds {
		notes = append(notes, watchlist.PostNote{Hold: &h})
	}
	for _, t := range terms {
		notes = append(notes, watchlist.PostNote{Terms: &t})
	}
	for _, d := range decoys {
		if !isPost || d.By == watchlist.ByHome {
			notes = append(notes, watchlist.PostNote{Decoy: d.Entry})
		}
	}
	return notes, nil
}

// listFamilyNotes returns the home's changes that are in force, under the home's numbers.
func listFamilyNotes(history []watchlist.FamilyChange, isPost bool) (notes []watchlist.PostNote) {
	numberAtHome := func(number uint64) uint64 {
		if isPost && number > 0 {
			return history[number-1].HomeNumber
		}
		return number
	}
	for _, c := range history {
		if c.InForce() && numberAtHome(c.Number) > 0 {
			notes = append(notes, watchlist.PostNote{Family: &watchlist.FamilyChange{
				Number: numberAtHome(c.Number), Kind: c.Kind, Part: c.Part, Spellings: c.Spellings, PerMillion: c.PerMillion,
				Family: c.Family, Change: numberAtHome(c.Change), AllowShared: c.AllowShared,
			}})
		}
	}
	return notes
}
