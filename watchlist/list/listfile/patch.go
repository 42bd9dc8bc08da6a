package listfile

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/list/field"
	"vigie/watchlist/roster"
)

// PartialUpdate says how a record changes its entry. It is the contract's LineUpdate.
type PartialUpdate struct {
	// AddDocuments keeps the stored documents beside the record's.
	AddDocuments bool
	// CompareOnly refuses any difference.
	CompareOnly bool
	// FactHeaders are the headers behind which a table keeps cells among the facts.
	FactHeaders []string
	// Fields are those of the API's EntryInput that the record sets, or parts of them. Records may share the slice.
	Fields []string
	// MergedRows is how many rows of a merged entry the record stands for, or 0 if it may have others.
	MergedRows int
	Revision   int64
}

// Apply returns a copy of a stored entry with what the update takes from a row. ok is false if it names an unknown field.
func (u *PartialUpdate) Apply(stored, row *watchlist.Entry) (_ *watchlist.Entry, ok bool) {
	patch, ok := field.ParsePatch(u.Fields)
	if u.AddDocuments {
		patch.Added |= field.ByKey["documents"]
	}
	return patch.Apply(stored, row, u.FactHeaders), ok
}

// ListWholeFields returns the fields of EntryInput that the update touches. Earlier releases know no smaller parts.
func (u *PartialUpdate) ListWholeFields() []string {
	return slices.Compact(watchlist.Map(u.Fields, field.NameWhole))
}

// listStatedFields returns what the file itself says of a record, before the record gets its defaults. A column replaces its part
// of the entry. A value from another column, such as an alias in the cell of the name, is only added.
func (l *List) listStatedFields(s *Step, opt *Options) field.Patch {
	deriveNames(s.Person)
	s.hasDefaultFacts = s.Person.Facts == "" && opt.Set["facts"] != ""
	set := field.FindSet(s.Person)
	if opt.Set["status"] != "" {
		set |= field.ByKey["status"]
	}
	if s.columns == nil {
		return field.Patch{Stated: set}
	}
	if len(s.keptTexts) > 0 {
		set |= field.ByKey["facts"]
	}
	var replaced field.Set
	for i := range s.columns {
		column := string(s.columns[i].Field)
		replaced |= field.ByColumn[column] | field.BySharedColumn[column]&set
	}
	return field.Patch{Stated: set | replaced, Added: set &^ replaced}
}

// updateMaker makes the updates of a list. Rows that state the same share their slices.
type updateMaker struct {
	list *List
	keys map[field.Patch][]string
	// headers has the PartialUpdate.FactHeaders of each table, by its first column.
	headers map[*roster.Column][]string
}

func newUpdateMaker(l *List) updateMaker {
	return updateMaker{l, map[field.Patch][]string{}, map[*roster.Column][]string{}}
}

func (m updateMaker) makeUpdate(s *Step) *PartialUpdate {
	update, patch := &PartialUpdate{}, s.stated
	facts := field.ByKey["facts"]
	if replacesFacts := patch.Stated&^patch.Added&facts != 0; !replacesFacts {
		dropDefaultFacts(s)
		update.FactHeaders = m.listFactHeaders(s.columns)
	}
	if len(update.FactHeaders) > 0 {
		patch.Stated |= facts
		patch.Added |= facts
	}
	if m.keys[patch] == nil {
		m.keys[patch] = patch.ListKeys()
	}
	update.Fields = m.keys[patch]
	return update
}

// dropDefaultFacts takes the facts of Options.Set out again, which are for new persons only.
func dropDefaultFacts(s *Step) {
	switch e := s.Person; {
	case !s.hasDefaultFacts:
	case len(s.keptTexts) == 0:
		e.Facts = ""
	default:
		e.Facts = e.Facts[max(strings.Index(e.Facts, s.keptTexts[0]), 0):]
	}
}

func (m updateMaker) listFactHeaders(columns []roster.Column) []string {
	if len(columns) == 0 {
		return nil
	}
	headers, isKnown := m.headers[&columns[0]]
	if isKnown {
		return headers
	}
	for _, c := range columns {
		keepsWording := c.Field == roster.Status || c.Field == roster.Category || c.Field == roster.Action
		isInFacts := keepsWording || m.list.IsKept(c)
		if isInFacts && len(c.Name()) <= watchlist.MaxShort {
			headers = append(headers, c.Name())
		}
	}
	m.headers[&columns[0]] = headers
	return headers
}

// The parts that another service's list may change, and those that it clears where it has no value.
var (
	publishedParts  = field.Select(func(p *field.Part) bool { return p.Published != field.NeverPublished })
	alwaysPublished = field.Select(func(p *field.Part) bool { return p.Published == field.AlwaysPublished })
)

// MakePublishedUpdate returns what a whole record of another service's list changes: who the person is, and that a draft is active.
func MakePublishedUpdate(row *watchlist.Entry) *PartialUpdate {
	stated := alwaysPublished | field.FindSet(row)&publishedParts
	if row.Status == watchlist.StatusActive {
		stated |= field.ByKey["status"]
	}
	return &PartialUpdate{Fields: field.Patch{Stated: stated}.ListKeys()}
}

// listDeltaFields returns what a delta's record changes. The facts stay, because a delta lacks those of unchanged sanctions.
func listDeltaFields(s *Step) []string {
	if len(s.Person.Names) == 0 {
		return []string{"documents"}
	}
	allowed := publishedParts&^field.ByKey["facts"] | field.ByKey["status"]
	return field.Patch{Stated: s.stated.Stated&allowed | field.ByKey["names"]}.ListKeys()
}
