package biographic

import (
	"hash/crc32"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

const (
	// buckets is the number of parts that the entries are divided into by a hash of their ids.
	// The sample of a long list is the first few parts.
	buckets = 256
	// maxRangeYears is the widest range of birth years that is indexed. A wider one says too little.
	maxRangeYears = 10
)

// list holds the active entries with the counts over them.
type list struct {
	records [buckets]map[watchlist.EntryID]*record
	entries int
	vocabulary
	postings map[posting][]*record
	years    map[int]int
	dated    int
	// nationalities counts the holders of each word by nationality, and under "" all who have one.
	nationalities map[nationalWord]int
	// sameNationality is as in watchlist.ListMakeup.
	sameNationality watchlist.Proportion
}

// record is what the index keeps of an entry.
type record struct {
	id watchlist.EntryID
	// names has the spellings of each distinct name, the surname last.
	names       [][]*spelling
	births      []watchlist.Birth
	nationality watchlist.Country
	hasFace     bool
}

// posting is the key of the entries that hold a word and may have been born in a year.
type posting struct {
	word *word
	year int
}

// nationalWord is the key of the entries that hold a word and have a nationality.
type nationalWord struct {
	word        *word
	nationality watchlist.Country
}

func newList() *list {
	l := &list{
		vocabulary:    newVocabulary(),
		postings:      map[posting][]*record{},
		years:         map[int]int{},
		nationalities: map[nationalWord]int{},
	}
	for i := range l.records {
		l.records[i] = map[watchlist.EntryID]*record{}
	}
	return l
}

func (l *list) bucketOf(id watchlist.EntryID) map[watchlist.EntryID]*record {
	return l.records[crc32.ChecksumIEEE([]byte(id))%buckets]
}

// newRecord describes an entry; spell gives the spelling of each word.
func newRecord(e *watchlist.Entry, spell func(names.Raw) *spelling) *record {
	r := &record{id: e.ID, hasFace: len(e.Faces) > 0}
	for _, b := range e.Births {
		r.births = append(r.births, watchlist.Birth{From: b.From, To: b.To})
	}
	if len(e.Nationalities) > 0 {
		r.nationality = e.Nationalities[0]
	}
	for _, n := range e.Names {
		r.names = append(r.names, spellName(n, spell)...)
	}
	return r
}

// add indexes an entry if it is active.
func (l *list) add(e *watchlist.Entry) {
	if e == nil || e.Status != watchlist.StatusActive {
		return
	}
	r := newRecord(e, l.intern)
	l.bucketOf(r.id)[r.id] = r
	l.count(r, 1)
	for _, p := range r.postings() {
		l.postings[p] = append(l.postings[p], r)
	}
}

// remove forgets an entry, and with it every word that no other entry holds.
func (l *list) remove(id watchlist.EntryID) {
	r := l.bucketOf(id)[id]
	if r == nil {
		return
	}
	delete(l.bucketOf(id), id)
	for _, p := range r.postings() {
		l.postings[p] = slices.DeleteFunc(l.postings[p], func(o *record) bool { return o == r })
		if len(l.postings[p]) == 0 {
			delete(l.postings, p)
		}
	}
	l.count(r, -1)
	for _, name := range r.names {
		for _, s := range name {
			l.release(s)
		}
	}
}

// count adds a record to the counts (by 1) or takes it out (by -1).
func (l *list) count(r *record, by int) {
	l.entries += by
	if b := r.bestBirth(); b.Precision() != watchlist.BirthUnknown {
		l.years[b.From.Year] += by
		l.dated += by
	}
	for _, w := range distinctWords(r.names) {
		w.holders += by
		if r.nationality != "" {
			l.sameNationality.Count += l.countPairs(nationalWord{w, r.nationality}, by)
			l.sameNationality.Total += l.countPairs(nationalWord{w, ""}, by)
		}
	}
}

// countPairs changes the number of entries under a key, and gives the change in the number of pairs among them.
func (l *list) countPairs(key nationalWord, by int) int {
	before := l.nationalities[key]
	if l.nationalities[key] += by; before+by == 0 {
		delete(l.nationalities, key)
	}
	return by * min(before, before+by)
}

// bestBirth is the first of the most precise dates of birth, or the zero value.
func (r *record) bestBirth() (best watchlist.Birth) {
	for _, b := range r.births {
		if b.Precision() > best.Precision() {
			best = b
		}
	}
	return best
}

// postings lists the keys under which the record is found, each once.
func (r *record) postings() (out []posting) {
	years := birthYears(r.births...)
	for _, w := range distinctWords(r.names) {
		for _, year := range years {
			out = append(out, posting{w, year})
		}
	}
	return out
}

// birthYears lists the years that dates of birth may mean, each once.
func birthYears(births ...watchlist.Birth) (years []int) {
	for _, b := range births {
		last := max(b.From.Year, b.To.Year)
		if b.From.IsZero() || last-b.From.Year >= maxRangeYears {
			continue
		}
		for year := b.From.Year; year <= last; year++ {
			if !slices.Contains(years, year) {
				years = append(years, year)
			}
		}
	}
	return years
}
