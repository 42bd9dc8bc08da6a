package list

import (
	"math"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// placedHit is a record or a partner's report, with its place in the order of changes.
type placedHit struct {
	place watchlist.AdjudicationPlace
	gen.ListHit
}

// addHits adds the records and reports that have changed since the cursor, as far as the reader has the entries.
func (p *changePage) addHits() error {
	until := watchlist.AdjudicationPlace{Index: p.cursor.From.Index, Place: math.MaxUint32}
	here, err := p.listRecords()
	if err != nil {
		return err
	}
	abroad, err := p.listReports()
	if err != nil {
		return err
	}
	hits := slices.DeleteFunc(slices.Concat(here, abroad), func(h placedHit) bool { return h.place.Compare(until) > 0 })
	slices.SortFunc(hits, func(a, b placedHit) int { return a.place.Compare(b.place) })
	for i, h := range hits {
		// Old reports share the zero place, and so must share a page.
		if i >= p.limit && h.place != hits[i-1].place {
			until, p.out.More = hits[i-1].place, true
			break
		}
		p.out.Hits = append(p.out.Hits, h.ListHit)
		p.call.RecordSubject(watchlist.EntryID(h.EntryId), false)
	}
	p.cursor.Hit = &until
	return nil
}

// appendOwn appends a hit if its entry is the reader's.
func (p *changePage) appendOwn(hits []placedHit, h *placedHit) ([]placedHit, error) {
	e, isOwn, err := p.findOwn(watchlist.EntryID(h.EntryId))
	if err != nil || !isOwn {
		return hits, err
	}
	if e != nil {
		h.References = e.References
	}
	return append(hits, *h), nil
}

// listRecords returns this country's next records on the reader's entries: more than a page, or all.
func (p *changePage) listRecords() (hits []placedHit, _ error) {
	q := watchlist.AdjudicationQuery{Limit: request.DefaultPage}
	if p.cursor.Hit != nil {
		q.From = *p.cursor.Hit
	}
	for len(hits) <= p.limit {
		records, err := p.Adjudications.Adjudications(q)
		if err != nil || len(records) == 0 {
			return hits, err
		}
		for i := range records {
			a := &records[i]
			q.From = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
			if a.Document {
				continue
			}
			hits, err = p.appendOwn(hits, &placedHit{q.From, gen.ListHit{
				Id: string(a.ID), EntryId: string(a.EntryID()), Verdict: gen.Verdict(a.Status), At: wire.TimeAt(a.ChangedAt),
				Measure: gen.Measure(lifecycle.FindOwnersMeasure(a, a.LastMeasure())), Escaped: a.HasEscaped(),
				Country: string(a.ID.Origin()), Post: a.Encounter.Post, Ticket: a.Ticket(),
			}})
			if err != nil {
				return nil, err
			}
		}
	}
	return hits, nil
}

// listReports returns the partners' reports on the reader's entries that have come since the cursor.
func (p *changePage) listReports() (hits []placedHit, _ error) {
	seen := p.cursor.Hit
	for r, err := range p.History.ReportsTo(p.owner.Country) {
		if err != nil || (seen != nil && r.Index < seen.Index) {
			return hits, err
		}
		place := watchlist.AdjudicationPlace{Index: r.Index, Place: r.Place}
		if seen != nil && place.Compare(*seen) <= 0 {
			continue
		}
		hits, err = p.appendOwn(hits, &placedHit{place, gen.ListHit{
			Id: string(r.ID), EntryId: string(r.Entry), Verdict: gen.Verdict(r.Verdict), At: wire.TimeAt(r.At),
			Measure: gen.Measure(r.Measure), Escaped: r.Stop.Escaped, Country: string(r.ID.Origin()), Post: r.Post, Ticket: r.Stop.Ticket,
		}})
		if err != nil {
			return nil, err
		}
	}
	return hits, nil
}
