package listing

import (
	"iter"
	"slices"
	"sort"

	"vigie/watchlist"
)

// Group is all rows of one kind and making, by their end. An import leaves large ones, so whoever asks only about those fields asks once
// for each group. It is never empty, and the caller must not change it.
type Group []*Row

// Kind returns the kind of the group's rows.
func (g Group) Kind() Kind { return g[0].Kind.Value() }

// SkipEnded returns the rows that have not ended.
func (g Group) SkipEnded(now int64) []*Row {
	return g[sort.Search(len(g), func(i int) bool { return !g[i].Ended(now) }):]
}

// SkipInactive returns the rows of the entries that are watchlist.Entry.Matchable. They are the last of the group.
func (g Group) SkipInactive(now int64) []*Row {
	if g.Kind().Status != watchlist.StatusActive {
		return nil
	}
	return g.SkipEnded(now)
}

// ListGroups returns all rows in their groups, which have no order.
func (x *Index) ListGroups() (groups []Group) {
	for run := range splitRuns(x.ListRows(byGroupAndEnd), isOfOneGroup) {
		groups = append(groups, run)
	}
	return groups
}

// EachBasis yields the rows of each group that share a legal basis, the oldest first. The caller must not change them.
func (x *Index) EachBasis() iter.Seq[[]*Row] {
	return splitRuns(x.ListRows(byGroupAndBasis), func(a, b *Row) bool { return isOfOneGroup(a, b) && a.LegalBasis == b.LegalBasis })
}

// Sample is an entry that the sharing rules treat like the entries of all its rows.
type Sample struct {
	Entry *watchlist.Entry
	Rows  []*Row
}

// EachSample yields samples for all active entries. An entry with objects stands for itself alone, so find must return it, or nil.
func (x *Index) EachSample(now int64, find func(watchlist.EntryID) (*watchlist.Entry, error)) iter.Seq2[Sample, error] {
	return func(yield func(Sample, error) bool) {
		for _, g := range x.ListGroups() {
			kind, rows := g.Kind(), g.SkipInactive(now)
			switch {
			case len(rows) == 0:
			case !kind.hasObjects:
				if !yield(Sample{kind.MakeSample(), rows}, nil) {
					return
				}
			default:
				for i, r := range rows {
					if e, err := find(r.ID); (e != nil || err != nil) && !yield(Sample{e, rows[i : i+1]}, err) {
						return
					}
				}
			}
		}
	}
}

// PickRows returns the rows that pick takes from each group, by id.
func PickRows(groups []Group, pick func(Group) []*Row) (rows []*Row) {
	for _, g := range groups {
		rows = append(rows, pick(g)...)
	}
	slices.SortFunc(rows, ByID.Compare)
	return rows
}

func isOfOneGroup(a, b *Row) bool { return a.Kind == b.Kind && a.Making == b.Making }

// splitRuns yields the runs of like rows, among rows that are sorted so that those stand together. It looks at few rows of a long run.
func splitRuns(sorted []*Row, isLike func(a, b *Row) bool) iter.Seq[[]*Row] {
	return func(yield func([]*Row) bool) {
		for rest := sorted; len(rest) > 0; {
			bound := 1
			for bound < len(rest) && isLike(rest[0], rest[bound]) {
				bound *= 2
			}
			length := sort.Search(min(bound, len(rest)), func(i int) bool { return !isLike(rest[0], rest[i]) })
			if !yield(rest[:length:length]) {
				return
			}
			rest = rest[length:]
		}
	}
}
