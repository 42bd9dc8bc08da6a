package list

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"sort"
	"strings"
	"unique"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// table applies the filters of one request. Lists, searches, exports and the acts on many entries all select through it.
type table struct {
	*Reader
	call       *request.Call
	visibility access.Visibility
	params     *client.ListEntriesParams
	owner      watchlist.Origin
	now        int64
	kinds      map[unique.Handle[listing.Kind]]*kindView
	ofCase     listing.Query
	// casePrefix is how the case reference must begin, letter for letter.
	casePrefix string
	// batch is the one that the filters name, if any.
	batch watchlist.Batch
	// skipsEnded leaves out the entries that have ended.
	skipsEnded bool
	// hasForecast applies the filters on when an entry raises a lead.
	hasForecast func(*watchlist.Entry) bool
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
	t.ofCase, t.skipsEnded = listing.NewQuery(p.Case), p.Own && p.Status == ""
	forecasts := access.NewForecasts(h.Node.Matcher, t.visibility, h.Now())
	t.hasForecast = forecasts.MakeFilter(p.Indistinct, p.Displaced)
	if p.Batch == "" {
		return t, nil
	}
	id, err := h.Node.Imports.ResolveBatch(t.call.Caller.ID, t.call.Caller.Authority, "", p.Batch, true)
	if err == nil {
		t.batch, err = registry.Batches.Get(h.Node.Registry, id)
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, request.FailField("invalid", "/batch", "unknown_batch", "your service has no such batch: a batch is kept for 30 days")
	}
	return t, err
}

// openSelection opens the table of the caller's own entries that pass a filter.
func (h *Reader) openSelection(ctx context.Context, f *client.SetFilter) (*table, error) {
	return h.openTable(ctx, &client.ListEntriesParams{
		Own: true, Status: f.Status, Category: f.Category, Case: f.Case, Batch: f.Batch, Source: client.ListEntriesParamsSource(f.Source),
		EndingWithin: f.EndingWithin, ReviewWithin: f.ReviewWithin, Indistinct: f.Indistinct, Displaced: f.Displaced,
	})
}

func (t *table) viewKind(r *listing.Row) *kindView {
	view := t.kinds[r.Kind]
	if view != nil {
		return view
	}
	p, sample := t.params, r.Kind.Value().MakeSample()
	hasCategory := p.Category == "" || sample.Category == watchlist.Category(p.Category)
	asksForOwn := p.Own || p.EndingWithin+p.ReviewWithin > 0 || p.Batch != "" || p.Source != ""
	hasOwner := !asksForOwn || t.Access.SameOwner(sample.Origin, t.owner)
	hasOrigin := p.Origin == "" || sample.Origin.Country == watchlist.Country(p.Origin)
	view = &kindView{sample: sample, groups: t.visibility.GroupsOf(sample), isAsked: hasCategory && hasOwner && hasOrigin}
	t.kinds[r.Kind] = view
	return view
}

// admits reports whether a row is visible and passes the filters that need no more of its entry.
func (t *table) admits(r *listing.Row, view *kindView) bool {
	p, e := t.params, view.sample
	e.ReviewBy, e.ExpiresAt = r.ReviewBy, r.ExpiresAt
	return view.isAsked && view.groups.Has(sharing.Core) && r.UpdatedAt >= t.batch.CreatedAt && !(t.skipsEnded && r.Ended(t.now)) &&
		(p.Case == "" || (view.groups.Has(sharing.Case) && t.ofCase.IsOfCase(r))) &&
		(p.Source == "" || isFromSource(r, string(p.Source))) &&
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

// readAdmitted returns the entry of a row if it passes all filters, and otherwise nil.
func (t *table) readAdmitted(r *listing.Row) (*watchlist.Entry, error) {
	isAdmitted := func(r *listing.Row) bool {
		return strings.HasPrefix(r.CaseReference, t.casePrefix) && t.admits(r, t.viewKind(r))
	}
	if r == nil || !isAdmitted(r) {
		return nil, nil
	}
	e, err := t.Node.Registry.FindEntry(r.ID)
	if e == nil {
		return nil, err
	}
	// The entry may have changed since its row was read.
	if !isAdmitted(listing.NewRow(e)) || !t.hasForecast(e) {
		return nil, nil
	}
	if t.batch.ID == "" {
		return e, nil
	}
	changes, err := t.Node.Registry.EntryChanges(e.ID)
	if !slices.ContainsFunc(changes, func(c watchlist.EntryChange) bool { return c.Batch == t.batch.ID && c.At >= t.batch.CreatedAt }) {
		return nil, err
	}
	return e, err
}

func isFromSource(r *listing.Row, format string) bool {
	return r.Making.Value().Source.Format == format && r.Kind.Value().Status != watchlist.StatusWithdrawn
}

// eachEntry yields the entries that pass the filters, by id and after the given one. With ticked ids it yields only those.
func (t *table) eachEntry(ctx context.Context, ticked *[]client.EntryId, after string) iter.Seq2[*watchlist.Entry, error] {
	var rows []*listing.Row
	if ticked == nil {
		rows = t.Node.Listing.ListRows(listing.ByID)
	} else {
		for _, id := range slices.Compact(slices.Sorted(slices.Values(*ticked))) {
			if r := t.Node.Listing.FindRow(watchlist.EntryID(id)); r != nil {
				rows = append(rows, r)
			}
		}
	}
	rows = rows[sort.Search(len(rows), func(i int) bool { return string(rows[i].ID) > after }):]
	return func(yield func(*watchlist.Entry, error) bool) {
		for _, r := range rows {
			e, err := t.readAdmitted(r)
			if err = cmp.Or(err, ctx.Err()); (e != nil || err != nil) && !yield(e, err) {
				return
			}
		}
	}
}

// takePage returns the first entries that keep accepts, and the id after which more follow, or "". keep may be nil.
func takePage(
	entries iter.Seq2[*watchlist.Entry, error], limit int, keep func(*watchlist.Entry) bool,
) (page []*watchlist.Entry, next watchlist.EntryID, _ error) {
	for e, err := range entries {
		switch {
		case err != nil:
			return nil, "", err
		case keep != nil && !keep(e):
		case len(page) == limit:
			return page, page[limit-1].ID, nil
		default:
			page = append(page, e)
		}
	}
	return page, "", nil
}

// filterByContent applies the filters that have to read each entry.
func (t *table) filterByContent(ctx context.Context, rows []*listing.Row) (kept []*listing.Row, _ error) {
	p := t.params
	if !p.Indistinct && !p.Displaced && p.Batch == "" {
		return rows, nil
	}
	for _, r := range rows {
		e, err := t.readAdmitted(r)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		if e != nil {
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
	return client.EntryList{Items: t.summarise(page), Total: &total}, nil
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
	rows := h.Node.Listing.ListRows(cmp.Or(t.getOrder(), listing.ByID))
	if p.PerPerson {
		rows = slices.DeleteFunc(slices.Clone(rows), t.isListedAgain)
	}
	return t.makePage(ctx, rows)
}

// isListedAgain reports whether the reader may know that a later entry stands for an ended one.
func (t *table) isListedAgain(r *listing.Row) bool {
	return t.Node.Imports.IsListedAgain(r, t.now) && t.viewKind(r).groups.Has(sharing.Identity|sharing.Case)
}

// countCurrent counts the caller's own entries that have not ended.
func (h *Reader) countCurrent(ctx context.Context) int {
	owner := h.Access.Owner(request.CallOf(ctx))
	now := h.Now().UnixMilli()
	return watchlist.Count(h.Node.Listing.ListRows(listing.ByEnd), func(r *listing.Row) bool {
		return !r.Ended(now) && h.Access.SameOwner(r.Kind.Value().Origin, owner)
	})
}
