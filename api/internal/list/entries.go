package list

import (
	"cmp"
	"context"
	"errors"
	"strconv"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Reader lists, finds and exports entries. Listing and Forecasts may be nil.
type Reader struct {
	*request.Env
	Access      *access.Filter
	Receipts    *access.Receipts
	Entries     backend.EntryReader
	Warrants    *Warrants
	Listing     backend.EntryFinder
	Names       backend.NameSearcher
	Texts       backend.TextSearcher
	Families    backend.NameFamilies
	Forecasts   backend.AlertForecaster
	Blobs       backend.Blobs
	Disclosures backend.Disclosures
	Cluster     backend.ClusterInfo
}

// ListEntries lists entries page by page.
func (h *Reader) ListEntries(ctx context.Context, req gen.ListEntriesRequestObject) (gen.ListEntriesResponseObject, error) {
	p := req.Params
	filters := []string{"entries", string(p.Status), string(p.Category), strconv.Itoa(p.EndingWithin), strconv.Itoa(p.ReviewWithin)}
	if p.Indistinct {
		filters = append(filters, codeIndistinct)
	}
	if p.Displaced {
		filters = append(filters, "displaced")
	}
	if p.Source != "" {
		filters = append(filters, string(p.Source))
	}
	cur, err := request.ParseCursor(p.Cursor, filters...)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.BeginRead(ctx, p.Consistency != request.LocalRead, p.MinIndex)
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(p.Limit, request.DefaultPage)
	keep, err := h.filterByDueDate(request.CallOf(ctx),
		v.NarrowFilter(h.filterByKind(p.Status, p.Category), sharing.Core), p.EndingWithin, p.ReviewWithin)
	if err != nil {
		return nil, err
	}
	if keep, err = h.filterBySource(request.CallOf(ctx), keep, string(p.Source)); err != nil {
		return nil, err
	}
	filter := listFilter{p.Status, p.Category, p.EndingWithin, p.ReviewWithin}
	keep = access.NewForecasts(h.Forecasts, v, h.Now()).NarrowFilter(keep, p.Indistinct, p.Displaced)
	found, next, err := h.readPage(watchlist.EntryID(cur.After), limit, filter, keep)
	if err != nil {
		return nil, err
	}
	out := gen.ListEntries200JSONResponse{Items: h.summarise(ctx, v, found)}
	out.Next = cur.Next(string(next))
	return out, nil
}

// filterByKind returns a filter by status and category. "" lets everything through.
func (h *Reader) filterByKind(status gen.EntryStatus, category gen.Category) func(*watchlist.Entry) bool {
	now := h.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return (status == "" || e.EffectiveStatus(now) == watchlist.Status(status)) &&
			(category == "" || e.Category == watchlist.Category(category))
	}
}

// filterByDueDate narrows a filter to the reader's own entries whose end or review is due within so many days. 0 is no bound.
func (h *Reader) filterByDueDate(
	c *request.Call, keep func(*watchlist.Entry) bool, ending, review int,
) (func(*watchlist.Entry) bool, error) {
	if ending+review == 0 {
		return keep, nil
	}
	origin, err := h.Access.Owner(c)
	if err != nil {
		return nil, err
	}
	now := h.Now().UnixMilli()
	return func(e *watchlist.Entry) bool {
		return h.Access.SameOwner(e.Origin, origin) && keep(e) &&
			(ending == 0 || e.EndsWithin(ending, now)) && (review == 0 || e.ReviewWithin(review, now))
	}, nil
}

// summarise converts entries for a list and names them in the audit event.
func (h *Reader) summarise(ctx context.Context, v access.Visibility, found []*watchlist.Entry) []gen.EntrySummary {
	c, now, forecasts := request.CallOf(ctx), h.Now(), access.NewForecasts(h.Forecasts, v, h.Now())
	out := make([]gen.EntrySummary, len(found))
	for i, e := range found {
		part, limited := v.LimitEntry(c, e)
		out[i] = wire.SummaryOut(part, now)
		out[i].Limited, out[i].Source = limited, wire.SourceOut(part.Source)
		f := forecasts.ForEntry(e)
		out[i].Alerts, out[i].Indistinct, out[i].Displaced = gen.AlertCondition(f.When), len(f.ToAdd) > 0, f.Displaced
		out[i].ReliesOnWord = f.ReliesOnWord
		c.Event.Entries = append(c.Event.Entries, e.ID)
	}
	return out
}

// SearchEntries finds entries by name or by text. What is searched for is neither logged nor audited; who, why and what was found
// is.
func (h *Reader) SearchEntries(ctx context.Context, req gen.SearchEntriesRequestObject) (gen.SearchEntriesResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Purpose, c.Event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	switch {
	case in.Q == "" && in.Text == "":
		return nil, request.FailField("invalid", "/q", "required", "q or text says what is looked for")
	case in.Q != "" && in.Text != "":
		return nil, request.FailField("invalid", "/text", "conflict", "q and text don't go together: send one of them")
	case in.Text != "":
		return h.searchText(ctx, req)
	}
	c.Event.Evidence = []watchlist.EvidenceKind{watchlist.EvidenceName}
	v, err := h.Access.BeginRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	limit, keep := cmp.Or(in.Limit, request.DefaultPage), v.NarrowFilter(h.filterByKind(in.Status, in.Category), sharing.Identity)
	table := h.Families.Table()
	found, err := h.searchNames(ctx, in.Q, limit, keep)
	if now := h.Families.Table(); err == nil && now != table {
		// The table of spelling families changed meanwhile: say which one was used.
		table = now
		found, err = h.searchNames(ctx, in.Q, limit, keep)
	}
	if err != nil {
		return nil, err
	}
	c.Event.Models = map[string]string{"names": table.Version()}
	return gen.SearchEntries200JSONResponse{Items: h.summarise(ctx, v, found), Names: table.Version()}, nil
}

// maxNameHits is how many entries a name search looks at before filtering.
const maxNameHits = 500

// searchNames finds entries with names like q, most alike first.
func (h *Reader) searchNames(ctx context.Context, q string, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, error) {
	hits, err := h.Names.Search(ctx, watchlist.NameQuery{Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: q}}, K: maxNameHits})
	if err != nil {
		return nil, err
	}
	seen := make(map[watchlist.EntryID]bool, len(hits))
	var found []*watchlist.Entry
	for _, hit := range hits {
		if len(found) == limit {
			break
		}
		if seen[hit.Entry] {
			continue
		}
		seen[hit.Entry] = true
		e, err := h.Entries.Entry(hit.Entry)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		if keep(e) {
			found = append(found, e)
		}
	}
	return found, nil
}

// GetEntry reads one entry.
func (h *Reader) GetEntry(ctx context.Context, req gen.GetEntryRequestObject) (gen.GetEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	e, err := h.Entries.Entry(watchlist.EntryID(req.Entry))
	if err != nil {
		return nil, err
	}
	v, err := h.Access.RequireVisible(c, e, sharing.Core)
	if err != nil {
		return nil, err
	}
	part, limited := v.LimitEntry(c, e)
	c.Headers["ETag"] = request.FormatETag(e.Revision)
	out := wire.EntryOut(part, h.Now())
	f := access.NewForecasts(h.Forecasts, v, h.Now()).ForEntry(e)
	out.Limited, out.Alerts, out.Displaced = limited, gen.AlertCondition(f.When), f.Displaced
	out.ReliesOnWord = f.ReliesOnWord
	out.ToAdd = wire.MapOrNil(f.ToAdd, wire.SettleOut)
	if v.GroupsOf(e).Has(sharing.Identity) {
		if out.OtherWarrants, err = h.Warrants.listOthers(c, e); err != nil {
			return nil, err
		}
	}
	if out.Disclosed, err = h.listDisclosed(e, v.GroupsOf(e)); err != nil {
		return nil, err
	}
	return gen.GetEntry200JSONResponse(out), nil
}

// findBatch is how many ids are asked of the EntryFinder at a time.
const findBatch = 1024

// listFilter is the part of a list's filter that an EntryFinder can apply. Zero values let everything through.
type listFilter struct {
	status         gen.EntryStatus
	category       gen.Category
	ending, review int
}

// readPage is EntryReader.Entries, but reads no entry that f rules out. keep must include f.
func (h *Reader) readPage(
	after watchlist.EntryID, limit int, f listFilter, keep func(*watchlist.Entry) bool,
) (page []*watchlist.Entry, next watchlist.EntryID, err error) {
	if h.Listing == nil || f == (listFilter{}) {
		return h.Entries.Entries(after, limit, keep)
	}
	hasKind, now := h.filterByKind(f.status, f.category), h.Now().UnixMilli()
	mayPass := func(e *watchlist.Entry) bool {
		return hasKind(e) && (f.ending == 0 || e.EndsWithin(f.ending, now)) && (f.review == 0 || e.ReviewWithin(f.review, now))
	}
	for {
		ids := h.Listing.Find(after, findBatch, mayPass)
		for _, id := range ids {
			if len(page) == limit {
				return page, after, nil
			}
			e, err := h.Entries.Entry(id)
			if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return nil, "", err
			}
			if after = id; err == nil && keep(e) {
				page = append(page, e)
			}
		}
		if len(ids) < findBatch {
			return page, "", nil
		}
	}
}

// maxTextHits is how many entries a text search looks at before those are left out that have expired, or have not, since the index
// does not know the time.
const maxTextHits = 2000

// searchText finds entries by text. It waits until the index has all of this node's list, because an entry that is
// missing from the answer would be taken for one that is not listed.
func (h *Reader) searchText(ctx context.Context, req gen.SearchEntriesRequestObject) (gen.SearchEntriesResponseObject, error) {
	in, local := req.Body, req.Params.Consistency == request.LocalRead
	if err := h.PrepareRead(ctx, !local, req.Params.MinIndex); err != nil {
		return nil, err
	}
	upTo := max(uint64(max(req.Params.MinIndex, 0)), h.Consistency.Stamp().AppliedIndex)
	wctx, cancel := context.WithTimeout(ctx, h.ReadTimeout)
	defer cancel()
	if err := h.Texts.Wait(wctx, upTo); err != nil {
		if wctx.Err() != nil && ctx.Err() == nil {
			err = watchlist.ErrTextBuilding // The node has the list, and only its text index is behind.
		}
		return nil, err
	}
	res, err := h.Texts.Search(ctx, watchlist.TextQuery{
		Text: in.Text, Status: toStoredStatus(in.Status), Category: watchlist.Category(in.Category), K: maxTextHits,
	})
	if err != nil {
		return nil, err
	}
	v, err := h.Access.VisibilityOf(request.CallOf(ctx))
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(in.Limit, request.DefaultPage)
	// A word that is found, or is not, would tell what is in a field that is not shown.
	found, fields, more, err := h.readTextHits(res, limit, v.NarrowFilter(h.filterByKind(in.Status, in.Category), sharing.Whole))
	if err != nil {
		return nil, err
	}
	out := gen.SearchEntries200JSONResponse{Items: h.summarise(ctx, v, found), TextIndex: int64(res.Index), Truncated: more}
	for i := range out.Items {
		out.Items[i].Matched = fields[i]
	}
	return out, nil
}

// toStoredStatus is the status that entries of an effective status are stored with.
func toStoredStatus(s gen.EntryStatus) watchlist.Status {
	if watchlist.Status(s) == watchlist.StatusExpired {
		return watchlist.StatusActive
	}
	return watchlist.Status(s)
}

// readTextHits reads the entries that were found, and says whether there are more.
func (h *Reader) readTextHits(
	res watchlist.TextResult, limit int, keep func(*watchlist.Entry) bool,
) (found []*watchlist.Entry, fields [][]string, more bool, err error) {
	more = res.Total > len(res.Matches)
	for _, m := range res.Matches {
		e, err := h.Entries.Entry(m.Entry)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, nil, false, err
		}
		if !keep(e) {
			continue
		}
		if len(found) == limit {
			return found, fields, true, nil
		}
		found, fields = append(found, e), append(fields, m.Fields)
	}
	return found, fields, more, nil
}

// filterBySource narrows a filter down to the caller's own entries that came from a format and are not withdrawn. An empty
// format leaves it as it is.
func (h *Reader) filterBySource(c *request.Call, keep func(*watchlist.Entry) bool, format string) (func(*watchlist.Entry) bool, error) {
	if format == "" {
		return keep, nil
	}
	origin, err := h.Access.Owner(c)
	return func(e *watchlist.Entry) bool {
		return e.Source.Format == format && h.Access.SameOwner(e.Origin, origin) && e.Status != watchlist.StatusWithdrawn && keep(e)
	}, err
}

// listDisclosed converts what the owner of a partner's entry has disclosed, as far as the reader may see those fields.
func (h *Reader) listDisclosed(e *watchlist.Entry, seen sharing.Groups) ([]gen.DisclosedPart, error) {
	parts, err := h.Disclosures.Disclosed(e.ID)
	if err != nil {
		return nil, err
	}
	var out []gen.DisclosedPart
	for _, p := range parts {
		if !seen.Has(p.Group) {
			continue
		}
		x := p.Entry.Clone()
		x.Origin, x.Status, x.Category, x.Action, x.Caveats, x.Specimen = e.Origin, e.Status, e.Category, e.Action, e.Caveats, e.Specimen
		x.Issued, x.ReviewBy, x.Warnings, x.Contact = e.Issued, e.ReviewBy, e.Warnings, e.Contact
		out = append(out, gen.DisclosedPart{
			Group: wire.GroupWords[p.Group], Revision: int64(x.Revision), ReceivedAt: wire.TimeAt(p.At), Entry: wire.EntryOut(x, h.Now()),
		})
	}
	return out, nil
}
