package list

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sort"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/node/account"
	"vigie/watchlist"
)

// changePage is one answer of the feed while it is put together.
type changePage struct {
	*Reader
	call   *request.Call
	owner  watchlist.Origin
	now    listState
	limit  int
	cursor changeCursor
	out    client.ListChanges
}

func (h *Reader) checkChangesRequest(c *request.Call, p *client.ListEntriesParams) error {
	switch {
	case !account.Allowed(c.Caller.Principal, account.EntriesWrite):
		c.RecordDenial()
		return request.FailDetail("forbidden", "The changes of a list are for those who write it. Use a key with the role keeper.")
	case *p != client.ListEntriesParams{Since: p.Since, Limit: p.Limit, MinIndex: p.MinIndex, Consistency: p.Consistency}:
		return request.FailDetail("invalid_request", "since: the changes take no filter, order or other cursor. Leave these out.")
	case h.Node.Records.IsEdgePost():
		return request.Fail("at_home")
	}
	return nil
}

// readChanges tells a service what has become of its own entries since a cursor. It always asks the leader, because a node that lags
// would take a good cursor for a lost one.
func (h *Reader) readChanges(ctx context.Context, p *client.ListEntriesParams) (_ *client.ListChanges, err error) {
	page := changePage{Reader: h, call: request.CallOf(ctx), limit: cmp.Or(p.Limit, request.DefaultPage)}
	page.out = client.ListChanges{Entries: []client.Entry{}, Erased: []client.EntryId{}, Hits: []client.ListHit{}}
	if err := h.checkChangesRequest(page.call, p); err != nil {
		return nil, err
	}
	if err := h.PrepareRead(ctx, true, p.MinIndex); err != nil {
		return nil, err
	}
	page.owner = h.Access.Owner(page.call)
	if page.now, err = h.readState(ctx); err != nil {
		return nil, err
	}
	if page.cursor, err = h.parseChangeCursor(p.Since, page.owner, page.now); err != nil {
		return nil, err
	}
	if err := page.addEntries(); err != nil {
		return nil, err
	}
	if !page.out.More { // A reader knows an entry before its hits.
		err = page.addHits()
	}
	page.out.Cursor = page.cursor.encode()
	return &page.out, err
}

// readState returns the present state of the list, once the indexes have it too.
func (h *Reader) readState(ctx context.Context) (now listState, err error) {
	now.At = h.Now().UnixMilli()
	now.Index, _, _ = h.Node.Registry.Position()
	if now.LastWrite, err = h.Node.Registry.FindLastWrite(now.Index); err != nil {
		return now, err
	}
	return now, h.WaitIndex(ctx, now.Index)
}

// listChanged returns, in order, the ids of all owners' entries that the reader may not have as they are.
func (p *changePage) listChanged() ([]watchlist.EntryID, error) {
	from, to := p.cursor.From, p.cursor.To
	rows := p.Node.Listing.ListRows(listing.ByEnd)
	var ids []watchlist.EntryID
	if from == (listState{}) {
		erasures, _, err := p.Node.Registry.Erasures(string(p.cursor.After), math.MaxInt)
		if err != nil {
			return nil, err
		}
		erasures = slices.DeleteFunc(erasures, func(e watchlist.Erasure) bool { return e.Report })
		ids = wire.Map(erasures, func(e watchlist.Erasure) watchlist.EntryID { return watchlist.EntryID(e.Record) })
	} else {
		var isKnown bool
		if ids, isKnown = p.Node.Registry.ListWritten(from.Index); !isKnown {
			return nil, request.Fail("cursor_expired")
		}
		// An entry expires without being written.
		countEnded := func(at int64) int { return sort.Search(len(rows), func(i int) bool { return rows[i].ExpiresAt > at }) }
		rows = rows[countEnded(min(from.At, to.At)):countEnded(max(from.At, to.At))]
	}
	for _, r := range rows {
		ids = append(ids, r.ID)
	}
	ids = slices.DeleteFunc(ids, func(id watchlist.EntryID) bool { return id <= p.cursor.After || id.Origin() != p.owner.Country })
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

func (p *changePage) addEntries() error {
	p.cursor.To = cmp.Or(p.cursor.To, p.now)
	ids, err := p.listChanged()
	if err != nil {
		return err
	}
	for _, id := range ids {
		e, isOwn, err := p.findOwn(id)
		switch {
		case err != nil:
			return err
		case !isOwn:
			continue
		case len(p.out.Entries)+len(p.out.Erased) == p.limit:
			p.out.More = true
			return nil
		case e == nil:
			p.out.Erased = append(p.out.Erased, string(id))
		default:
			// The next page may come from a node whose clock is a little behind.
			p.out.Entries = append(p.out.Entries, wire.EntryOut(e, wire.TimeAt(max(p.now.At, p.cursor.To.At))))
			p.call.RecordSubject(id, false)
		}
		p.cursor.After = id
	}
	p.cursor.From, p.cursor.To, p.cursor.After = p.cursor.To, listState{}, ""
	return nil
}

// findOwn returns an entry, or nil if it was erased, and whether it is or was the reader's. An entry that was erased without a note of
// its owner counts for the service that runs the cluster.
func (p *changePage) findOwn(id watchlist.EntryID) (_ *watchlist.Entry, isOwn bool, _ error) {
	e, err := p.Node.Registry.FindEntry(id)
	if err != nil || e != nil {
		return e, err == nil && p.Access.SameOwner(e.Origin, p.owner), err
	}
	if isErased, err := registry.Erasures.Has(p.Node.Registry, string(id)); !isErased {
		return nil, false, err
	}
	service, err := p.Node.Registry.ErasedOwner(id)
	if service == "" {
		return nil, p.call.Caller.Authority == "", err
	}
	return nil, p.Access.SameOwner(watchlist.Origin{Country: id.Origin(), Authority: service}, p.owner), err
}
