package document

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/object"
)

// objectPos is the position of a record that holds one key of an object in place of a document's number.
const objectPos = -1

// item is what one record says.
type item struct {
	pos    int // in Entry.Documents, or objectPos
	number docnum.Number
	issuer watchlist.Country
}

// listItems returns what is indexed of an entry, which is nothing unless it is active.
func listItems(e *watchlist.Entry) (items []item) {
	if e == nil || e.Status != watchlist.StatusActive {
		return nil
	}
	for pos, d := range e.Documents {
		if number := docnum.Read(d.Number); number.Bare != "" {
			items = append(items, item{pos, number, d.Issuer})
		}
	}
	for _, o := range e.Objects {
		for _, key := range object.Keys(o) {
			items = append(items, item{pos: objectPos, number: docnum.Number{Bare: key}})
		}
	}
	return items
}

// FindObject returns, in order, the entries with an object that shares a key with the given one. object.Same decides whether
// it is that object.
func (x *Index) FindObject(o watchlist.Object) (found []watchlist.EntryID) {
	v := x.view.Load()
	for _, key := range object.Keys(o) {
		for _, r := range v.runs {
			for i := range r.with(hashOf(x.seed, []byte(key))) {
				if rec := v.table.at(i); rec.pos == objectPos && rec.number.Bare == key && rec.visible(v.seq) {
					found = append(found, rec.entry)
				}
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}
