package audit

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
)

// CountPage is how many records of verdicts are read at a time.
const CountPage = 1000

// GetStatistics sums over all nodes. The numbers are rounded so that they give nobody away, unless the caller asks for
// exact ones.
func (h *Handler) GetStatistics(ctx context.Context, req gen.GetStatisticsRequestObject) (gen.GetStatisticsResponseObject, error) {
	c, exact := request.CallOf(ctx), req.Params.Exact
	if exact && !account.Allowed(c.Caller.Principal, account.StatisticsExact) {
		c.RecordDenial()
		const detail = "Exact counts are for supervisors and administrators of the service that runs the cluster. Ask without exact."
		return nil, request.FailDetail("forbidden", detail)
	}
	now := h.Now().UTC()
	since, digits := req.Params.Since, len("2006-01")
	if since == "" {
		since = time.Date(now.Year(), now.Month()-11, 1, 0, 0, 0, 0, time.UTC).Format("2006-01")
	}
	if req.Params.Period == client.GetStatisticsParamsPeriodYear {
		digits = len("2006")
	}
	searches, counted, err := h.Node.Evidence.Searches(ctx)
	if err != nil {
		return nil, err
	}
	c.SetStamp(h.Node.Consensus.Stamp())
	sums, err := h.sumTallies(searches, since[:digits], digits)
	if err != nil {
		return nil, err
	}
	out := client.Statistics{RoundedTo: watchlist.CountStep, Complete: true, Rows: []client.StatisticsRow{}, Nodes: []client.CountedNode{}}
	if exact {
		out.RoundedTo, c.Event.Changes = 1, []string{"exact"}
	}
	for _, t := range sums {
		out.Rows = append(out.Rows, rowOut(&t, now, exact))
	}
	names := map[watchlist.NodeID]string{}
	for _, m := range h.Node.Cluster.Status().Members {
		names[m.ID] = m.Name
	}
	for _, n := range counted {
		row := client.CountedNode{Id: string(n.Node), Name: cmp.Or(n.Post, names[n.Node]), Complete: n.Now, EdgePost: n.Post != ""}
		if !n.Now {
			out.Complete = false
			row.CountedUntil = wire.OptionalTime(n.Until)
		}
		out.Nodes = append(out.Nodes, row)
	}
	slices.SortFunc(out.Nodes, func(a, b client.CountedNode) int { return cmp.Compare(a.Name, b.Name) })
	return gen.GetStatistics200JSONResponse(out), nil
}

// allPosts stands for a sum over all posts; no post is called so.
const allPosts = "\x7f"

// periodSum is what happened in one period, at one post or at all.
type periodSum struct {
	watchlist.Tally
	travellers client.TravellerCounts
}

// sumTallies adds up searches and verdicts from the period since on, per period and post and over all posts. The first digits
// characters of a month name its period.
func (h *Handler) sumTallies(searches []watchlist.Tally, since string, digits int) ([]periodSum, error) {
	type place struct{ period, post string }
	sums := map[place]*periodSum{}
	names := postNames{}
	add := func(t watchlist.Tally, stops ...stopOutcome) {
		period := t.Month[:min(digits, len(t.Month))]
		if period < since {
			return
		}
		for _, post := range []string{names.unifySpelling(t.Post), allPosts} {
			at := place{period, post}
			if sums[at] == nil {
				sums[at] = &periodSum{Tally: watchlist.Tally{Month: period, Post: post}}
			}
			sums[at].Add(t)
			for _, s := range stops {
				s.countIn(&sums[at].travellers)
			}
		}
	}
	for _, t := range searches {
		add(t)
	}
	stops, verdicts := stopOutcomes{}, stopTallies{}
	seen := map[watchlist.AdjudicationID]bool{} // one that changes meanwhile comes again
	for q := (watchlist.AdjudicationQuery{Limit: CountPage}); ; {
		list, err := h.Node.Registry.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range list {
			if a := &list[i]; !seen[a.ID] {
				seen[a.ID] = true
				stops.add(a)
				verdicts.add(a)
			}
		}
		if len(list) < CountPage {
			break
		}
		last := &list[len(list)-1]
		q.From = watchlist.AdjudicationPlace{Index: last.Index, Place: last.Place}
	}
	for _, t := range verdicts {
		add(t.Tally)
	}
	for _, s := range stops {
		add(watchlist.Tally{Month: watchlist.MonthOf(s.at), Post: s.post}, s)
	}
	out := make([]periodSum, 0, len(sums))
	for _, t := range sums {
		out = append(out, *t)
	}
	slices.SortFunc(out, func(a, b periodSum) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.Post, b.Post))
	})
	return out, nil
}

// tallyRecord counts a record. One from before feature level 12 says only by its extract that it is an exercise.
func tallyRecord(a watchlist.Adjudication) (watchlist.Tally, bool) {
	a.Specimen = a.Specimen || (a.Compared != nil && a.Compared.Specimen)
	return watchlist.TallyVerdict(&a)
}

func rowOut(t *periodSum, now time.Time, exact bool) client.StatisticsRow {
	round, within := func(n uint64) int64 { return int64(watchlist.RoundCount(n)) }, t.DecidedWithin
	if exact {
		round, within = func(n uint64) int64 { return int64(n) }, t.DecisionTime
	}
	out := client.StatisticsRow{
		Period: t.Month, Post: t.Post, Running: t.Month == now.Format("2006-01")[:len(t.Month)],
		Searches: round(t.Searches), Leads: round(t.Leads), Possible: round(t.Possible),
		Confirmed: round(t.Confirmed), NotSamePerson: round(t.NotSamePerson), Inconclusive: round(t.Inconclusive),
		Specimens:   round(t.Specimens),
		HalfWithinS: int(within(0.5).Seconds()), NineTenthsWithinS: int(within(0.9).Seconds()),
	}
	out.Travellers, out.TravellersUnknown = travellersOut(t, now, round)
	if t.Post == allPosts {
		out.Post, out.AllPosts = "", true
	}
	return out
}
