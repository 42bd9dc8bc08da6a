package list

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unique"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// table selects the rows of a list for one request.
type table struct {
	*Reader
	call       *request.Call
	visibility access.Visibility
	params     *client.ListEntriesParams
	owner      watchlist.Origin
	now        int64
	kinds      map[unique.Handle[listing.Kind]]*kindView
}

// kindView is what one reader makes of all entries of a kind.
type kindView struct {
	sample *watchlist.Entry
	groups sharing.Groups
	// isAsked tells that category and owner pass the filters.
	isAsked bool
}

func (h *Reader) openTable(ctx context.Context, p *client.ListEntriesParams) (t *table, err error) {
	t = &table{Reader: h, call: request.CallOf(ctx), params: p, kinds: map[unique.Handle[listing.Kind]]*kindView{}}
	if t.visibility, err = h.Access.BeginRead(ctx, p.Consistency != request.LocalRead, p.MinIndex); err != nil {
		return nil, err
	}
	t.now = h.Now().UnixMilli()
	t.owner = h.Access.Owner(t.call)
	return t, nil
}

func (t *table) viewKind(r *listing.Row) *kindView {
	view := t.kinds[r.Kind]
	if view != nil {
		return view
	}
	p, sample := t.params, r.Kind.Value().MakeSample()
	hasCategory := p.Category == "" || sample.Category == watchlist.Category(p.Category)
	hasOwner := p.EndingWithin+p.ReviewWithin == 0 || t.Access.SameOwner(sample.Origin, t.owner)
	hasOrigin := p.Origin == "" || sample.Origin.Country == watchlist.Country(p.Origin)
	view = &kindView{sample: sample, groups: t.visibility.GroupsOf(sample), isAsked: hasCategory && hasOwner && hasOrigin}
	t.kinds[r.Kind] = view
	return view
}

// admits reports whether a row is visible and passes the filters that need no more of its entry.
func (t *table) admits(r *listing.Row, view *kindView) bool {
	p, e := t.params, view.sample
	e.ReviewBy, e.ExpiresAt = r.ReviewBy, r.ExpiresAt
	return view.isAsked && view.groups.Has(sharing.Core) &&
		(p.Status == "" || e.EffectiveStatus(t.now) == watchlist.Status(p.Status)) &&
		(p.EndingWithin == 0 || e.EndsWithin(p.EndingWithin, t.now)) &&
		(p.ReviewWithin == 0 || e.ReviewWithin(p.ReviewWithin, t.now))
}

func (t *table) getOrder() listing.Order {
	return listing.Order(strings.TrimPrefix(t.params.Sort, "-"))
}

// arrange filters rows that are in ascending order, and puts them in the order asked for. The place of a row must not give away a
// value that the reader may not see, so such rows come last, by id, together with those that have no value.
func (t *table) arrange(rows []*listing.Row) []*listing.Row {
	isByName, isByCase := t.getOrder() == listing.ByName, t.getOrder() == listing.ByCase
	placed := make([]*listing.Row, 0, len(rows))
	var last []*listing.Row
	for _, r := range rows {
		switch view := t.viewKind(r); {
		case !t.admits(r, view):
		case isByName && (r.Name() == "" || !view.groups.Has(sharing.Identity)),
			isByCase && (r.Case() == "" || !view.groups.Has(sharing.Case)):
			last = append(last, r)
		default:
			placed = append(placed, r)
		}
	}
	if strings.HasPrefix(t.params.Sort, "-") {
		slices.Reverse(placed)
	}
	slices.SortFunc(last, listing.ByID.Compare)
	return append(placed, last...)
}

// filterByContent applies the filters that have to read each entry.
func (t *table) filterByContent(ctx context.Context, rows []*listing.Row) (kept []*listing.Row, _ error) {
	p := t.params
	if !p.Indistinct && !p.Displaced && p.Source == "" {
		return rows, nil
	}
	keep := t.filterBySource(t.call, func(*watchlist.Entry) bool { return true }, string(p.Source))
	keep = access.NewForecasts(t.Node.Matcher, t.visibility, t.Now()).NarrowFilter(keep, p.Indistinct, p.Displaced)
	for _, r := range rows {
		e, err := t.Node.Registry.FindEntry(r.ID)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		if e != nil && keep(e) {
			kept = append(kept, r)
		}
	}
	return kept, nil
}

// cutPage returns the rows of the page asked for, and the total. Both count persons if that is asked for.
func (t *table) cutPage(rows []*listing.Row) (page []*listing.Row, total int) {
	p := t.params
	if !p.PerPerson {
		return request.CutPage(rows, p.Offset, p.Limit), len(rows)
	}
	// A link says who an entry's person is, so it counts only where the reader may see that.
	persons := listing.GroupByPerson(rows, func(r *listing.Row) bool { return t.viewKind(r).groups.Has(sharing.Identity) })
	return slices.Concat(request.CutPage(persons, p.Offset, p.Limit)...), len(persons)
}

// makePage returns the page asked for, and the total.
func (t *table) makePage(ctx context.Context, rows []*listing.Row) (client.EntryList, error) {
	rows, err := t.filterByContent(ctx, t.arrange(rows))
	if err != nil {
		return client.EntryList{}, err
	}
	rows, total := t.cutPage(rows)
	var page []*watchlist.Entry
	for _, r := range rows {
		e, err := t.Node.Registry.FindEntry(r.ID)
		if err != nil {
			return client.EntryList{}, err
		}
		if e != nil && t.visibility.GroupsOf(e).Has(sharing.Core) { // The entry may have changed since its row was read.
			page = append(page, e)
		}
	}
	return client.EntryList{Items: t.summarise(ctx, t.visibility, page), Total: &total}, nil
}

// listSorted returns a page of the list in an order.
func (h *Reader) listSorted(ctx context.Context, p *client.ListEntriesParams) (client.EntryList, error) {
	if p.Cursor != "" {
		return client.EntryList{}, request.FailDetail("cursor_invalid", "A sorted list has no cursor: go on with offset.")
	}
	t, err := h.openTable(ctx, p)
	if err != nil {
		return client.EntryList{}, err
	}
	return t.makePage(ctx, h.Node.Listing.ListRows(cmp.Or(t.getOrder(), listing.ByID)))
}

// countCurrent counts the caller's own entries that have not ended.
func (h *Reader) countCurrent(ctx context.Context) (count int, _ error) {
	owner := h.Access.Owner(request.CallOf(ctx))
	now := h.Now().UnixMilli()
	for _, r := range h.Node.Listing.ListRows(listing.ByEnd) {
		kind := r.Kind.Value()
		if kind.Status != watchlist.StatusWithdrawn && r.ExpiresAt > now && h.Access.SameOwner(kind.Origin, owner) {
			count++
		}
	}
	return count, nil
}
