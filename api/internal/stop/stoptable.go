package stop

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// stopTablePage is how many records the table of stops reads at a time.
const stopTablePage = 500

// stopTable collects one record of each stop that a request asks for.
type stopTable struct {
	*Handler
	call       *request.Call
	visibility access.Visibility
	params     *client.ListAdjudicationsParams
	// sought is the folded text of the search, or "".
	sought string
	stops  map[watchlist.QueryID]stopRow
}

// stopRow is the record that stands for a stop.
type stopRow struct {
	request.SortKey
	status watchlist.Verdict
}

// standing lists the verdicts by how much they say of a stop: one hit makes it a hit, and one open lead leaves it undecided.
var standing = []watchlist.Verdict{
	watchlist.VerdictNotSamePerson, watchlist.VerdictInconclusive, watchlist.VerdictPossible, watchlist.VerdictConfirmed,
}

// listStopTable returns a page of the stops in an order. q has the filters that the store applies.
func (h *Handler) listStopTable(
	ctx context.Context, p *client.ListAdjudicationsParams, q watchlist.AdjudicationQuery,
) (out client.AdjudicationList, err error) {
	if p.Since != "" || p.Before != "" || p.Wait > 0 || p.AtPost || p.Attention {
		return out, request.FailDetail("invalid_request", "sort: a sorted list takes no since, before, wait, at_post or attention.")
	}
	t := stopTable{Handler: h, call: request.CallOf(ctx), params: p, stops: map[watchlist.QueryID]stopRow{}}
	if t.sought, err = request.ParseSearch(p.XVigieSearch); err != nil {
		return out, err
	}
	if t.visibility, err = h.Access.BeginRead(ctx, false, p.MinIndex); err != nil {
		return out, err
	}
	if err := t.collect(ctx, q); err != nil {
		return out, err
	}
	keys := t.sortStops()
	out = client.AdjudicationList{Items: []client.Adjudication{}, Total: new(len(keys))}
	for _, key := range request.CutPage(keys, p.Offset, p.Limit) {
		a, err := h.Records.Find(ctx, key.ID)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return out, err
		}
		item := h.Records.Disclose(t.call, t.visibility, a)
		item.CaseReference = t.findCase(&a)
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// collect reads the records. A ticket is looked up in the index; if no stop has it, its digits may be part of a case reference.
func (t *stopTable) collect(ctx context.Context, q watchlist.AdjudicationQuery) error {
	q.From, q.Limit, q.Status = watchlist.AdjudicationPlace{Index: math.MaxUint64}, stopTablePage, ""
	if days := t.params.ChangedWithin; days > 0 {
		q.ChangedSince = t.Now().AddDate(0, 0, -days).UnixMilli()
	}
	if len(t.sought) == len("123456") && q.Ticket == "" {
		byTicket := q
		byTicket.Ticket = t.sought[:3] + "-" + t.sought[3:]
		if err := t.addRecords(ctx, byTicket, nil); err != nil || len(t.stops) > 0 {
			return err
		}
	}
	return t.addRecords(ctx, q, t.isSought)
}

func (t *stopTable) addRecords(ctx context.Context, q watchlist.AdjudicationQuery, filter recordFilter) error {
	for {
		page, err := t.readVisibleRecords(t.visibility, q, filter)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		for i := range page {
			a := &page[i]
			q.From = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
			if asksAgainstFace(t.params.AgainstFace) && !isAgainstFace(*a) {
				continue
			}
			if slices.Index(standing, a.Status) > slices.Index(standing, t.stops[a.StopID()].status) {
				t.stops[a.StopID()] = stopRow{request.SortKey{Key: makeStopKey(a, t.params.Sort), ID: string(a.ID)}, a.Status}
			}
		}
		if len(page) < q.Limit {
			return nil
		}
	}
}

func (t *stopTable) isSought(a watchlist.Adjudication) bool {
	has := func(text string) bool { return strings.Contains(request.FoldNumber(text), t.sought) }
	return t.sought == "" || has(a.Encounter.Post) || has(t.findCase(&a))
}

// findCase returns the case reference of a record's entry, or "" if the reader may not see it.
func (t *stopTable) findCase(a *watchlist.Adjudication) string {
	e, err := t.Access.FindEntry(a.EntryID())
	if err != nil {
		e = a.Compared
	}
	if e == nil || !account.Allowed(t.call.Caller.Principal, account.EntriesRead) || !t.visibility.GroupsOf(e).Has(sharing.Case) {
		return ""
	}
	return e.CaseReference
}

// sortStops returns the stops that stand as asked, in their order.
func (t *stopTable) sortStops() (keys []request.SortKey) {
	asked := watchlist.Verdict(t.params.Status)
	for _, row := range t.stops {
		isUsual := row.status != watchlist.VerdictPossible || t.sought != ""
		if row.status == asked || (asked == "" && isUsual) {
			keys = append(keys, row.SortKey)
		}
	}
	request.SortKeys(keys, cmp.Or(t.params.Sort, "-searched_at"))
	return keys
}

func makeStopKey(a *watchlist.Adjudication, sort string) string {
	first := ""
	switch strings.TrimPrefix(sort, "-") {
	case "ticket":
		first = a.Ticket()
	case "post":
		first = watchlist.OfficeKey(a.Encounter.Post)
	}
	return fmt.Sprintf("%s %020d", first, a.Encounter.At)
}
