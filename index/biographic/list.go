package biographic

import (
	"hash/crc32"
	"math"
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
	groups  map[groupKey]*group
	entries int
	vocabulary
	// numbered has each record at its number, and nil at the numbers in unused.
	numbered []*record
	unused   []uint32
	postings map[posting][]posted
	areas    [watchlist.AreaCount]areaCounts
	// years counts the entries of each area by their year of birth.
	years map[areaYear]int
	// nationals counts the entries by their first nationality.
	nationals map[watchlist.Country]int
	// nationalWords counts the holders of each word by their first nationality.
	nationalWords map[nationalWord]int
	// linked has the records that are not their person's first entry, by person.
	linked map[watchlist.EntryID][]*record
}

// areaCounts counts the entries of an area: all, those with a date of birth, and those with a nationality.
type areaCounts struct{ entries, dated, nationals int }

type areaYear struct {
	area watchlist.Area
	year int
}

// groupKey tells apart the entries of each owner, and of these the ones from public lists.
type groupKey struct {
	owner  watchlist.Country
	public bool
}

// group holds the records of one groupKey.
type group struct {
	records [buckets]map[watchlist.EntryID]*record
	entries int
}

// record is what the index keeps of an entry.
type record struct {
	id, person watchlist.EntryID
	number     uint32
	// names has the spellings of each distinct name, the surname last.
	names       [][]*spelling
	births      []watchlist.Birth
	nationality watchlist.Country
	area        watchlist.Area
	public      bool
	isMale      bool
	// The entry has a photo, a sex, a parent, a place of birth, a document, a weak alias.
	hasFace, hasSex, hasParents, hasBirthPlace, hasDocument, hasWeakAlias bool
	// room holds the names and births of most entries, so that a record is one piece of memory to read and to collect.
	room struct {
		names  [1][]*spelling
		words  [4]*spelling
		births [1]watchlist.Birth
	}
}

// posting is the key of the entries that hold a word and may have been born in a year.
type posting struct {
	word *word
	year int
}

// posted stands for a record in the postings. It tells a search whether the record is worth reading, and holds no pointer for the
// garbage collector to follow.
type posted struct {
	number uint32
	// day is the code of the record's only date of birth, or severalDays.
	day uint16
}

const severalDays = math.MaxUint16

// encodeDay gives the same code to dates of the same day and month, also if these have changed places.
func encodeDay(d watchlist.PartialDate) uint16 {
	return uint16(min(d.Month, d.Day)<<5 | max(d.Month, d.Day))
}

// nationalWord is the key of the entries that hold a word and have a nationality.
type nationalWord struct {
	word        *word
	nationality watchlist.Country
}

func newList() *list {
	return &list{
		groups:        map[groupKey]*group{},
		vocabulary:    newVocabulary(),
		postings:      map[posting][]posted{},
		years:         map[areaYear]int{},
		nationals:     map[watchlist.Country]int{},
		nationalWords: map[nationalWord]int{},
		linked:        map[watchlist.EntryID][]*record{},
	}
}

func bucketOf(id watchlist.EntryID) uint32 { return crc32.ChecksumIEEE([]byte(id)) % buckets }

// store puts a record into its group.
func (l *list) store(r *record) {
	key, bucket := groupKey{r.id.Origin(), r.public}, bucketOf(r.id)
	g := watchlist.GetOrMake(l.groups, key, func() *group { return &group{} })
	if g.records[bucket] == nil {
		g.records[bucket] = map[watchlist.EntryID]*record{}
	}
	g.records[bucket][r.id] = r
	g.entries++
	if last := len(l.unused) - 1; last >= 0 {
		r.number, l.unused = l.unused[last], l.unused[:last]
		l.numbered[r.number] = r
	} else {
		r.number, l.numbered = uint32(len(l.numbered)), append(l.numbered, r)
	}
	if r.person != r.id {
		l.linked[r.person] = append(l.linked[r.person], r)
	}
}

// find returns the record of an entry, or nil if there is none.
func (l *list) find(id watchlist.EntryID) *record {
	bucket := bucketOf(id)
	for _, public := range []bool{false, true} {
		if g := l.groups[groupKey{id.Origin(), public}]; g != nil && g.records[bucket][id] != nil {
			return g.records[bucket][id]
		}
	}
	return nil
}

// take removes a record from its group and returns it, or nil if there is none.
func (l *list) take(id watchlist.EntryID) *record {
	r := l.find(id)
	if r == nil {
		return nil
	}
	g := l.groups[groupKey{id.Origin(), r.public}]
	delete(g.records[bucketOf(id)], id)
	g.entries--
	l.numbered[r.number], l.unused = nil, append(l.unused, r.number)
	l.linked[r.person] = slices.DeleteFunc(l.linked[r.person], func(o *record) bool { return o == r })
	if len(l.linked[r.person]) == 0 {
		delete(l.linked, r.person)
	}
	return r
}

// listOtherWarrants returns the other records of a record's person.
func (l *list) listOtherWarrants(r *record) []*record {
	others := slices.DeleteFunc(slices.Clone(l.linked[r.person]), func(o *record) bool { return o == r })
	if r.person == r.id {
		return others
	}
	if first := l.find(r.person); first != nil && first.person == r.person {
		others = append(others, first)
	}
	return others
}

// newRecord describes an entry; spell gives the spelling of each word.
func newRecord(e *watchlist.Entry, spell func(names.Raw) *spelling) *record {
	r := &record{
		id: e.ID, person: e.PersonID(), public: e.Source.IsPublic(), area: watchlist.FindArea(watchlist.FindNationality(e)),
		hasFace: e.CountEncodedFaces() > 0, hasSex: e.Sex != "", isMale: e.Sex == watchlist.SexMale, hasDocument: len(e.Documents) > 0,
		hasParents: !names.IsPlaceholder(e.Parents.Father) || !names.IsPlaceholder(e.Parents.Mother),
	}
	r.names, r.births = r.room.names[:0], r.room.births[:0]
	for _, b := range e.Births {
		r.hasBirthPlace = r.hasBirthPlace || !names.IsPlaceholder(b.Place)
		if !b.IsTooOld() {
			r.births = append(r.births, watchlist.Birth{From: b.From, To: b.To})
		}
	}
	if len(e.Nationalities) > 0 {
		r.nationality = e.Nationalities[0]
	}
	for _, n := range e.Names {
		r.names = append(r.names, spellName(n, spell)...)
		r.hasWeakAlias = r.hasWeakAlias || n.Kind == watchlist.NameWeak
	}
	if len(r.names) > 0 {
		r.names[0] = append(r.room.words[:0], r.names[0]...)
	}
	return r
}

// add indexes an entry if it is active.
func (l *list) add(e *watchlist.Entry) {
	if e == nil || e.Status != watchlist.StatusActive {
		return
	}
	r := newRecord(e, l.intern)
	l.store(r)
	l.count(r, 1)
	day := uint16(severalDays)
	if len(r.births) == 1 {
		day = encodeDay(r.births[0].From)
	}
	for _, p := range r.postings() {
		l.postings[p] = append(l.postings[p], posted{r.number, day})
	}
}

// remove forgets an entry, and with it every word that no other entry holds.
func (l *list) remove(id watchlist.EntryID) {
	r := l.take(id)
	if r == nil {
		return
	}
	for _, p := range r.postings() {
		l.postings[p] = slices.DeleteFunc(l.postings[p], func(o posted) bool { return o.number == r.number })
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

// count adds a record to the counts (by 1) or takes it out (by -1). A word counts once for a person, so that a further warrant
// does not make his name seem more common.
func (l *list) count(r *record, by int) {
	l.entries += by
	l.areas[r.area].entries += by
	if b := r.bestBirth(); b.Precision() != watchlist.BirthUnknown {
		l.years[areaYear{r.area, b.From.Year}] += by
		l.areas[r.area].dated += by
	}
	if r.nationality != "" {
		l.nationals[r.nationality] += by
		l.areas[r.area].nationals += by
	}
	others := l.listOtherWarrants(r)
	for _, w := range distinctWords(r.names) {
		hasWord := func(o *record) bool { return slices.Contains(distinctWords(o.names), w) }
		if !slices.ContainsFunc(others, hasWord) {
			w.holders += by
		}
		if !slices.ContainsFunc(others, func(o *record) bool { return o.area == r.area && hasWord(o) }) {
			w.holdersIn[r.area] += int32(by)
		}
		isCounted := slices.ContainsFunc(others, func(o *record) bool { return o.nationality == r.nationality && hasWord(o) })
		if key := (nationalWord{w, r.nationality}); r.nationality != "" && !isCounted {
			if l.nationalWords[key] += by; l.nationalWords[key] == 0 {
				delete(l.nationalWords, key)
			}
		}
	}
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
			years = watchlist.AppendMissing(years, year)
		}
	}
	return years
}
