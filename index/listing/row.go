package listing

import (
	"cmp"
	"hash/maphash"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"unique"

	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// Kind is what decides who may see an entry. Many entries share one.
type Kind struct {
	Origin   watchlist.Origin
	Status   watchlist.Status
	Category watchlist.Category
	// caveats and releasableTo are written by joinTexts.
	caveats, releasableTo string
	hasObjects            bool
}

// MakeSample returns an entry that the sharing rules treat like all of the kind, but that a partner gets no entry without a person
// unless it may see the objects.
func (k Kind) MakeSample() *watchlist.Entry {
	e := &watchlist.Entry{
		Origin: k.Origin, Status: k.Status, Category: k.Category,
		Caveats: splitTexts[string](k.caveats), ReleasableTo: splitTexts[watchlist.Country](k.releasableTo),
	}
	if k.hasObjects {
		e.Objects = make([]watchlist.Object, 1)
	}
	return e
}

// joinTexts writes each text with a NUL after it.
func joinTexts[T ~string](texts []T) string {
	var joined strings.Builder
	for _, text := range texts {
		joined.WriteString(string(text))
		joined.WriteByte(0)
	}
	return joined.String()
}

func splitTexts[T ~string](joined string) (texts []T) {
	for text := range strings.SplitSeq(joined, "\x00") {
		texts = append(texts, T(text))
	}
	return texts[:len(texts)-1]
}

// Row stands for one version of an entry. Only its Forecast and its TakenOff change.
type Row struct {
	ID, Person                                watchlist.EntryID
	Kind                                      unique.Handle[Kind]
	Making                                    unique.Handle[edition.Making]
	ReviewBy, ExpiresAt, CreatedAt, UpdatedAt int64
	Extensions                                int
	LegalBasis, CaseReference                 string
	// Keys are those by which the row of a file may find the entry; see edition.HashKeys. Only the rows of an Index have them.
	Keys []uint32
	// Forecast belongs to the one who counts the entries.
	Forecast Forecast
	// TakenOff is nil until an import has read the withdrawn entry.
	TakenOff atomic.Pointer[Digests]
	// group is a hash of Kind and Making, by which the rows of a Group are sorted together.
	group uint64
	// withdrawnAs is joinNameAndCase of a withdrawn entry, and "" for any other.
	withdrawnAs string
	// fullName and surname are as in the entry until folding has made a sort key of the first, and has set caseKey.
	fullName, surname, caseKey string
	folding                    sync.Once
}

// Forecast is what a count has found out about an entry. It is zero until then.
type Forecast struct {
	When                             watchlist.AlertCondition
	IsFixed, IsDisplaced, IsDiscreet bool
}

// Digests are what takenoff.Digest has returned under a key.
type Digests struct {
	Key    []byte
	Values []uint64
}

var groupSeed = maphash.MakeSeed()

// foldKeys waits for the first sorting, which most nodes never see.
func (r *Row) foldKeys() {
	r.fullName = foldSurnameFirst(watchlist.Name{Full: r.fullName, Surname: r.surname})
	r.caseKey = foldNumbered(r.CaseReference)
}

// Name returns the name, folded for sorting.
func (r *Row) Name() string {
	r.folding.Do(r.foldKeys)
	return r.fullName
}

// Case returns the case reference, folded for sorting.
func (r *Row) Case() string {
	r.folding.Do(r.foldKeys)
	return r.caseKey
}

// NewRow returns the row of an entry.
func NewRow(e *watchlist.Entry) *Row {
	kind := Kind{e.Origin, e.Status, e.Category, joinTexts(e.Caveats), joinTexts(e.ReleasableTo), len(e.Objects) > 0}
	r := &Row{
		ID: e.ID, Person: e.Person, Kind: unique.Make(kind),
		Making: unique.Make(edition.DescribeMaking(e)), LegalBasis: e.LegalBasis, CaseReference: e.CaseReference,
		ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt, CreatedAt: e.CreatedAt, UpdatedAt: e.UpdatedAt, Extensions: len(e.Extensions),
	}
	r.group = maphash.Comparable(groupSeed, r.Kind) ^ maphash.Comparable(groupSeed, r.Making)
	if len(e.Names) > 0 {
		r.fullName, r.surname = e.Names[0].Full, e.Names[0].Surname
	}
	if e.Status == watchlist.StatusWithdrawn {
		r.withdrawnAs = joinNameAndCase(e)
	}
	return r
}

func newIndexedRow(e *watchlist.Entry) *Row {
	r := NewRow(e)
	r.Keys = edition.HashKeys(e)
	return r
}

// joinNameAndCase returns "" for an entry without a name.
func joinNameAndCase(e *watchlist.Entry) string {
	if len(e.Names) == 0 {
		return ""
	}
	return e.Names[0].Full + "\x00" + e.CaseReference
}

// Ended is watchlist.Entry.Ended.
func (r *Row) Ended(now int64) bool {
	return r.Kind.Value().Status == watchlist.StatusWithdrawn || r.ExpiresAt <= now
}

// Order names the field by which rows are sorted. Any other value sorts them by id.
type Order string

// The orders, named as in the API.
const (
	ByID     Order = "id"
	ByName   Order = "name"
	ByCase   Order = "case_reference"
	ByReview Order = "review_by"
	ByEnd    Order = "expires_at"
	ByUpdate Order = "updated_at"
)

// The orders that keep the rows of a Group together.
const (
	byGroupAndEnd   Order = "group, end"
	byGroupAndBasis Order = "group, basis, creation"
)

// Compare orders two rows. Those with the same value go by their ids.
func (o Order) Compare(a, b *Row) int {
	order := 0
	switch o {
	case ByName:
		order = strings.Compare(a.Name(), b.Name())
	case ByCase:
		order = strings.Compare(a.Case(), b.Case())
	case ByReview:
		order = cmp.Compare(a.ReviewBy, b.ReviewBy)
	case ByEnd:
		order = cmp.Compare(a.ExpiresAt, b.ExpiresAt)
	case ByUpdate:
		order = cmp.Compare(a.UpdatedAt, b.UpdatedAt)
	case byGroupAndEnd:
		order = cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.ExpiresAt, b.ExpiresAt))
	case byGroupAndBasis:
		order = cmp.Or(cmp.Compare(a.group, b.group), strings.Compare(a.LegalBasis, b.LegalBasis), cmp.Compare(a.CreatedAt, b.CreatedAt))
	}
	if order != 0 {
		return order
	}
	return strings.Compare(string(a.ID), string(b.ID))
}

// Update returns a copy of sorted rows, without the rows gone and with the rows added. A row may be in both, and is then left out.
func (o Order) Update(sorted, gone, added []*Row) []*Row {
	isGone := map[*Row]bool{}
	for _, r := range gone {
		if r != nil {
			isGone[r] = true
		}
	}
	changed := slices.DeleteFunc(slices.Concat(gone, added), func(r *Row) bool { return r == nil })
	slices.SortFunc(changed, o.Compare)
	out := make([]*Row, 0, len(sorted)+len(added))
	for _, r := range changed {
		at, _ := slices.BinarySearchFunc(sorted, r, o.Compare)
		out, sorted = append(out, sorted[:at]...), sorted[at:]
		if len(sorted) > 0 && sorted[0] == r {
			sorted = sorted[1:]
		}
		if !isGone[r] {
			out = append(out, r)
		}
	}
	return append(out, sorted...)
}

// FindByName returns the rows of a full name, among rows in the order ByName.
func FindByName(sorted []*Row, full string) (found []*Row) {
	// The key begins with the surname, which may be any run of the name's words.
	words := strings.Fields(full)
	keys := []string{foldSurnameFirst(watchlist.Name{Full: full})}
	for from := range words {
		for to := from + 1; to <= len(words); to++ {
			keys = append(keys, foldSurnameFirst(watchlist.Name{Full: full, Surname: strings.Join(words[from:to], " ")}))
		}
	}
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		found = append(found, findByKey(sorted, key, (*Row).Name)...)
	}
	return found
}

// FindByCase returns the rows of a case, among rows in the order ByCase. The caller must not change the slice.
func FindByCase(sorted []*Row, reference string) []*Row {
	return findByKey(sorted, foldNumbered(reference), (*Row).Case)
}

func findByKey(sorted []*Row, key string, getKey func(*Row) string) []*Row {
	if key == "" {
		return nil
	}
	from := sort.Search(len(sorted), func(i int) bool { return getKey(sorted[i]) >= key })
	to := sort.Search(len(sorted), func(i int) bool { return getKey(sorted[i]) > key })
	return sorted[from:to]
}

// GroupByPerson puts each person's rows together, at the place of his first one. A row whose link does not count stands alone.
func GroupByPerson(rows []*Row, countsLink func(*Row) bool) [][]*Row {
	// Few entries are linked, so only their persons are looked up.
	const unplaced = -1
	places := map[watchlist.EntryID]int{}
	for _, r := range rows {
		if r.Person != "" && countsLink(r) {
			places[r.Person] = unplaced
		}
	}
	persons := make([][]*Row, 0, len(rows))
	for i, r := range rows {
		person := cmp.Or(r.Person, r.ID)
		at, isLinked := places[person]
		isLinked = isLinked && countsLink(r)
		if isLinked && at != unplaced {
			persons[at] = append(persons[at], r)
			continue
		}
		if isLinked {
			places[person] = len(persons)
		}
		persons = append(persons, rows[i:i+1:i+1])
	}
	return persons
}

// ListIDs returns the ids of some rows.
func ListIDs(rows []*Row) []watchlist.EntryID {
	return watchlist.Map(rows, func(r *Row) watchlist.EntryID { return r.ID })
}
