package list

import (
	"slices"

	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// rowPicker finds the rows of one service that a sieve takes, without showing it the others.
type rowPicker struct {
	listing *listing.Index
	// groups are those of the service, and isOwn tells its rows from others.
	groups []listing.Group
	isOwn  func(*listing.Row) bool
	sieve  *edition.Sieve
	now    int64

	isTaken map[watchlist.EntryID]bool
	// fresh are the rows that were taken since the last pickMore.
	fresh []*listing.Row
}

// take takes a row of the service, once.
func (p *rowPicker) take(r *listing.Row) {
	if !p.isTaken[r.ID] && p.isOwn(r) {
		p.isTaken[r.ID], p.fresh = true, append(p.fresh, r)
	}
}

// pickMore returns, by id, the rows that were not returned before. isAll tells that no row is left that has not ended.
func (p *rowPicker) pickMore() (rows []*listing.Row, isAll bool) {
	isAll = true
	for _, g := range p.groups {
		for _, r := range g.SkipEnded(p.now) {
			if !p.isTaken[r.ID] && !p.sieve.Takes(r.Making, r.Keys) {
				isAll = false
				break // The rest of the group is found by keys.
			}
			p.take(r)
		}
	}
	if !isAll {
		for _, r := range p.listing.FindByKeys(p.sieve.EachKey()) {
			if !p.isTaken[r.ID] && !r.Ended(p.now) && p.isOwn(r) && p.sieve.Takes(r.Making, r.Keys) {
				p.take(r)
			}
		}
	}
	rows, p.fresh = p.fresh, nil
	slices.SortFunc(rows, listing.ByID.Compare)
	return rows, isAll
}
