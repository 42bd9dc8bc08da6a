package list

import (
	"errors"
	"math"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
)

// placedHit is a record or a partner's report, with its place in the order of changes.
type placedHit struct {
	place watchlist.AdjudicationPlace
	client.ListHit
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
		p.out.Hits = slices.DeleteFunc(p.out.Hits, func(earlier client.ListHit) bool { return earlier.Id == h.Id })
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
		records, err := p.Node.Registry.Adjudications(q)
		if err != nil || len(records) == 0 {
			return hits, err
		}
		for i := range records {
			a := &records[i]
			q.From = watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
			if a.Document {
				continue
			}
			stop, err := p.describeRecord(a)
			if err != nil {
				return nil, err
			}
			if hits, err = p.appendOwn(hits, &placedHit{q.From, convertHit(stop, a.ChangedAt)}); err != nil {
				return nil, err
			}
		}
	}
	return hits, nil
}

// listReports returns the partners' reports on the reader's entries that have come since the cursor.
func (p *changePage) listReports() (hits []placedHit, _ error) {
	seen := p.cursor.Hit
	for r, err := range p.Node.Registry.ReportsTo(p.owner.Country) {
		if err != nil || (seen != nil && r.Index < seen.Index) {
			return hits, err
		}
		place := watchlist.AdjudicationPlace{Index: r.Index, Place: r.Place}
		if seen != nil && place.Compare(*seen) <= 0 {
			continue
		}
		if r.Stop.OnDocument {
			continue
		}
		stop, err := p.describeReport(r)
		if err != nil {
			return nil, err
		}
		if hits, err = p.appendOwn(hits, &placedHit{place, convertHit(stop, stop.At)}); err != nil {
			return nil, err
		}
	}
	return hits, nil
}

// describeRecord returns the stop of a record on its entry, with the records of any further search of that traveller.
func (p *changePage) describeRecord(a *watchlist.Adjudication) (*casefile.Stop, error) {
	now, alert := p.Now().UnixMilli(), lifecycle.Alert{ID: a.EntryID()}
	stops := []*casefile.Stop{casefile.DescribeRecord(a, alert, now)}
	for _, id := range a.Siblings {
		twin, err := p.Node.Registry.Adjudication(id)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		if err == nil && twin.EntryID() == alert.ID {
			stops = append(stops, casefile.DescribeRecord(&twin, alert, now))
		}
	}
	return casefile.JoinTwins(stops)[0], nil
}

// describeReport is describeRecord for a partner's report.
func (p *changePage) describeReport(r watchlist.HitReport) (*casefile.Stop, error) {
	now, alert := p.Now().UnixMilli(), p.Node.Records.FindAlert(&watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: r.Entry}})
	alert.ID = r.Entry
	stops := []*casefile.Stop{casefile.DescribeReport(&r, alert, nil, now)}
	for twin, err := range p.Node.Registry.ReportsOn(r.Entry) {
		if err != nil {
			return nil, err
		}
		if twin.ID != r.ID && casefile.AreTwins(&r, &twin) {
			stops = append(stops, casefile.DescribeReport(&twin, alert, nil, now))
		}
	}
	return casefile.JoinTwins(stops)[0], nil
}

func convertHit(s *casefile.Stop, at int64) client.ListHit {
	return client.ListHit{
		Id: string(s.ID), Replaces: wire.CastAll[string](s.Twins), EntryId: string(s.Alert.ID), Verdict: client.Verdict(s.Verdict),
		Outcome: client.StopOutcome(s.Outcome), Measure: client.Measure(s.Measure), Escaped: s.Outcome == casefile.Escaped,
		Country: string(s.ID.Origin()), Post: s.Post, Ticket: s.Ticket, At: wire.TimeAt(at),
	}
}
